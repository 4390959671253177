package backlog

import (
	"cmp"
	"slices"
	"time"
)

// An excursion is a period in which service was worse than before the first fault.
type excursion struct {
	from, to time.Duration
	lasts    bool // the run ended before service had stayed normal for long enough
}

// excursions is a two-sided CUSUM test of the samples after the baseline. The function excess accumulates how much worse
// than tolerated the service was, and falls by 1 for each request while service is as in the baseline.
//
// An excursion lasts from a minimum of the excess to a maximum. It counts if it rises by several times as much as the
// baseline ever did, and is over once the excess has fallen by as much. If the run ends sooner, a smaller fall suffices,
// unless the excursion has already resumed after a similar one. That fall must span many requests, unless the test on
// throughput has confirmed the recovery.
func excursions(baseline, after []totals, excess func(totals) float64, confirmed bool) (all []excursion) {
	const margin = 4 // the busy periods of a queue have a long tail, of which a baseline shows little
	ordinary := largestRise(baseline, excess)
	noise := float64(margin * max(2*minRequests, ordinary))
	if !confirmed {
		ordinary = max(2*minRequests, ordinary)
	}
	low, high, end := after[0], after[0], after[0]
	var fall, deepest, relapse float64 // from the maximum: now, at most, and at most before the latest maximum
	for _, s := range after {
		fall = excess(high) - excess(s)
		deepest = max(deepest, fall)
		rise := excess(high) - excess(low)
		switch {
		case fall < 0:
			high, relapse = s, deepest
			if excess(s) > excess(end)+minRequests { // a few slow requests after the recovery must not postpone it
				end = s
			}
		case fall >= min(rise, noise):
			if rise >= noise {
				all = append(all, excursion{from: low.elapsed, to: end.elapsed})
			}
			low, high, end = s, s, s
			deepest, relapse = 0, 0
		}
	}
	if excess(high)-excess(low) >= noise {
		all = append(all, excursion{low.elapsed, end.elapsed, fall <= max(ordinary, 2*relapse)})
	}
	return all
}

func largestRise(samples []totals, excess func(totals) float64) (rise float64) {
	low := excess(samples[0])
	for _, s := range samples {
		low = min(low, excess(s))
		rise = max(rise, excess(s)-low)
	}
	return rise
}

// merged joins the excursions that overlap, and returns all in order.
func merged(all []excursion) (disjoint []excursion) {
	slices.SortFunc(all, func(a, b excursion) int { return cmp.Compare(a.from, b.from) })
	for _, e := range all {
		if n := len(disjoint); n > 0 && (e.from <= disjoint[n-1].to || disjoint[n-1].lasts) {
			disjoint[n-1].lasts = disjoint[n-1].lasts || e.lasts
			disjoint[n-1].to = max(disjoint[n-1].to, e.to)
		} else {
			disjoint = append(disjoint, e)
		}
	}
	return disjoint
}
