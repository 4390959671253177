package sensreport

import (
	"cmp"
	"slices"

	"interleave/txnproto/history"
)

// Outcome is what all the alternatives of a question do to its ranking, or to the metric of a single protocol.
type Outcome int

// The outcomes.
const (
	NothingTried    Outcome = iota
	Unmoved                 // a single protocol has no MainEffects
	Moved                   // a single protocol has some
	NoRanking               // no protocol has a significant lead
	Robust                  // the ranking holds under every alternative that was tried
	PartlyUndecided         // it holds under some, and is undecided under the others
	AllUndecided            // it neither holds nor is reversed under any
	Reversed                // at least one reverses it
	Untested                // none is shown to reverse or move it, but some could not be tested
)

// Outcome returns the answer to the question.
func (q *Question) Outcome() Outcome {
	switch {
	case q.CountTried() == 0:
		return NothingTried
	case q.Second == "" && len(q.MainEffects()) > 0:
		return Moved
	case q.Count(Reverses) == 0 && len(q.Untested()) > 0:
		return Untested
	case q.Second == "":
		return Unmoved
	case q.Leads == 0:
		return NoRanking
	case q.Count(Reverses) > 0:
		return Reversed
	case q.Count(Holds) == 0:
		return AllUndecided
	case q.Count(Undecided) > 0:
		return PartlyUndecided
	default:
		return Robust
	}
}

// Count returns the number of alternatives that have one of the statuses.
func (q *Question) Count(statuses ...Status) (n int) {
	for _, a := range q.Alternatives {
		if slices.Contains(statuses, a.Status) {
			n++
		}
	}
	return n
}

// CountTried returns the number of alternatives that were tried.
func (q *Question) CountTried() int { return q.Count(Holds, Reverses, Undecided, NoLead) }

// Untested returns the alternatives whose runs allow no test.
func (q *Question) Untested() []Alternative {
	return slices.DeleteFunc(slices.Clone(q.Alternatives), func(a Alternative) bool { return !a.Untested })
}

// CountNewLeaders returns the number of alternatives under which first place changes.
func (r *Report) CountNewLeaders(q *Question) int {
	return len(byAlternative(slices.DeleteFunc(r.ReversalsOf(q), func(x Reversal) bool { return !x.FirstPlace })))
}

func byAlternative(all []Reversal) [][]Reversal {
	return groupBy(all, func(x Reversal) string { return x.Flags })
}

// Ranked reports whether the row takes part in the ranking.
func (r *Row) Ranked() bool { return r.Unranked == "" && r.Isolation != history.NoLevel.String() }

// HasMargin reports whether Margin is a ratio of two values. It is not if one of the two leading protocols is unstable,
// or has no valid value for another reason.
func (q *Question) HasMargin() bool {
	return !slices.ContainsFunc(q.Ranking, func(r Row) bool { return (r.Protocol == q.First || r.Protocol == q.Second) && r.Unranked != "" })
}

// LargestEffects returns the single alternatives that change the margin by more than any confidence intervals allow, the
// largest change first.
func (q *Question) LargestEffects() []Alternative {
	const smallestShift = 1.05 // a smaller one may come from the short runs of the screening
	all := slices.DeleteFunc(slices.Clone(q.Alternatives), func(a Alternative) bool {
		return a.Combined || a.Margin == nil || a.Untested || a.Margin.overlaps(q.Margin) || q.Shift(&a) < smallestShift
	})
	slices.SortStableFunc(all, func(a, b Alternative) int { return cmp.Compare(q.Shift(&b), q.Shift(&a)) })
	return all
}

// MainEffects returns those of the largest effects that were measured on all seeds. The others are only estimates.
func (q *Question) MainEffects() []Alternative {
	const considered = 12
	all := q.LargestEffects()
	return slices.DeleteFunc(all[:min(len(all), considered)], func(a Alternative) bool { return a.Margin.Seeds != q.Margin.Seeds })
}

// Shift returns the factor, at least 1, by which an alternative changes the margin. REQUIRES: it has a margin.
func (q *Question) Shift(a *Alternative) float64 {
	return max(a.Margin.Value/q.Margin.Value, q.Margin.Value/a.Margin.Value)
}
