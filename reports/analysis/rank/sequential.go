package rank

import (
	"math"
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/reports/result"
)

// This file has the group sequential test of a sweep with automatic seeds. Such a sweep looks at its results repeatedly, and
// stops at a significant lead, so each look gets only a part of the error rate.

// A look is a number of seeds at which a comparison is tested, with its share of the error rate.
type look struct {
	seeds int
	share float64
}

// looks has the increments of the Pocock-type spending function of Lan and DeMets, ln(1 + (e−1)t), where t is the fraction of
// the last look's seeds. Testing at the increment itself ignores that the looks are correlated, which is conservative.
var looks = []look{{3, 0.194}, {6, 0.163}, {12, 0.262}, {24, 0.379}}

// NextSeeds returns the number of seeds of the look after that with n, or n if there is none.
func NextSeeds(n int) int {
	if i := slices.IndexFunc(looks, func(l look) bool { return l.seeds > n }); i >= 0 {
		return looks[i].seeds
	}
	return n
}

func (v *Variant) sequential() bool { return v.Runs[0].AutoSeeds }

// errorShare returns the share of the error rate that the test of v against o may use.
func (v *Variant) errorShare(o *Variant) float64 {
	if !v.sequential() {
		return 1
	}
	return LookShare(min(len(v.Runs), len(o.Runs)))
}

// LookShare returns the share of the error rate that a sequential test may use when it has n seeds.
func LookShare(n int) float64 {
	next := slices.IndexFunc(looks, func(l look) bool { return l.seeds >= n })
	if next < 0 {
		next = len(looks) - 1
	}
	return looks[next].share
}

// indifferent reports whether, with 95% confidence, the difference of v and o is at most twice as large as a negligible one.
// That is the indifference zone, in which either a tie or a lead is an acceptable answer. mayTie says whether the difference
// may also be negligible.
func (v *Variant) indifferent(o *Variant) (inZone, mayTie bool) {
	d, mean := v.Minus(o, 2*Alpha), (v.Value.Mean+o.Value.Mean)/2
	negligible := func(difference float64) bool {
		return Negligible(v.By.Metric().Unit, mean-difference/2, mean+difference/2)
	}
	size := math.Abs(d.Mean)
	return d.Known() && negligible((size+d.Half)/2), d.Known() && negligible(max(0, size-d.Half))
}

// tiesWithinZone reports whether automatic seeds leave a difference as a tie, because it is too near the limit of a negligible one
// to be worth more runs.
func (v *Variant) tiesWithinZone(o *Variant) bool {
	if len(v.Runs) == 0 || len(o.Runs) == 0 || !v.sequential() {
		return false
	}
	inZone, mayTie := v.indifferent(o)
	return inZone && mayTie
}

// Open returns the contenders on which more seeds would help to find the winner, best first, or nil. These are the best one,
// and those that it neither beats nor surely ties with. A value without a confidence interval needs longer runs instead.
func (s Standing) Open() []Variant {
	if s.Outcome == Uncontested || s.Outcome == Unranked || s.Outcome == Unlike || s.Outcome == Withheld || s.Best() != "" {
		return nil
	}
	all := s.Contenders()
	top := all[0]
	open := slices.DeleteFunc(all, func(v Variant) bool {
		inZone, _ := top.indifferent(&v)
		return v.Name != top.Name && (!v.Ranked() || s.beats(&top, &v) || inZone && !top.Differs(&v))
	})
	needsLonger := func(v Variant) bool { return v.Unsteady() || v.TooShort() || v.LowerBound() }
	if len(open) < 2 || top.Bias() != 0 || slices.ContainsFunc(open, needsLonger) {
		return nil
	}
	return open
}

// OpenCells returns the number of cells of a map that have too little data, and to which automatic seeds would add some.
func (c *Comparison) OpenCells() (n int) {
	fixed := func(r *result.Result) bool { return r.AutoSeeds || r.Peak != nil || r.Measured != nil }
	if len(c.Swept) < 2 || c.JudgedByFaults() || slices.ContainsFunc(c.Results, fixed) {
		return 0
	}
	for i := range c.Configurations {
		if s := c.Configurations[i].Standing(); s.Verdict() == TooLittleData && s.Open() != nil && len(s.Variants[0].Runs) < settingtable.MostSeeds/2 {
			n++
		}
	}
	return n
}
