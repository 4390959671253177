package steady

import (
	"math"
	"time"
)

// This file has what only the stopping rule of versions 0.3 to 0.8 needs. It must keep repeating their runs.

const (
	// A run with many clients may be shorter than its default lengths (Plan.ShortestWarmup) if it has lasted
	// settledAges mean ages. While throughput decays, the requests that are held up age with the run, which keeps the
	// run below about half that number.
	settledAges = 24
	// A request that takes heavyTailFactor times the mean latency was caught in retries on a hot key. Such requests
	// accumulate slowly, so the run is not shortened. On uniform keys, the slowest takes under half of that.
	heavyTailFactor = 40

	// rateTolerance is the relative change of the completion rate that counts as a trend.
	rateTolerance = 0.25

	// If restarts take more than contendedShare of the requests' time, but all conflicts together take less than
	// occasionalShare, the restarts come in rare bursts. The window then needs burstRequests requests.
	occasionalShare, burstRequests = 0.3, 20_000
	// If a request needs longRestartChain attempts, throughput may yet collapse, and the window needs metastableRequests.
	longRestartChain = 100
	// Throughput collapses when retries draw in ever more clients. If requests spend more than absorbedShare of their
	// time in backoff, most clients are retrying already, and a long chain of restarts is only the tail of a steady
	// distribution. Pooled runs then share metastableRequests (Plan.DiscountsRestarts). They cannot do without that
	// minimum, because a window of a few thousand requests overstates the starved share.
	absorbedShare = 0.75
)

// formerMemory is what the rule remembers between two checks.
type formerMemory struct {
	shortened bool // the warm-up was last checked before Plan.Warmup

	checkedAt    time.Duration // when the completion rate was last checked
	checkedEnded uint64        // the number of requests that had ended by then
	checkedRate  float64       // requests per second between the last two checks
}

// formerWarmup ends the warm-up, or plans its next check.
func (p *Plan) formerWarmup(step Step, s *Snapshot) Step {
	step.shortened = s.Elapsed < p.Warmup
	switch {
	case step.shortened && !p.settled(s):
		step.At = min((s.Elapsed + s.Elapsed/4).Truncate(time.Millisecond), p.Warmup)
	case step.shortened || !p.ExtendsWarmup || p.warmupExhausted(s, false) || p.formerWarmupComplete(&step, s):
		if step.shortened && !s.nearThrashing() {
			return p.openWindow(step, s, p.ShortestRequests)
		}
		return p.openWindow(step, s, p.Requests)
	default:
		step.At = p.warmupCheckAfter(s.Elapsed + s.Elapsed/4)
	}
	return step
}

// settled reports whether a closed loop is so clearly in steady state that it does not need its default lengths.
func (p *Plan) settled(s *Snapshot) bool {
	// A run near thrashing can look steady for seconds.
	mayThrash := s.nearThrashing() && !p.DiscountsLockWaits
	// One deadlock can stall all clients until a timeout ends it. Such a stall matters even if it is rare, so the run
	// must be several times as long as the protocol's timeouts.
	mayStall := s.Elapsed/warmupAges < s.LongestTimer
	// If a request is far older than any that has ended, the tail of the latency has not been sampled.
	unsampledTail := s.Oldest > 2*s.LongestResponse
	heavyTail := s.LongestResponse.Seconds()*float64(s.Ended) > float64(heavyTailFactor*s.Response)
	return !mayThrash && !mayStall && !unsampledTail && !heavyTail && s.turnedOver(s.Oldest, p.Clients) && s.Elapsed/settledAges >= s.MeanAge
}

// formerWarmupComplete reports whether the warm-up can end, because the initial transient is over or because the run will
// never reach a steady state.
func (p *Plan) formerWarmupComplete(step *Step, s *Snapshot) bool {
	level := step.rateIsStable(s)
	return p.cannotCatchUp(s) || level && s.turnedOver(s.Oldest, p.population(s)) && s.Elapsed/warmupAges >= s.MeanAge
}

// rateIsStable reports whether the completion rate is about the same in the last two intervals between checks of the
// warm-up, allowing for Poisson noise. It also records the current time, count and rate for the next call.
func (step *formerMemory) rateIsStable(s *Snapshot) bool {
	seconds, n := (s.Elapsed - step.checkedAt).Seconds(), float64(s.Ended-step.checkedEnded)
	if seconds == 0 {
		return false
	}
	first, expected := step.checkedEnded == 0, float64(step.checkedRate*seconds)
	step.checkedAt, step.checkedEnded, step.checkedRate = s.Elapsed, s.Ended, n/seconds
	return first || math.Abs(n-expected) <= max(float64(rateTolerance*expected), float64(3*math.Sqrt(n+expected)))
}

// formerWindow ends the window, extends it, or resumes the warm-up.
func (p *Plan) formerWindow(step Step, s *Snapshot) Step {
	switch n := s.Window.Ended; {
	case p.windowExhausted(&step, n, s.Work, s.Elapsed), p.cannotCatchUp(s):
		step.Phase = Done
	case step.shortened && !p.settled(s), s.shortWarmup() && p.ExtendsWarmup && !p.warmupExhausted(s, false):
		// Slow requests appeared only after the warm-up had ended.
		if step.Phase, step.At, step.Requests = WarmingUp, p.Warmup, 0; s.Elapsed >= p.Warmup {
			step.At = p.warmupCheckAfter(s.Elapsed)
		}
	case p.formerlySampled(s) && s.Window.rareClass() < 0 && s.Window.Length/windowAges >= s.MeanAge:
		step.Phase = Done
	case n < tailRequests && !p.Pooled:
		step.Requests = min(2*n, tailRequests)
	default:
		step.Requests = n + n/4
	}
	return step
}

// formerlySampled reports whether the window is a large enough sample. If the run's result is pooled with the
// results of other seeds, the run needs only a fraction of the sample, and no confidence interval of its own.
func (p *Plan) formerlySampled(s *Snapshot) bool {
	if !p.Pooled {
		return s.Window.Ended >= p.formerMinimum(s) && s.Window.Precise(windowPrecision)
	}
	return s.Window.Ended >= p.formerPooledMinimum(s) && s.Window.Transient.Length == 0
}

// formerPooledMinimum returns a pooled run's share of formerMinimum. A minimum that guards against a collapse of throughput
// is not shared, because a collapse appears only in a long run.
func (p *Plan) formerPooledMinimum(s *Snapshot) uint64 {
	least, absorbed := p.formerMinimum(s), p.DiscountsRestarts && s.Backoff > float64(absorbedShare*s.Response)
	if least == metastableRequests && !absorbed {
		return least
	}
	return least / PooledSeeds
}

// formerMinimum returns the minimum number of requests in the window, which applies even if the run looks steady.
func (p *Plan) formerMinimum(s *Snapshot) uint64 {
	switch noticeable := float64(contendedShare * s.Response); {
	case s.MostAttempts >= longRestartChain, p.queues(s):
		return metastableRequests
	case s.Restarts > noticeable && s.Restarts+s.Blocking < occasionalShare*s.Response:
		return burstRequests
	case s.Restarts+s.Blocking > noticeable:
		return tailRequests
	default:
		return 0
	}
}
