package sensreport

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
)

// Tie is the protocols that share first place under the given settings.
type Tie struct {
	Protocols []string `json:"protocols"` // the protocols that share first place
	// Leads are the significant leads of one of them over another, each under an alternative. They reverse no ranking.
	Leads []Reversal `json:"leads"`
}

// tieSection says under which alternatives each of the tied protocols leads. It is empty if there is no tie.
func (q *Question) tieSection(detail Detail) Section {
	if q.Tie == nil {
		return Section{}
	}
	breaking := map[string]bool{}
	for _, x := range q.Tie.Leads {
		breaking[x.Flags] = true
	}
	subject, tried := prose.JoinAnd(q.Tie.Protocols)+" tie for first place", units.Plural(q.countTried(), "alternative")
	if len(breaking) == 0 {
		return Section{Text: fmt.Sprintf("%s, and none of %s breaks the tie.", subject, tried)}
	}
	return Section{Text: fmt.Sprintf("%s. The tie is broken under %d of %s.", subject, len(breaking), tried), Table: q.tieTable(detail)}
}

// tieTable lists the alternatives by the protocol that leads. A row shows its smallest lead over the others.
func (q *Question) tieTable(detail Detail) *layout.Table {
	t := &layout.Table{Heads: []string{"alternative", "lead", "over", "loser's main overhead"}, Names: 1, Prose: 2}
	wins, sizes := make([][][]Reversal, len(q.Tie.Protocols)), make([]int, len(q.Tie.Protocols))
	for i, winner := range q.Tie.Protocols {
		wins[i] = q.Tie.winsOf(winner)
		sizes[i] = len(wins[i])
	}
	for i, shown := range shareRows(sizes, detail.reversals) {
		title := q.Tie.Protocols[i] + " leads"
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
				losers = append(losers, x.Loser)
			}
			t.Add(q.render(leads[0].Flags, detail), leads[0].leadText(), strings.Join(losers, ", "), leads[0].Cause())
		}
	}
	return t
}

// winsOf groups a protocol's leads by alternative, with the smallest lead of each first. The alternatives under which
// it leads the most protocols come first, and among those the ones with the larger lead.
func (t *Tie) winsOf(winner string) [][]Reversal {
	own := slices.DeleteFunc(slices.Clone(t.Leads), func(x Reversal) bool { return x.Winner != winner })
	slices.SortStableFunc(own, func(a, b Reversal) int { return cmp.Compare(a.Lead.Value, b.Lead.Value) })
	wins := groupBy(own, func(x Reversal) string { return x.Flags })
	slices.SortStableFunc(wins, func(a, b []Reversal) int {
		return cmp.Or(cmp.Compare(len(b), len(a)), cmp.Compare(b[0].Lead.Value, a[0].Lead.Value))
	})
	return wins
}

func (t *Tie) validate() error {
	if len(t.Protocols) < 2 {
		return errors.New("protocols: want at least two")
	}
	for i, x := range t.Leads {
		if !slices.Contains(t.Protocols, x.Winner) {
			return fmt.Errorf("lead %d: winner %q is unknown: want one of the protocols", i+1, x.Winner)
		}
		if err := x.Lead.validate(); err != nil {
			return fmt.Errorf("lead %d: %w", i+1, err)
		}
	}
	return nil
}
