package runset

import (
	"math"
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/reports/result"
)

// minCompletedShare is the share of the arrivals that must complete for a load to count as sustained. Of 2,000
// Poisson arrivals, a shortfall of 10% is more than four standard deviations.
const minCompletedShare = 0.9

// Overload is the reason why a run does not sustain its load.
type Overload int

// The reasons.
const (
	Sustained      Overload = iota
	Failed                  // its verdict is not ok
	Saturated               // far fewer requests complete than arrive
	GrowingBacklog          // it is unstable
)

// OverloadOf returns the reason why a run does not sustain its load, or Sustained.
func OverloadOf(r *result.Result) Overload {
	rate := r.Settings().Rate
	switch {
	case r.Verdict.Failed():
		return Failed
	case CompletionRate(r) < minCompletedShare*rate && !fewArrived(r, rate):
		return Saturated
	case r.Unstable:
		return GrowingBacklog
	default:
		return Sustained
	}
}

// conclusiveRounds is the number of requests per client after which ageing requests count as stuck.
const conclusiveRounds = 400

// HasStuckRequests reports whether a run is flagged as unstable although its clients have completed many requests.
func HasStuckRequests(r *result.Result) bool {
	clients := uint64(r.Settings().Clients)
	return r.Unstable && r.Requests()-r.Unfinished >= conclusiveRounds*clients
}

// TooShort reports whether a run is flagged as unstable, but is too short to show that its backlog grows without bound.
// That is so if the only evidence is that its slowest requests got older. They also do in a stable system, until the run
// is several times as long as they take.
func TooShort(r *result.Result) bool {
	if !r.Unstable || r.Verdict.Failed() {
		return false
	}
	ended := r.Requests() - r.Unfinished
	rate := r.Settings().Rate
	// Even at capacity, the number of open requests is only a random walk with a standard deviation near √ended.
	arrivalsPileUp := rate > 0 && (r.TurnedAway > 0 || float64(r.Unfinished) > 3*math.Sqrt(float64(ended)))
	// Without old requests, the backlog consists of background writes.
	ageing := r.OldestNS > r.WindowNS/4 || hasLateUnfinished(r.MeasuredClass(metric.All))
	// The many requests of a fast class say nothing about how long those of a slow class take.
	slowClassAges := len(r.Classes) > 1 && slices.ContainsFunc(r.Classes, func(k result.Class) bool {
		return hasLateUnfinished(&k) && r.WindowNS/conclusiveRounds < k.Latency.MeanNS
	})
	return ageing && !arrivalsPileUp && (!HasStuckRequests(r) || slowClassAges)
}

func hasLateUnfinished(k *result.Class) bool {
	_, unfinished := k.LateRequests()
	return unfinished > 0
}

// fewArrived reports whether chance explains why a short run falls short of its arrival rate: it completed the requests
// that did arrive, and their number is plausible for a Poisson process.
func fewArrived(r *result.Result, rate float64) bool {
	const deviations = 4
	expected, completed := rate*float64(r.WindowNS)/1e9, float64(r.Requests()-r.Unfinished)
	return completed > 0 && completed >= minCompletedShare*float64(r.Requests()+r.TurnedAway) &&
		expected-completed <= deviations*math.Sqrt(expected)
}

// CompletionRate returns the requests per second that ended in the window, with any outcome.
func CompletionRate(r *result.Result) float64 {
	return float64(r.Committed+r.RolledBack+r.GivenUp) / (float64(max(r.WindowNS, 1)) / 1e9)
}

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
