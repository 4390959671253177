package regress

import (
	"slices"

	"interleave/reports/result"
)

// sameLatency reports whether two results have the same latency. A percentile that is only a lower bound agrees with an exact
// one that is higher.
func sameLatency(a, b *result.Result) bool {
	if a.LowerBounds() == b.LowerBounds() {
		return a.Latency == b.Latency
	}
	return raisedTo(a, b.Latency) == raisedTo(b, a.Latency)
}

// raisedTo returns the latency of r, with each lower bound raised to the other's percentile.
func raisedTo(r *result.Result, other result.Latency) result.Latency {
	l, low := r.Latency, r.LowerBounds()
	if low.P90 {
		l.P90NS = max(l.P90NS, other.P90NS)
	}
	if low.P99 {
		l.P99NS = max(l.P99NS, other.P99NS)
	}
	if low.P999 {
		l.P999NS = max(l.P999NS, other.P999NS)
	}
	return l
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
