package steady

import (
	"math"
	"time"
)

const (
	// A run with many clients may be shorter than its default lengths (Plan.ShortestWarmup) if it has lasted
	// settledAges mean ages. While throughput decays, the requests that are held up age with the run, which keeps the
	// run below about half that number.
	settledAges = 24
	// Locking thrashes once about 30% of the transactions are blocked. A run near that share can look steady for
	// seconds before it thrashes, so a run whose lock waits take between these two shares of the requests' time
	// is not shortened. Locks that are requested all at once and in a global order cannot thrash, so such a run may
	// shorten its warm-up (Plan.DiscountsLockWaits). It keeps its window, and thus the width of its confidence intervals.
	nearThrashingShare, pastThrashingShare = 0.2, 0.6
	// A request that takes heavyTailFactor times the mean latency was caught in retries on a hot key. Such requests
	// accumulate slowly, so the run is not shortened. On uniform keys, the slowest takes under half of that.
	heavyTailFactor = 40

	// warmupRounds is the number of requests that each client must complete in the warm-up, on average.
	warmupRounds = 4
	// rateTolerance is the relative change of the completion rate that counts as a trend.
	rateTolerance = 0.25

	// windowPrecision is the largest half-width of the throughput's confidence interval, relative to the mean, that
	// allows the measurement window to end.
	windowPrecision = 0.1
	// If requests lose more than contendedShare of their time to conflicts, the latency has a heavy tail. The window
	// then needs tailRequests requests even if the run looks steady. A shorter run may not have sampled the tail,
	// and would then have a narrow confidence interval around the wrong value.
	contendedShare, tailRequests = 0.03, 6000
	// If restarts take more than contendedShare of the requests' time, but all conflicts together take less than
	// occasionalShare, the restarts come in rare bursts. The window then needs burstRequests requests.
	occasionalShare, burstRequests = 0.3, 20_000
	// Two kinds of run can look steady for a long time before their throughput collapses: a run in which a request
	// needs longRestartChain attempts, and an open loop whose requests queue. The window of either kind needs
	// metastableRequests requests.
	longRestartChain, metastableRequests = 100, 30_000
	// Throughput collapses when retries draw in ever more clients. If requests spend more than absorbedShare of their
	// time in backoff, most clients are retrying already, and a long chain of restarts is only the tail of a steady
	// distribution. Pooled runs then share metastableRequests (Plan.DiscountsRestarts). They cannot do without that
	// minimum, because a window of a few thousand requests overstates the starved share.
	absorbedShare = 0.75

	// These constants limit the automatic extension of the warm-up and of the window. Each phase has a limit in
	// requests, and a limit on Totals.Work. The limits in
	// requests are raised if the run's --requests is large.
	maxWarmupRequests, maxWarmupWork = 20_000, 1_500_000
	maxWindowRequests, maxWindowWork = 40_000, 3_000_000

	// firstPrecisionCheck is the window length at which a run with --precision first checks its confidence
	// interval. Each later check is at 1.5 times the previous length. More frequent checks would tend to
	// stop the run when the interval is narrow by chance.
	firstPrecisionCheck = 100 * time.Millisecond
)

// Phase is a part of a run.
type Phase int

// The phases. A run returns from Measuring to WarmingUp if its warm-up proves too short.
const (
	WarmingUp Phase = iota
	Measuring
	Done
)

// Step says what a run does next, and when it consults the stopping rule again.
type Step struct {
	Phase Phase
	// At is the time of the next check, since the clients started, or 0. Requests is the size of the window at the next
	// check, or 0. A window that has neither ends by Plan.Duration.
	At       time.Duration
	Requests uint64

	// The remaining fields are what the rule remembers.

	least      uint64 // the minimum number of requests in the window
	workBefore uint64 // Totals.Work when the window opened
	shortened  bool   // the warm-up was last checked before Plan.Warmup

	checkedAt    time.Duration // when the completion rate was last checked
	checkedEnded uint64        // the number of requests that had ended by then
	checkedRate  float64       // requests per second between the last two checks
}

// First returns the step with which a run starts.
func (p *Plan) First() Step { return Step{At: p.ShortestWarmup} }

