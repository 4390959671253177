package rank

import (
	"slices"

	"interleave/reports/analysis/gate"
	"interleave/reports/finding"
	"interleave/reports/result"
)

// Alpha is the two-sided error rate of a single comparison.
const Alpha = 0.05

// Pair is the comparison of two variants in their metric. Their estimates are in Variant.Value.
type Pair struct {
	// Outcome is Decided if Winner beats the other variant. It is never Uncontested.
	Outcome Outcome
	Winner  *Variant
	// Difference is the value of the first variant minus that of the second; see Variant.Minus.
	Difference result.Interval
	Caveats    finding.Caveats // of both variants
}

// Versus compares v with o at the two-sided error rate alpha. It is for a search that chooses its own pairs, and
// divides Alpha among them. At Alpha, the outcome is that of a table with just these two contenders.
func (v *Variant) Versus(o *Variant, alpha float64) Pair {
	p := Pair{Outcome: Unranked, Difference: v.Minus(o, alpha)}
	first, second := v, o
	if betterFirst(*o, *v) < 0 {
		first, second = o, v
	}
	both := []Variant{*first, *second}
	switch {
	case v.LacksSamples() || o.LacksSamples():
		p.Outcome = Untested
	case first.Ranked() && second.competes():
		p.Outcome, _ = outcomeOf(both, func(x, y *Variant) bool { return x.beats(y, alpha) })
	}
	var claims []gate.Claim
	if p.Outcome == Decided {
		claims = claimsOf(both[:1], both[1:])
		p.Caveats = slices.DeleteFunc(claims[0].Advantages(), func(c finding.Caveat) bool { return c.Severity() != finding.Critical })
	}
	if p.Outcome, _ = gated(p.Outcome, first, claims); p.Outcome != Decided {
		p.Caveats = slices.Concat(p.Caveats, caveatsAmong(both), hiddenGroups(both, both, alpha))
		return p
	}
	p.Winner = first
	p.Caveats = slices.Concat(caveatsAmong(both), hiddenGroups(both[:1], both, alpha), tradeOffs(both[:1], both[1:], alpha), first.LongerWaits(*second))
	return p
}
