package fake

import (
	"interleave/reports/result"
)

// RareClassStarves returns runs of 2pl and to that tie in every total, although to starves 10% of the class long.
func RareClassStarves(settings string) (all []*result.Result) {
	for i, protocol := range []string{"2pl", "to"} {
		r := WithMetrics(protocol, settings, 1, [4]float64{1000, 0.1, 1e7, float64(i) / 1000}, 0.01)
		r.Command, r.StarvedCount = "simulate run --protocol "+protocol, uint64(100*i)
		r.Classes = []result.Class{
			{Name: "short", Committed: 99_000, AttemptsDone: 99_000},
			{Name: "long", Committed: 1000, AttemptsDone: 1000, Starved: r.StarvedCount},
		}
		all = append(all, r)
	}
	return all
}