// Due reports whether a run must check its window, which has n requests. It is cheap enough to call after each request.
func (p *Plan) Due(step *Step, n, work uint64, elapsed time.Duration) bool {
	return step.Requests > 0 && n >= step.least && (n >= step.Requests || p.windowExhausted(step, n, work, elapsed))
}

// AtTime returns the step that follows the check at step.At. Like AtRequest, it is a pure function.
func (p *Plan) AtTime(step Step, s *Snapshot) Step {
	if step.Phase == WarmingUp {
		return p.checkWarmup(step, s)
	}
	return p.checkPrecision(step, s)
}

// checkWarmup ends the warm-up, or plans its next check.
func (p *Plan) checkWarmup(step Step, s *Snapshot) Step {
	step.shortened = s.Elapsed < p.Warmup
	switch {
	case step.shortened && !p.settled(s):
		step.At = min((s.Elapsed + s.Elapsed/4).Truncate(time.Millisecond), p.Warmup)
	case step.shortened || !p.ExtendsWarmup || p.warmupExhausted(s) || p.warmupComplete(&step, s):
		step.Phase, step.At, step.least, step.workBefore = Measuring, 0, p.Requests, s.Work
		if step.shortened && !s.nearThrashing() {
			step.least = p.ShortestRequests
		}
		if step.Requests = step.least; p.Precision > 0 {
			step.At = s.Elapsed + firstPrecisionCheck
		}
	default:
		step.At = p.warmupCheckAfter(s.Elapsed + s.Elapsed/4)
	}
	return step
}

// settled reports whether a closed loop is so clearly in steady state that it does not need its default lengths.
func (p *Plan) settled(s *Snapshot) bool {
	mayThrash := s.nearThrashing() && !p.DiscountsLockWaits
	// One deadlock can stall all clients until a timeout ends it. Such a stall matters even if it is rare, so the run
	// must be several times as long as the protocol's timeouts.
	mayStall := s.Elapsed/warmupAges < s.LongestTimer
	// If a request is far older than any that has ended, the tail of the latency has not been sampled.
	unsampledTail := s.Oldest > 2*s.LongestResponse
	heavyTail := s.LongestResponse.Seconds()*float64(s.Ended) > float64(heavyTailFactor*s.Response)
	return !mayThrash && !mayStall && !unsampledTail && !heavyTail && s.turnedOver(p.Clients) && s.Elapsed/settledAges >= s.MeanAge
}

// nearThrashing reports whether lock waits take the share of the requests' time at which locking begins to thrash.
func (s *Snapshot) nearThrashing() bool {
	return s.Blocking > float64(nearThrashingShare*s.Response) && s.Blocking < float64(pastThrashingShare*s.Response)
}

// turnedOver reports whether the requests from the first quarter of the run have ended, and each of the given number
// of clients has completed warmupRounds requests on average.
func (s *Snapshot) turnedOver(clients int) bool {
	return s.Oldest <= s.Elapsed*3/4 && s.Ended >= uint64(warmupRounds*clients)
}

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

// warmupExhausted reports whether the warm-up has reached an upper bound in time, requests or operations. If the
// window has a fixed number of requests, the warm-up is limited to twice that number, so that a short run stays
// short.
func (p *Plan) warmupExhausted(s *Snapshot) bool {
	most := 2 * p.Requests
	if p.ExtendsRequests || p.Duration > 0 {
		most = max(most, maxWarmupRequests)
	}
	return s.Elapsed >= p.longestWarmup() || s.Ended >= most || s.Work >= maxWarmupWork
}

// warmupComplete reports whether the warm-up can end, because the initial transient is over or because the run will
// never reach a steady state.
func (p *Plan) warmupComplete(step *Step, s *Snapshot) bool {
	level, population := step.rateIsStable(s), p.Clients
	if p.OpenLoop {
		population = max(1, s.Open)
	}
	return p.cannotCatchUp(s) || level && s.turnedOver(population) && s.Elapsed/warmupAges >= s.MeanAge
}

