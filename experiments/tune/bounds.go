package tune

import (
	"cmp"
	"slices"

	"interleave/experiments/internal/racing"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/tunereport"
)

// share implements racing.Problem.Rival. It calls wait until every search of the scenario has offered its best point
// for constraint i, and gives up if wait returns false.
//
// Only a point that could be recommended sets the bound: not one that is rejected, has weaker isolation than a rival,
// or loses more requests.
func (s *tuning) share(g *goal, i int, own racing.Measured, wait func() bool) (best float64, found bool) {
	round, k := len(s.offers), g.constraints[i]
	s.offers = append(s.offers, own)
	for slices.ContainsFunc(s.rivals, func(o *tuning) bool { return len(o.offers) <= round }) {
		if !wait() {
			return 0, false
		}
	}
	field := slices.DeleteFunc(slices.Clone(s.rivals), func(o *tuning) bool { return o.offers[round].Rejected != "" })
	field = tunereport.Strongest(field, func(o *tuning) string { return o.base.Design().Guarantees()[0] })
	lost := func(o *tuning) float64 { return o.offers[round].Means[len(g.metrics)] }
	field = slices.DeleteFunc(slices.Clone(field), func(o *tuning) bool {
		return slices.ContainsFunc(field, func(other *tuning) bool { return lost(o) > lost(other)+runset.MaxExtraLoss })
	})
	value := func(o *tuning) float64 { return o.offers[round].Means[k.Metric] }
	s.holders[i] = s
	if len(field) > 0 {
		s.holders[i] = slices.MaxFunc(field, func(x, y *tuning) int { return cmp.Compare(k.Sign*value(x), k.Sign*value(y)) })
	}
	return value(s.holders[i]), s.holders[i] != s
}

// reference returns the point to which the bound of constraint i is relative, and the search that measured it. The
// point is nil for an absolute bound.
func (s *tuning) reference(i int) (*tuning, racing.Point) {
	holder := cmp.Or(s.holders[i], s)
	return holder, holder.outcome.References[i]
}
