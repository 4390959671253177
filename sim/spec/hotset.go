package spec

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/base/param"
)

func (t Traffic) movesHotSet() bool {
	return slices.Contains(t.distributions(), "moving-hotspot")
}

// KeepsHotSet reports whether the hot set of moving-hotspot has not yet moved, after some time and some requests per
// client.
func (t Traffic) KeepsHotSet(elapsed time.Duration, rounds uint64) bool {
	every, moves := t.hotSetPeriod()
	return moves && (elapsed < every.Duration || float64(rounds) < every.Float)
}

// hotSetPeriod returns the parameter every, if the run has a moving hot set and no phase changes its workload.
func (t Traffic) hotSetPeriod() (every param.Value, moves bool) {
	if !t.movesHotSet() || changesOverTime(t.run) {
		return every, false
	}
	start := atStart(t.run)
	every, _ = param.Parse(param.OrDuration(param.Param{Kind: param.Float}), cmp.Or(start.WorkloadParam["every"], start.Traffic().defaultOf("every"))) // The validator reports an error.
	return every, start.WorkloadParam["distribution"] == "moving-hotspot"
}

// requestsToMoveHotSet returns the number of requests in two periods of the hot set, up to the limit of a default
// length. It returns 0 if the period is a time, or if the run is finite.
func (t Traffic) requestsToMoveHotSet() int {
	every, moves := t.hotSetPeriod()
	if !moves || t.run.Length().FiniteRequests() > 0 {
		return 0
	}
	requests := float64(2 * every.Float)
	if t.run.Rate == 0 {
		requests = float64(requests * float64(t.run.Clients))
	}
	return int(min(requests, maxScaledRequests))
}
