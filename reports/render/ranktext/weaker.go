package ranktext

import (
	"slices"

	"interleave/reports/analysis/rank"
)

// contrast says where the only serializable variant differs significantly from the best weaker one. It returns nil
// if there is no weaker one, or too little data.
func (t *conclusionText) contrast(strong *rank.Variant) Sentence {
	weaker := t.Weaker()
	if weaker == nil {
		return nil
	}
	who := plain("the best of the weaker " + t.rivals())
	if len(weaker) == 1 {
		who = t.wording.name(&weaker[0]).add(", which is not serializable,")
	}
	c, comparatives := t.Contrast(weaker), []string{"higher ", "lower "}
	if t.By.Sign() < 0 {
		slices.Reverse(comparatives)
	}
	var clauses []Sentence
	for i, l := range []rank.Lead{c.Better, c.Worse} {
		if l.Standings == nil {
			continue
		}
		clause := plain("a " + comparatives[i] + "one")
		if clauses == nil {
			clause = append(who.add(" has a "+comparatives[i]+t.By.Metric().Title()+" than "), t.wording.name(strong)...)
		}
		clauses = append(clauses, clause.add(t.where(l.Standings)+prefixed(", by ", largestMarginText(l))))
	}
	if clauses == nil && c.Tested {
		return append(who.add(" shows no significant difference in "+t.By.Metric().Title()+" from "), t.wording.name(strong)...)
	}
	return joinClauses(clauses)
}
