package senstext

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/analysis/sensreport"
	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
)

// Section is one answer about a question. The text, the HTML report and the web UI show the same sections.
type Section struct {
	Text  string
	Table *layout.Table // nil if there is none
}

// Sections returns the answers about a question: under other assumptions, at other loads, and with other design choices.
func Sections(r *sensreport.Report, q *sensreport.Question, detail Detail) (all []Section) {
	assumptions, designs := verdicts(r, q, false, detail), verdicts(r, q, true, detail)
	if designs != nil {
		designs[0].Text = "Design choices, counted separately. " + designs[0].Text
	} else if assumptions == nil {
		assumptions = []Section{{Text: conclusion(r, q)}}
	}
	all = slices.Concat(assumptions, []Section{{Text: loadText(q, detail)}}, designs)
	return slices.DeleteFunc(all, func(s Section) bool { return s.Text == "" })
}

// verdicts returns the sections on a question's design choices, or on its assumptions. It returns nil if there are none.
func verdicts(r *sensreport.Report, q *sensreport.Question, designChoices bool, detail Detail) []Section {
	part, q := partOf(r, q, designChoices)
	if len(q.Alternatives) == 0 {
		return nil
	}
	ranking := Section{Text: conclusion(part, q)}
	for _, t := range []*layout.Table{reversalTable(part, q, detail), effectTable(part, q, detail)} {
		if len(t.Rows) > 0 {
			ranking.Table = t
		}
	}
	switch {
	case q.Tie == nil || q.CountTried() == 0:
		return []Section{ranking}
	case q.Leads == 0:
		return []Section{tieSection(q, detail)}
	default:
		return []Section{ranking, tieSection(q, detail)}
	}
}

// partOf is like only, and restricts the reversals of the report too.
func partOf(r *sensreport.Report, q *sensreport.Question, designChoices bool) (*sensreport.Report, *sensreport.Question) {
	part := new(*r)
	part.Reversals = selectReversals(r.Reversals, designChoices)
	return part, only(q, designChoices)
}

// only returns a copy of the question that has only its design choices, or only its assumptions.
func only(q *sensreport.Question, designChoices bool) *sensreport.Question {
	part := *q
	part.Alternatives = slices.DeleteFunc(slices.Clone(q.Alternatives), func(a sensreport.Alternative) bool { return a.DesignChoice != designChoices })
	if q.Tie != nil {
		part.Tie = &sensreport.Tie{Protocols: q.Tie.Protocols, Leads: selectReversals(q.Tie.Leads, designChoices), Untested: q.Tie.Untested}
	}
	return &part
}

func selectReversals(all []sensreport.Reversal, designChoices bool) []sensreport.Reversal {
	return slices.DeleteFunc(slices.Clone(all), func(x sensreport.Reversal) bool { return x.DesignChoice != designChoices })
}

// loadText returns the answer about load in a sentence, followed by advice. It returns "" if there is none.
func loadText(q *sensreport.Question, detail Detail) string {
	l := q.Load
	if l == nil {
		return ""
	}
	unit, advice := "clients", message.SettingValue("clients", "peak")
	if l.Setting == "rate" {
		unit, advice = "requests/s", message.Sprintf("%v in place of %v", advice, message.Setting("rate"))
	}
	at := func(loads ...string) string {
		if unit == "clients" && slices.Equal(loads, []string{"1"}) {
			return "at 1 client"
		}
		return "at " + prose.JoinAnd(loads) + " " + unit
	}
	var untested []string
	for _, a := range q.Untested() {
		if a.Setting == l.Setting {
			untested = append(untested, a.Value)
		}
	}
	var answer string
	switch {
	case l.Status == sensreport.NotTried:
		return "Load: these runs allow no other load."
	case l.Winner != "":
		answer = "the ranking changes in favour of " + detail.name(l.Winner) + " " + at(l.At)
	case untested != nil:
		answer = "the ranking could not be tested " + at(untested...)
	case l.Status == sensreport.Undecided:
		answer = "no reversal, but the ranking is undecided " + at(l.UndecidedAt...)
	case l.Status == sensreport.NoLead && q.Tie != nil && !q.Tie.Untested:
		answer = "none of the loads tried shows a significant lead, but one between them may"
	case l.Status == sensreport.NoLead:
		answer = "there is no ranking to reverse"
	default:
		answer = "the ranking holds"
	}
	text := fmt.Sprintf("Load (%s to %s %s): %s.", l.From, l.To, unit, answer)
	if shell.ParseCommand(q.Command).Has("dedicated-clients") {
		return text // There is no search for the peak of dedicated clients.
	}
	comparison := message.Either(message.Text("use simulate run"), message.Text("choose the task “Compare”"))
	return detail.Wording.Sprintf("%s To compare the protocols at their peaks, %v with %v.", text, comparison, advice)
}

// tieSection says under which alternatives each of the tied protocols leads. REQUIRES: there is a tie.
func tieSection(q *sensreport.Question, detail Detail) Section {
	breaking := q.Tie.CountBreaking()
	names, tried := detail.names(q.Tie.Protocols), units.Plural(q.CountTried(), "alternative")
	var s Section
	switch untested := len(q.Untested()); {
	case q.Tie.Untested:
		s.Text = fmt.Sprintf("These runs cannot rank %s. One of them is shown to lead under %d of %s.", names, breaking, tried)
	case breaking > 0:
		s.Text = fmt.Sprintf("%s tie for first place. The tie is broken under %d of %s.", names, breaking, tried)
	case untested > 0:
		s.Text = fmt.Sprintf("%s tie for first place, but %d of %s could not be tested.", names, untested, tried)
	default:
		s.Text = fmt.Sprintf("%s tie for first place, and none of %s shows a significant lead.", names, tried)
	}
	if breaking > 0 {
		s.Table = tieTable(q, detail)
	}
	return s
}

// tieTable lists the alternatives by the protocol that leads. A row shows its smallest lead over the others.
func tieTable(q *sensreport.Question, detail Detail) *layout.Table {
	t := &layout.Table{Heads: []string{"alternative", "lead", "over", "loser's main overhead"}, Names: 1, Prose: 2}
	wins, sizes := make([][][]sensreport.Reversal, len(q.Tie.Protocols)), make([]int, len(q.Tie.Protocols))
	for i, winner := range q.Tie.Protocols {
		wins[i] = q.Tie.WinsOf(winner)
		sizes[i] = len(wins[i])
	}
	for i, shown := range shareRows(sizes, detail.reversals) {
		title := detail.name(q.Tie.Protocols[i]) + " leads"
		switch {
		case sizes[i] == 0:
			title += " under no alternative"
		case shown < sizes[i]:
			title += fmt.Sprintf(" (%d of %d alternatives)", shown, sizes[i])
		}
		t.Add(title)
		for _, leads := range wins[i][:shown] {
			var losers []string
			for _, x := range leads {
				losers = append(losers, detail.name(x.Loser))
			}
			t.Add(render(q, leads[0].Flags, detail), leadText(leads[0]), strings.Join(losers, ", "), cause(leads[0]))
		}
	}
	return t
}
