package regress

import (
	"math"
	"slices"

	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// LoadChange says that the two sides of a configuration differ in their load, or in what limits their peak. At least
// one side runs at peak load; the other may have a fixed load.
type LoadChange struct {
	Old, New *result.Result // a run of each side
}

// Moved reports whether the numbers of clients differ.
func (l *LoadChange) Moved() bool { return l.Old.Settings().Clients != l.New.Settings().Clients }

// loadChangeOf returns nil if no search chose the loads, or if both searches had the same outcome.
func loadChangeOf(p pair) *LoadChange {
	was, is := p.old.Peak, p.new.Peak
	if was == nil && is == nil ||
		was != nil && is != nil && was.Clients == is.Clients && was.Shape == is.Shape && was.Limit == is.Limit && was.Resource == is.Resource {
		return nil
	}
	return &LoadChange{p.old, p.new}
}

func (p pair) loadMoved() bool {
	l := loadChangeOf(p)
	return l != nil && l.Moved()
}

// lostPeak reports whether the old side has a load that is sustained and meets its condition, and the new side has none.
func (p pair) lostPeak() bool {
	none := func(r *result.Result) bool { return r.Peak != nil && r.Peak.Shape == result.PeakNone }
	return none(p.new) && !none(p.old) && !p.new.Verdict.Failed()
}

// failedSearch reports whether a search for peak load failed a check. The result is then that of the run that failed,
// with the seed of the search.
func failedSearch(r *result.Result) bool { return r.Peak != nil && r.Verdict.Failed() }

// followsPeak reports whether a setting differs within the pair only because its default depends on a load that a search
// chose.
func (p pair) followsPeak(setting string) bool {
	both := runset.Set{Results: []*result.Result{p.old, p.new}}
	return p.old.Settings().Clients != p.new.Settings().Clients && both.FollowsPeak(setting)
}

// comparableChanges is like changesOf, but if a search has moved the load, it keeps only the test of throughput.
// Every other metric depends on the load: a faster system peaks at more clients, where its latency may well be higher.
func comparableChanges(pairs []pair, tolerance Tolerance) []Change {
	changes := changesOf(pairs, tolerance)
	if !pairs[0].loadMoved() {
		return changes
	}
	changes[0].allowFor(choiceError(pairs, changes[0].Difference < 0))
	changes = slices.DeleteFunc(changes, func(c Change) bool { return c.secondary })
	for i := 1; i < len(changes); i++ {
		untested := *changes[i].Metric
		untested.sign = 0
		changes[i].Metric, changes[i].DF, changes[i].Assessment = &untested, 0, LoadsDiffer
	}
	return changes
}

// allowFor makes the test of c ignore a difference of up to the given share of the larger value.
func (c *Change) allowFor(share float64) {
	c.Allowance = float64(share * max(c.Old, c.New))
	c.discount(c.Allowance)
	c.sustained = c.sustained && share == 0
}

// choiceError estimates which share of its throughput the slower side may have lost to noise in the choice of its load.
// All seeds of a side run at the load that one search chose, so the variation between them does not show that noise.
func choiceError(pairs []pair, newIsSlower bool) float64 {
	slower, faster := pairs[0].old.Peak, pairs[0].new.Peak
	if slower == nil || faster == nil || slower.SubjectTo != faster.SubjectTo { // the loads then differ by request
		return 0
	}
	if newIsSlower {
		slower, faster = faster, slower
	}
	if !slices.ContainsFunc(slower.Curve, func(p result.LoadPoint) bool {
		return p.Excluded != "" && slower.Clients < p.Clients && p.Clients <= faster.Clients
	}) {
		return shortfall(slower)
	}
	// The slower side's search excluded a load that the faster side sustains. If that was by chance, the two sides have
	// the same curve, and the slower one is merely lower on it, where its p99 latency is lower too. So the load
	// explains a loss only as far as the measured latencies may differ.
	throughputSlope, latencySlope := slopesBelow(faster, slower.Clients)
	move := math.Log(float64(faster.Clients) / float64(slower.Clients))
	if tail := tailLatency.change(pairs); tail.DF > 0 && latencySlope > 0 {
		gap := tail.shift // the logarithm of the faster side's p99 latency over the slower side's
		if newIsSlower {
			gap = -gap
		}
		const slopeError = 2 // the slope comes from short runs over a wider range of loads, and may be this much too steep
		move = min(move, slopeError*max(0, gap+float64(stats.Student95(tail.DF)*tail.err))/latencySlope)
	}
	return -math.Expm1(-throughputSlope * move)
}

// shortfall returns the share by which the chosen load fell short of the best one in the search, which prefers a lower
// load to a small gain.
func shortfall(peak *result.Peak) float64 {
	chosen, best := pointAt(peak, peak.Clients).Throughput, 0.0
	for _, p := range peak.Curve {
		if p.Excluded == "" {
			best = max(best, p.Throughput)
		}
	}
	if chosen == 0 || best == 0 {
		return 0
	}
	return max(0, 1-chosen/best)
}

// slopesBelow returns the slopes of throughput and of p99 latency against the load, on logarithmic scales, between a
// lower load and the peak. If the curve cannot tell, throughput is proportional to the load and latency is constant.
func slopesBelow(peak *result.Peak, lower int) (throughput, latency float64) {
	const minSpan = 1.5 // between closer loads, noise would determine the slopes
	from, to := pointAt(peak, min(lower, int(float64(peak.Clients)/minSpan))), pointAt(peak, peak.Clients)
	if from.Throughput == 0 || from.P99NS == 0 || to.P99NS == 0 || from.Clients == to.Clients {
		return 1, 0
	}
	span := math.Log(float64(to.Clients) / float64(from.Clients))
	return min(1, max(0, math.Log(to.Throughput/from.Throughput)/span)), math.Log(float64(to.P99NS)/float64(from.P99NS)) / span
}

// pointAt returns the point of the curve with the most clients up to the given number, or the zero value.
func pointAt(peak *result.Peak, clients int) (at result.LoadPoint) {
	for _, p := range peak.Curve {
		if p.Clients <= clients {
			at = p
		}
	}
	return at
}
