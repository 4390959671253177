package senstext

import (
	"slices"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/sensreport"
	"interleave/internal/render/caveattext"
)

// Caveats has the sentences on the caveats of a question.
type Caveats struct {
	First []string // these precede the answer
	Rest  []string
}

// CaveatsOf words the caveats of a question, except for those that its heading, tables and findings state.
func CaveatsOf(q *sensreport.Question, detail Detail) Caveats {
	all := q.Caveats.Without(caveat.Unstable, caveat.NoPeak)
	for _, row := range q.Ranking {
		if row.Weaker {
			all = all.Without(caveat.Weaker)
		}
		if row.Asynchronous {
			all = all.Without(caveat.Async)
		}
	}
	// A sentence describes the first of equally serious cases, and a reversal is what a reader will quote.
	var ofReversals, others caveat.List
	for _, c := range all {
		reverses := slices.ContainsFunc(q.Alternatives, func(a sensreport.Alternative) bool { return a.Flags == c.Scope && a.Status == sensreport.Reverses })
		c.Scope = render(q, c.Scope, detail)
		if reverses {
			ofReversals = append(ofReversals, c)
		} else {
			others = append(others, c)
		}
	}
	all = slices.Concat(ofReversals, others)
	sentences := func(caveats caveat.List) (texts []string) {
		for _, text := range caveattext.Sentences(caveats, detail.Wording) {
			texts = append(texts, strings.ReplaceAll(text, "`", ""))
		}
		return texts
	}
	return Caveats{sentences(all.Only(caveat.ClientLimit)), sentences(all.Without(caveat.ClientLimit))}
}
