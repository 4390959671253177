package sensreport

import (
	"cmp"
	"errors"
	"slices"
)

// Load says whether another load reverses the ranking. Each load that was tried is also an Alternative.
type Load struct {
	Setting     string   `json:"setting"`                // "clients", or "rate" in an open loop
	From        string   `json:"from"`                   // the lowest load that was tried
	To          string   `json:"to"`                     // the highest load that was tried
	Status      Status   `json:"status"`                 // what these loads do to the ranking
	UndecidedAt []string `json:"undecided_at,omitempty"` // the loads at which the ranking is undecided
	// NoPeak is true if the settings allow no search for the peak load, as with faults or phases.
	NoPeak bool `json:"no_peak,omitempty"`

	// Winner is the leader in the most important reversal or, if there is none, the protocol that breaks a tie. If
	// neither exists, this field and the next three are absent.
	Winner string   `json:"winner,omitempty"`
	Losers []string `json:"losers,omitempty"` // the protocols that it is ahead of
	At     string   `json:"at,omitempty"`     // the load at which it is ahead
	Lead   *Ratio   `json:"lead,omitempty"`   // its lead over the first of the losers
}

// SetWinner describes the most important of the reversals that a load causes: one that changes first place if there is
// any, and among those the one with the largest lead.
func (l *Load) SetWinner(reversals []Reversal) {
	byLoad := slices.DeleteFunc(slices.Clone(reversals), func(x Reversal) bool { return x.Setting != l.Setting })
	if slices.ContainsFunc(byLoad, func(x Reversal) bool { return x.FirstPlace }) {
		byLoad = slices.DeleteFunc(byLoad, func(x Reversal) bool { return !x.FirstPlace })
	}
	if len(byLoad) == 0 {
		return
	}
	best := slices.MaxFunc(byLoad, func(a, b Reversal) int { return cmp.Compare(a.Lead.Value, b.Lead.Value) })
	l.Winner, l.Losers, l.At, l.Lead = best.Winner, []string{best.Loser}, best.Value, &best.Lead
	for _, x := range reversals {
		if x.Flags == best.Flags && x.Winner == best.Winner && x.Loser != best.Loser {
			l.Losers = append(l.Losers, x.Loser)
		}
	}
}

func (l *Load) validate() error {
	switch {
	case l.Winner == "" && l.Status != Reverses:
		return l.Status.validate()
	case l.Winner == "" || len(l.Losers) == 0 || l.Lead == nil:
		return errors.New("winner, losers and lead are incomplete: want all three")
	default:
		return cmp.Or(l.Status.validate(), l.Lead.validate())
	}
}
