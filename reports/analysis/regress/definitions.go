package regress

import (
	"slices"

	"interleave/reports/analysis/percentile"
	"interleave/reports/result"
)

// sameLatency reports whether two results have the same latency, apart from the percentiles to which they give different
// ranks. The rank of the median is the same however it is rounded.
func sameLatency(a, b *result.Result) bool {
	if b.Deviations().NearestRank {
		a, b = b, a
	}
	lower := a.Latency
	if a.Deviations().NearestRank && !b.Deviations().NearestRank {
		raise := func(p float64, value *int64, roundedUp int64) {
			if nearest := uint64(float64(p/100*float64(lower.Count)) + 0.5); nearest != percentile.Rank(p, lower.Count) {
				*value = max(*value, roundedUp)
			}
		}
		raise(90, &lower.P90NS, b.Latency.P90NS)
		raise(99, &lower.P99NS, b.Latency.P99NS)
		raise(99.9, &lower.P999NS, b.Latency.P999NS)
	}
	return lower == b.Latency
}

// thresholdLowered reports whether rare delays may have inflated a starvation threshold of a, and are left out of that of
// b. The starved shares of the two runs are then not comparable.
func thresholdLowered(a, b *result.Result) bool {
	lowered := func(x, y *result.Starvation) bool {
		if x == nil || y == nil || x.Threshold == nil || y.Threshold == nil {
			return false
		}
		was, is := x.Threshold, y.Threshold
		// A run that had no rare delays has about the same threshold.
		return was.RareDelayNS == 0 && is.RareDelayNS > 0 && was.AfterNS > is.AfterNS+is.AfterNS/5
	}
	return lowered(a.Starvation, b.Starvation) || slices.ContainsFunc(a.Classes, func(k result.Class) bool {
		other := b.Class(k.Name)
		return other != nil && lowered(k.Starvation, other.Starvation)
	})
}