// rateIsStable reports whether the completion rate is about the same in the last two intervals between checks of the
// warm-up, allowing for Poisson noise. It also records the current time, count and rate for the next call.
func (step *Step) rateIsStable(s *Snapshot) bool {
	seconds, n := (s.Elapsed - step.checkedAt).Seconds(), float64(s.Ended-step.checkedEnded)
	if seconds == 0 {
		return false
	}
	first, expected := step.checkedEnded == 0, float64(step.checkedRate*seconds)
	step.checkedAt, step.checkedEnded, step.checkedRate = s.Elapsed, s.Ended, n/seconds
	return first || math.Abs(n-expected) <= max(float64(rateTolerance*expected), float64(3*math.Sqrt(n+expected)))
}

// cannotCatchUp reports whether arrivals exceed completions by so much that the run cannot reach a steady state.
func (p *Plan) cannotCatchUp(s *Snapshot) bool {
	queued := s.Open - p.Sessions
	return queued > 1000 && uint64(queued) > s.Ended/10
}

// windowExhausted reports whether a window of n requests has reached an upper bound, or cannot be extended at all.
func (p *Plan) windowExhausted(step *Step, n, work uint64, elapsed time.Duration) bool {
	return !p.ExtendsRequests || n >= max(maxWindowRequests, 4*p.Requests) || work-step.workBefore >= maxWindowWork || elapsed >= p.MaxVirtualTime/2
}

// AtRequest returns the step that follows a check that is Due. It ends the window, extends it, or resumes the warm-up.
func (p *Plan) AtRequest(step Step, s *Snapshot) Step {
	switch n := s.Window.Ended; {
	case p.windowExhausted(&step, n, s.Work, s.Elapsed), p.cannotCatchUp(s):
		step.Phase = Done
	case step.shortened && !p.settled(s), s.shortWarmup() && p.ExtendsWarmup && !p.warmupExhausted(s):
		// Slow requests appeared only after the warm-up had ended.
		if step.Phase, step.At = WarmingUp, p.Warmup; s.Elapsed >= p.Warmup {
			step.At = p.warmupCheckAfter(s.Elapsed)
		}
	case p.sampled(s) && s.Window.rareClass() < 0 && s.Window.Length/windowAges >= s.MeanAge:
		step.Phase = Done
	case n < tailRequests && !p.Pooled:
		step.Requests = min(2*n, tailRequests)
	default:
		step.Requests = n + n/4
	}
	return step
}

// sampled reports whether the window is a large enough sample. If the run's result is pooled with the
// results of other seeds, the run needs only a fraction of the sample, and no confidence interval of its own.
func (p *Plan) sampled(s *Snapshot) bool {
	if !p.Pooled {
		return s.Window.Ended >= p.minRequests(s) && s.Window.Precise(windowPrecision)
	}
	return s.Window.Ended >= p.minPooledRequests(s) && s.Window.Transient.Length == 0
}

// minPooledRequests returns a pooled run's share of minRequests. A minimum that guards against a collapse of throughput
// is not shared, because a collapse appears only in a long run.
func (p *Plan) minPooledRequests(s *Snapshot) uint64 {
	least, absorbed := p.minRequests(s), p.DiscountsRestarts && s.Backoff > float64(absorbedShare*s.Response)
	if least == metastableRequests && !absorbed {
		return least
	}
	return least / PooledSeeds
}

// minRequests returns the minimum number of requests in the window, which applies even if the run looks steady.
func (p *Plan) minRequests(s *Snapshot) uint64 {
	switch noticeable := float64(contendedShare * s.Response); {
	case s.MostAttempts >= longRestartChain, p.OpenLoop && s.Queueing+s.Blocking > noticeable:
		return metastableRequests
	case s.Restarts > noticeable && s.Restarts+s.Blocking < occasionalShare*s.Response:
		return burstRequests
	case s.Restarts+s.Blocking > noticeable:
		return tailRequests
	default:
		return 0
	}
}

// checkPrecision ends a run that has reached the precision that it asked for.
func (p *Plan) checkPrecision(step Step, s *Snapshot) Step {
	// With a fixed warm-up, the window has no minimum length and only the precision decides. This reproduces the
	// runs that earlier releases have stored.
	long := !p.ExtendsWarmup || s.Window.Length/windowAges >= s.MeanAge
	if long && s.Window.Precise(p.Precision) {
		step.Phase = Done
	} else {
		step.Phase, step.At = Measuring, s.Elapsed+s.Window.Length/2
	}
	return step
}
