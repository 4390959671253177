package runset

import "interleave/reports/result"

// MaxExtraLoss is how much more LostShare a winner may have than what it is compared with.
const MaxExtraLoss = 0.01

// LostShare is the largest share of a class's requests that were given up, plus the share of
// arrivals that were turned away. Latencies leave both out.
func LostShare(r *result.Result) float64 {
	share := func(lost, others uint64) float64 { return float64(lost) / float64(max(lost+others, 1)) }
	worst := 0.0
	for i := range r.Classes {
		k := &r.Classes[i]
		worst = max(worst, share(k.GivenUp, k.Committed+k.RolledBack))
	}
	return worst + share(r.TurnedAway, r.Committed+r.RolledBack+r.GivenUp)
}
