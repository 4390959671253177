package sensreport

import (
	"slices"

	"interleave/internal/base/layout"
)

// Section is one answer about a question. The text, the HTML report and the web UI show the same sections.
type Section struct {
	Text  string
	Table *layout.Table // nil if there is none
}

// Sections returns the answers about a question: under other assumptions, at other loads, and with other design choices.
func (r *Report) Sections(q *Question, detail Detail) (all []Section) {
	assumptions, designs := r.verdicts(q, false, detail), r.verdicts(q, true, detail)
	if designs != nil {
		designs[0].Text = "Design choices, counted separately. " + designs[0].Text
	} else if assumptions == nil {
		assumptions = []Section{{Text: r.Conclusion(q)}}
	}
	all = slices.Concat(assumptions, []Section{{Text: q.loadText(detail)}}, designs)
	return slices.DeleteFunc(all, func(s Section) bool { return s.Text == "" })
}

// verdicts returns the sections on a question's design choices, or on its assumptions. It returns nil if there are none.
func (r *Report) verdicts(q *Question, designChoices bool, detail Detail) []Section {
	part := *r
	part.Reversals = selectReversals(r.Reversals, designChoices)
	if q = q.only(designChoices); len(q.Alternatives) == 0 {
		return nil
	}
	ranking := Section{Text: part.Conclusion(q)}
	for _, t := range []*layout.Table{part.ReversalTable(q, detail), part.EffectTable(q, detail)} {
		if len(t.Rows) > 0 {
			ranking.Table = t
		}
	}
	switch {
	case q.Tie == nil || q.countTried() == 0:
		return []Section{ranking}
	case q.Leads == 0:
		return []Section{q.tieSection(detail)}
	default:
		return []Section{ranking, q.tieSection(detail)}
	}
}

// only returns a copy of the question that has only its design choices, or only its assumptions.
func (q *Question) only(designChoices bool) *Question {
	part := *q
	part.Alternatives = slices.DeleteFunc(slices.Clone(q.Alternatives), func(a Alternative) bool { return a.DesignChoice != designChoices })
	if q.Tie != nil {
		part.Tie = &Tie{q.Tie.Protocols, selectReversals(q.Tie.Leads, designChoices)}
	}
	return &part
}

func selectReversals(all []Reversal, designChoices bool) []Reversal {
	return slices.DeleteFunc(slices.Clone(all), func(x Reversal) bool { return x.DesignChoice != designChoices })
}
