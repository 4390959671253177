package sensreport

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
)

// Tie is the protocols that share first place under the given settings.
type Tie struct {
	Protocols []string `json:"protocols"` // the protocols that share first place
	// Leads are the significant leads of one of them over another, each under an alternative. They reverse no ranking.
	Leads []Reversal `json:"leads"`
	// Untested is true if they share first place only because a caveat keeps some of them from being tested.
	Untested bool `json:"untested,omitempty"`
}

// CountBreaking returns the number of alternatives that break the tie.
func (t *Tie) CountBreaking() int { return len(byAlternative(t.Leads)) }

// WinsOf groups a protocol's leads by alternative, with the smallest lead of each first. The alternatives under which
// it leads the most protocols come first, and among those the ones with the larger lead.
func (t *Tie) WinsOf(winner string) [][]Reversal {
	own := slices.DeleteFunc(slices.Clone(t.Leads), func(x Reversal) bool { return x.Winner != winner })
	slices.SortStableFunc(own, func(a, b Reversal) int { return cmp.Compare(a.Lead.Value, b.Lead.Value) })
	wins := byAlternative(own)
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
