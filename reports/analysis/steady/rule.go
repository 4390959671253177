package steady

import (
	"math/bits"
	"time"
)

// This file has the stopping rule that docs/concepts/statistics.md states. scripts/validity measures the coverage of the
// confidence intervals that it leads to.

const (
	// warmupRounds is the number of requests that each client must complete in the warm-up, on average. With think times,
	// clients that start together arrive in waves, although their requests are young.
	warmupRounds = 4
	// A run lasts at least slowestRequests times as long as its slowest request. Otherwise a few requests may be caught
	// in retries for ever longer, which lowers throughput too slowly to show as a trend.
	slowestRequests = 2

	// These are the largest half-widths of confidence intervals, relative to the mean, that allow the window to end. The
	// throughput of an open loop is its arrival rate, so only its latency shows whether a queue has settled.
	windowPrecision, latencyPrecision = 0.1, 0.05

	// A run can look steady before it has seen its rare events, so the window has further minimums.
	//
	// If requests lose more than contendedShare of their time to conflicts, the latency has a heavy tail.
	contendedShare, tailRequests = 0.03, 6000
	// Locking thrashes once about 30% of the transactions are blocked. If lock waits take between these two shares of the
	// requests' time, throughput can alternate between two levels, and the window needs thrashingRounds requests per client.
	nearThrashingShare, pastThrashingShare, thrashingRounds = 0.2, 0.6, 200
	// An open loop whose requests queue can be metastable. Only a long run shows that, so seeds do not share this minimum.
	metastableRequests = 30_000

	// The values of a workload that drifts are comparable only between runs that measure the same requests. Their window
	// has driftRequests, and their warm-up a fraction of that.
	driftRequests, driftWarmupShare = 20_000, 4
)

// checkWarmup ends the warm-up, or plans its next check.
func (p *Plan) checkWarmup(step Step, s *Snapshot) Step {
	exhausted := p.warmupExhausted(s, p.ExtendsRequests && p.higherLimitsHelp(s))
	complete := s.turnedOver(s.slowest(), p.population(s)) && s.Elapsed/warmupAges >= s.MeanAge
	switch {
	case p.fixesLengths():
		step.raised = true
		step = p.openWindow(step, s)
		step.Requests = p.driftWindow()
		return step
	case step.opening || !p.ExtendsWarmup || p.cannotCatchUp(s):
	case !complete && !exhausted:
		return Step{At: p.warmupCheckAfter(s.Elapsed + s.Elapsed/4)}
	case p.ExtendsRequests && !p.OpenLoop && !exhausted:
		return Step{Requests: s.Ended + p.offset()}
	}
	return p.openWindow(step, s)
}

// offset returns a number of requests from 1 to the number of clients, which is spread evenly over the seeds. Clients that
// share a batch or a log write complete in bursts. A window ends with a request, anywhere in a burst, so it must also
// begin so. Otherwise all seeds would miscount the same part of a burst.
func (p *Plan) offset() uint64 {
	const goldenRatio = 0x9e3779b97f4a7c15
	n, _ := bits.Mul64(p.Seed*goldenRatio, uint64(p.Clients))
	return n + 1
}

// checkWindow ends the window, extends it, or resumes the warm-up.
func (p *Plan) checkWindow(step Step, s *Snapshot) Step {
	n, least, helps := s.Window.Ended, p.minimum(s), p.higherLimitsHelp(s)
	enough := n >= least && p.representative(s)
	// A run beyond its usual limits must also become precise. Otherwise it would end as soon as it passed the other tests by chance.
	step.raised = helps && (step.raised || !enough && p.windowExhausted(&step, n, s.Work, s.Elapsed))
	switch {
	case s.Elapsed < p.FaultsOver:
		return Step{Phase: Measuring, At: p.Recovered, closing: true}
	case !p.ExtendsRequests, p.fixesLengths(), p.cannotCatchUp(s):
		step.Phase = Done
	case s.shortWarmup() && p.ExtendsWarmup && !p.warmupExhausted(s, helps): // slow requests appeared only in the window
		return Step{At: p.warmupCheckAfter(s.Elapsed)}
	case enough && p.precise(s), p.windowExhausted(&step, n, s.Work, s.Elapsed):
		step.Phase = Done
	default:
		step.Requests = max(n+n/4, min(least, 3*n))
	}
	return step
}

// minimum returns the number of requests that the window needs even if the run looks steady.
func (p *Plan) minimum(s *Snapshot) (least uint64) {
	switch {
	case p.queues(s):
		return metastableRequests
	case s.nearThrashing() && !p.OpenLoop && !p.OrdersLocks:
		least = max(tailRequests, thrashingRounds*uint64(p.Clients))
	case s.Restarts+s.Blocking > float64(contendedShare*s.Response):
		least = tailRequests
	}
	if p.Pooled {
		return least / PooledSeeds
	}
	return least
}

// representative reports whether the window shows no sign of a bias.
func (p *Plan) representative(s *Snapshot) bool {
	w := &s.Window
	return w.Length/windowAges >= s.MeanAge && s.Elapsed/slowestRequests >= s.slowest() && w.rareClass() < 0 &&
		w.Transient.Length == 0 && !p.latencyDrifts(s)
}

// precise reports whether the confidence intervals are narrow enough. Pooled seeds make up for the noise of a closed
// loop. They cannot for an open one, because near the capacity a short window understates the tail latency on every seed.
func (p *Plan) precise(s *Snapshot) bool {
	if p.OpenLoop {
		i := s.Window.Latency
		return i.Known() && i.Half <= latencyPrecision*i.Mean && s.Window.Precise(windowPrecision)
	}
	return p.Pooled || s.Window.Precise(windowPrecision)
}

// latencyDrifts reports whether a queue of an open loop has not settled. A fixed window gets only one chance to show that
// it has, so it needs fewer autocorrelation times.
func (p *Plan) latencyDrifts(s *Snapshot) bool {
	ages := time.Duration(shortWindowAges)
	if p.ExtendsRequests {
		ages = windowAges
	}
	return p.OpenLoop && s.Window.Length/ages < s.Window.LatencyAge
}

// queues reports whether the requests of an open loop wait for a client, a device or a lock.
func (p *Plan) queues(s *Snapshot) bool {
	return p.OpenLoop && s.Queueing+s.Blocking > float64(contendedShare*s.Response)
}

// population returns the number of requests that make a round.
func (p *Plan) population(s *Snapshot) int {
	if p.OpenLoop {
		return max(1, s.Open)
	}
	return p.Clients
}

func (p *Plan) fixesLengths() bool {
	return p.Drifts && p.ExtendsWarmup && p.ExtendsRequests
}

func (p *Plan) driftWindow() uint64 { return max(driftRequests, p.Requests) }

// nearThrashing reports whether lock waits take the share of the requests' time at which locking begins to thrash.
func (s *Snapshot) nearThrashing() bool {
	return s.Blocking > float64(nearThrashingShare*s.Response) && s.Blocking < float64(pastThrashingShare*s.Response)
}

// turnedOver reports whether a request of the given latency would have ended if it arrived in the first quarter of the
// run, and each of the given number of clients has completed warmupRounds requests on average.
func (s *Snapshot) turnedOver(latency time.Duration, clients int) bool {
	return latency <= s.Elapsed*3/4 && s.Ended >= uint64(warmupRounds*clients)
}

// slowest returns the longest that any request has taken so far.
func (s *Snapshot) slowest() time.Duration { return max(s.Oldest, s.LongestResponse) }
