package render

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/course/repcrec"
	"interleave/internal/base/layout"
	"interleave/internal/base/lazyregexp"
	"interleave/sim/stepwise/trace"
)

var nounAndNumber = lazyregexp.New(`\b(sites?|lines?) (\d)`)

// unbroken keeps "site 2" and "line 7" on one line.
func unbroken(text string) string {
	return nounAndNumber().ReplaceAllString(text, "${1}"+layout.NoBreak+"$2")
}

// RepCRec returns the steps and the outcome of each test as text.
func RepCRec(results []*repcrec.Result, style layout.Styler) string {
	var text layout.Text
	for i, r := range results {
		if i > 0 {
			text.Line("")
		}
		text.Wrap(strings.TrimPrefix(r.Test+", "+r.Protocol+": ", ", "), r.Title())
		writeInstructions(&text, r.Trace, style)
		text.Line("")
		writeTestSummary(&text, r, style)
	}
	return text.String()
}

func writeInstructions(text *layout.Text, steps []trace.Step, style layout.Styler) {
	width := len("instruction")
	for i := range steps {
		width = max(width, len(steps[i].Op.Text))
	}
	text.Line("  line  instruction")
	for i := range steps {
		s := &steps[i]
		line := strconv.Itoa(s.Line)
		words := unbroken(s.Reason.Mechanism) // before styling, which puts marks between the words
		switch s.Decision {
		case trace.Committed:
			words = style.Good(words)
		case trace.Aborted:
			words = style.Bad(words)
		case trace.Blocked:
			words = style.Wait(words)
		case trace.Granted:
			if s.Resumed {
				words = "resumes: " + words
			}
		default:
		}
		if s.Resumed {
			line = ""
		}
		text.Wrap(fmt.Sprintf("%6s  %-*s  ", line, width, s.Op.Text), words)
		for _, site := range s.Dumped {
			text.Line(SiteLine(site)) // the assignment asks for one line per site, however long
		}
		for _, l := range s.Explanation {
			text.Wrap("          | ", unbroken(l))
		}
	}
}

// SiteLine returns a site's line of a dump.
func SiteLine(s trace.Site) string {
	var values []string
	for _, v := range s.Values {
		values = append(values, fmt.Sprintf("%s: %d", v.Item, v.Value))
	}
	return fmt.Sprintf("site %d - %s", s.Number, strings.Join(values, ", "))
}

// statusName is RepCRec's word for the status of a transaction.
func statusName(s trace.Status) string {
	if s == trace.StatusBlocked {
		return "waiting"
	}
	return string(s)
}

func writeTestSummary(text *layout.Text, r *repcrec.Result, style layout.Styler) {
	fact := func(name string, lines ...string) {
		for _, l := range lines {
			text.Wrap("  "+layout.Pad(name, 14), unbroken(l))
			name = ""
		}
	}
	for _, status := range []trace.Status{trace.StatusCommitted, trace.StatusAborted, trace.StatusBlocked, trace.StatusActive} {
		var items []string
		for _, t := range r.Transactions {
			switch {
			case t.Status != status:
			case status == trace.StatusBlocked:
				items = append(items, t.Text)
			case status == trace.StatusAborted:
				items = append(items, fmt.Sprintf("%s%s(%s)", r.Names[t.Txn], layout.NoBreak, t.Cause))
			default:
				items = append(items, r.Names[t.Txn])
			}
		}
		if status != trace.StatusBlocked && items != nil {
			items = []string{strings.Join(items, ", ")}
		}
		fact(statusName(status), items...)
	}
	fact("final values", r.Changed...)
	if r.Changed == nil {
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
