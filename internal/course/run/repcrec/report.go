package repcrec

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
)

var titles = map[string]string{
	locking:        "RepCRec with strict 2PL, deadlock detection and snapshot readers",
	lockingWaitDie: "RepCRec with strict 2PL, wait-die and snapshot readers",
	ssi:            "RepCRec with SSI and first committer wins",
}

var nounAndNumber = regexp.MustCompile(`\b(sites?|lines?) (\d)`)

// unbroken keeps "site 2" and "line 7" on one line.
func unbroken(text string) string {
	return nounAndNumber.ReplaceAllString(text, "${1}"+layout.NoBreak+"$2")
}

// Report returns the results as text.
func Report(results []*Result, style layout.Styler) string {
	var text layout.Text
	for i, r := range results {
		if i > 0 {
			text.Line("")
		}
		text.Wrap(strings.TrimPrefix(r.Test+", "+r.Protocol+": ", ", "), titles[r.Protocol])
		r.writeSteps(&text, style)
		text.Line("")
		r.writeSummary(&text, style)
	}
	return text.String()
}

func (r *Result) writeSteps(text *layout.Text, style layout.Styler) {
	width := len("instruction")
	for _, s := range r.Steps {
		width = max(width, len(s.Instruction))
	}
	text.Line("  line  instruction")
	for _, s := range r.Steps {
		line, words := strconv.Itoa(s.Line), s.Text
		switch s.Event {
		case Committed:
			words = style.Good(words)
		case Aborted:
			words = style.Bad(words)
		case Waiting:
			words = style.Wait(words)
		case WasRead, WasWritten:
			if s.Resumed {
				words = "resumes: " + words
			}
		}
		if s.Resumed {
			line = ""
		}
		text.Wrap(fmt.Sprintf("%6s  %-*s  ", line, width, s.Instruction), unbroken(words))
		for _, site := range s.Dump {
			text.Line(site.String()) // the assignment asks for one line per site, however long
		}
		for _, l := range s.State {
			text.Wrap("          | ", unbroken(l))
		}
	}
}

// String returns the site's line of a dump.
func (s Site) String() string {
	var values []string
	for _, v := range s.Values {
		values = append(values, fmt.Sprintf("%s: %d", v.Variable, v.Value))
	}
	return fmt.Sprintf("site %d - %s", s.Site, strings.Join(values, ", "))
}

func (r *Result) writeSummary(text *layout.Text, style layout.Styler) {
	fact := func(name string, lines ...string) {
		for _, l := range lines {
			text.Wrap("  "+layout.Pad(name, 14), unbroken(l))
			name = ""
		}
	}
	for _, event := range []Event{Committed, Aborted, Waiting, Active} {
		var items []string
		for _, t := range r.Transactions {
			switch {
			case t.Outcome != event:
			case event == Waiting:
				items = append(items, t.Text)
			case event == Aborted:
				items = append(items, fmt.Sprintf("%s%s(%s)", t.Txn, layout.NoBreak, t.Reason))
			default:
				items = append(items, t.Txn)
			}
		}
		if event != Waiting && items != nil {
			items = []string{strings.Join(items, ", ")}
		}
		fact(string(event), items...)
	}
	if fact("final values", r.Changed...); r.Changed == nil {
		fact("final values", "all initial")
	}
	if r.Serializable {
		fact("isolation", "check "+style.Good("passed")+": the committed transactions are serializable")
	} else {
		fact("isolation", "check "+style.Bad("FAILED")+": the committed transactions are not serializable")
	}
	for _, a := range r.Anomalies {
		text.Lines("    ", a)
	}
	fact("note", r.Notes...)
}

// changed describes the copies of each variable that has a committed write.
func (db *database) changed() []string {
	var lines []string
	for _, x := range db.variables {
		if len(x.versions) == 1 {
			continue
		}
		var values siteGroups
		for _, r := range x.replicas {
			values.add(strconv.FormatInt(r.latest().value, 10), r.site.number)
		}
		lines = append(lines, x.String()+": "+strings.Join(values.lines(), "; "))
	}
	return lines
}

// siteGroups collects the sites of which the same thing is true.
type siteGroups struct {
	facts []string
	sites [][]int
}

func (g *siteGroups) add(fact string, site int) {
	i := slices.Index(g.facts, fact)
	if i < 0 {
		i, g.facts, g.sites = len(g.facts), append(g.facts, fact), append(g.sites, nil)
	}
	g.sites[i] = append(g.sites[i], site)
}

func (g *siteGroups) lines() []string {
	var lines []string
	for i, fact := range g.facts {
		lines = append(lines, fact+" at "+numbered("site", g.sites[i]))
	}
	return lines
}

// numbered returns "site 2" or "sites 1, 3-10". The numbers must be ascending.
func numbered(noun string, numbers []int) string {
	if len(numbers) > 1 {
		noun += "s"
	}
	var ranges []string
	for i := 0; i < len(numbers); i++ {
		first := i
		for i+1 < len(numbers) && numbers[i+1] == numbers[i]+1 {
			i++
		}
		text := strconv.Itoa(numbers[first])
		if i > first {
			text += "-" + strconv.Itoa(numbers[i])
		}
		ranges = append(ranges, text)
	}
	return noun + " " + strings.Join(ranges, ", ")
}
