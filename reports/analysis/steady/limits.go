package steady

import (
	"math"
	"time"
)

// Each phase has a usual limit in requests, which a large Plan.Requests raises, and one on Totals.Work. A run that would
// be too short at these limits may take raisedLimitFactor times as much, if that is likely to be enough.
const (
	maxWarmupRequests, maxWarmupWork = 20_000, 1_500_000
	maxWindowRequests, maxWindowWork = 40_000, 3_000_000
	raisedLimitFactor                = 5
)

// higherLimitsHelp reports whether the run is likely to reach a steady state within the raised limits. It is not if its slowest requests
// are about as old as the run, since their latency could then be anything.
func (p *Plan) higherLimitsHelp(s *Snapshot) bool {
	const stuckAge = 0.9
	runs := float64(windowAges*s.MeanAge.Seconds()) / s.Elapsed.Seconds() // the window that it needs, relative to the run so far
	return s.slowest().Seconds() <= stuckAge*s.Elapsed.Seconds() &&
		runs*float64(s.Ended) <= float64(raisedLimitFactor*p.mostRequests()) && runs*float64(s.Work) <= raisedLimitFactor*maxWindowWork
}

func limitFactor(raised bool) uint64 {
	if raised {
		return raisedLimitFactor
	}
	return 1
}

func (p *Plan) mostRequests() uint64 { return max(maxWindowRequests, 4*p.Requests) }

// warmupCheckAfter returns the first whole millisecond after a time, or the end of the longest warm-up.
func (p *Plan) warmupCheckAfter(elapsed time.Duration) time.Duration {
	return min(elapsed.Truncate(time.Millisecond)+time.Millisecond, p.longestWarmup())
}

// longestWarmup returns the upper bound on the warm-up, which leaves most of the run's virtual time for the window.
func (p *Plan) longestWarmup() time.Duration {
	if p.Duration > 0 {
		return p.Duration / 3
	}
	return p.MaxVirtualTime / 10
}

// warmupExhausted reports whether the warm-up has reached a limit in time, requests or work.
// If the window has a fixed number of requests, the warm-up is limited to twice that number, so that a short run stays short.
func (p *Plan) warmupExhausted(s *Snapshot, raised bool) bool {
	factor := limitFactor(raised)
	most := 2 * p.Requests
	if p.ExtendsRequests || p.Duration > 0 {
		most = max(most, maxWarmupRequests)
	}
	return s.Elapsed >= p.longestWarmup() || s.Ended >= factor*most || s.Work >= factor*maxWarmupWork
}

// windowExhausted reports whether a window of n requests has reached a limit, or cannot be extended at all.
func (p *Plan) windowExhausted(step *Step, n, work uint64, elapsed time.Duration) bool {
	factor := limitFactor(step.raised)
	return !p.ExtendsRequests || n >= factor*p.mostRequests() || work-step.workBefore >= factor*maxWindowWork || elapsed >= p.MaxVirtualTime/2
}

// cannotCatchUp reports whether arrivals exceed completions by so much that the run cannot reach a steady state. A small
// shortfall counts once chance explains it neither in the arrivals nor in the completions: the queue is far beyond the
// standard deviation of a Poisson count, and the shortfall is twice the half-width of the throughput's confidence interval.
// A stall does not count, because it widens that interval.
func (p *Plan) cannotCatchUp(s *Snapshot) bool {
	const longQueue, largeShortfall, deviations = 1000, 0.1, 4
	queued, ended := float64(s.Open-p.Sessions), float64(s.Ended)
	return queued > longQueue && queued > largeShortfall*ended ||
		queued > deviations*math.Sqrt(ended) && s.Window.Precise(queued/ended/2)
}
