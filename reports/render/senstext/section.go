package senstext

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
)

// Parts returns the evidence on a question: under other assumptions, at other loads, and with other design choices.
func Parts(r *sensreport.Report, q *sensreport.Question, detail Detail) []answer.Part {
	assumptions, designs := verdicts(r, q, false, detail), verdicts(r, q, true, detail)
	if designs != nil {
		designs[0].Heading = "Design choices, counted separately"
	} else if assumptions == nil && len(r.Questions) > 1 {
		assumptions = []answer.Part{{Texts: []string{conclusion(r, q, detail)}}}
	}
	all := slices.Concat(assumptions, []answer.Part{{Texts: []string{loadText(q, assumptions, detail)}}}, designs)
	if detail.terminal && len(r.Questions) > 1 { // Elsewhere, each question has a section of its own.
		all = slices.Insert(all, 0, answer.Part{Heading: q.Scenario})
	}
	return append(all, answer.Part{Table: findingsTable(q, detail)},
		answer.Part{Texts: []string{"To reproduce an alternative, add its flags to:"}, Command: q.Command})
}

// verdicts returns the parts on a question's design choices, or on its assumptions. It returns nil if there are none.
func verdicts(r *sensreport.Report, q *sensreport.Question, designChoices bool, detail Detail) (all []answer.Part) {
	answered := len(r.Questions) == 1 && designChoices == lacksAssumptions(q)
	r, q = partOf(r, q, designChoices)
	add := func(text string, t layout.Table) {
		if answered && text == mainVerdict(r, q, detail) { // The first sentence has it.
			text = ""
		}
		all = append(all, answer.Part{Texts: []string{text}, Table: t})
	}
	switch {
	case len(q.Alternatives) == 0:
	case q.Second == "":
		add(conclusion(r, q, detail), effectTable(r, q, detail))
	case q.Leads > 0 || !hasTie(q):
		add(conclusion(r, q, detail), reversalTable(r, q, detail))
	}
	if hasTie(q) {
		add(tieText(q, detail), tieTable(q, detail))
	}
	return all
}

// hasTie reports whether any alternative was tried on a tie for first place.
func hasTie(q *sensreport.Question) bool { return q.Tie != nil && q.CountTried() > 0 }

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
func loadText(q *sensreport.Question, above []answer.Part, detail Detail) string {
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
	var outcome string
	switch {
	case l.Status == sensreport.NotTried:
		return "Load: these runs allow no other load."
	case l.Winner != "" && hasLoadRow(q, above, detail):
		outcome = "see the table"
	case l.Winner != "":
		outcome = "the ranking changes in favour of " + detail.name(l.Winner) + " " + at(l.At)
	case untested != nil:
		outcome = "the ranking could not be tested " + at(untested...)
	case l.Status == sensreport.Undecided:
		outcome = "no reversal, but the ranking is undecided " + at(l.UndecidedAt...)
	case l.Status == sensreport.NoLead && q.Tie != nil && !q.Tie.Untested:
		outcome = "none of the loads tried shows a significant lead, but one between them may"
	case l.Status == sensreport.NoLead:
		outcome = "there is no ranking to reverse"
	default:
		outcome = "the ranking holds"
	}
	text := fmt.Sprintf("Load (%s to %s %s): %s.", l.From, l.To, unit, outcome)
	if l.NoPeak {
		return text
	}
	comparison := message.Either(message.Text("use simulate run"), message.Text("choose the task “Compare”"))
	return detail.Wording.Sprintf("%s To compare the protocols at their peaks, %v with %v.", text, comparison, advice)
}

// hasLoadRow reports whether a table shows the load at which the ranking changes. A brief one may lack the room.
func hasLoadRow(q *sensreport.Question, parts []answer.Part, detail Detail) bool {
	at := slices.IndexFunc(q.Alternatives, func(a sensreport.Alternative) bool { return a.Setting == q.Load.Setting && a.Value == q.Load.At })
	isLoad := func(row []string) bool {
		return len(row) > 1 && strings.TrimPrefix(prose.Breakable(row[0]), "  ") == renderFlags(q.Alternatives[at].Assumption, detail)
	}
	return at >= 0 && slices.ContainsFunc(parts, func(p answer.Part) bool { return slices.ContainsFunc(p.Table.Rows, isLoad) })
}

// tieText says how many alternatives break the tie. REQUIRES: there is a tie.
func tieText(q *sensreport.Question, detail Detail) string {
	names, tried := detail.names(q.Tie.Protocols), units.Plural(q.CountTried(), "alternative")
	switch breaking, untested := q.Tie.CountBreaking(), len(q.Untested()); {
	case q.Tie.Untested:
		return fmt.Sprintf("These runs cannot rank %s as given, and show a lead under %d of %s.", names, breaking, tried)
	case breaking > 0:
		return fmt.Sprintf("The tie of %s for first place is broken under %d of %s.", names, breaking, tried)
	case untested > 0:
		return fmt.Sprintf("%s tie for first place, but %d of %s could not be tested.", names, untested, tried)
	default:
		return fmt.Sprintf("%s tie for first place, and none of %s shows a significant lead.", names, tried)
	}
}

// tieTable lists the alternatives by the protocol that leads. A row shows its smallest lead over the others.
func tieTable(q *sensreport.Question, detail Detail) layout.Table {
	t := layout.Table{Heads: []string{"alternative", "lead", "over", "loser's main overhead"}, Names: 1, Prose: 2}
	if q.Tie.CountBreaking() == 0 {
		return t
	}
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
			detail.addAlternative(&t, renderFlags(leads[0].Assumption, detail), leadText(leads[0]), strings.Join(losers, ", "), cause(leads[0]))
		}
	}
	return t
}
