package spec

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/base/param"
)

func (r *Run) movesHotSet() bool {
	return slices.Contains(r.workload().distributions(), "moving-hotspot")
}

// KeepsHotSet reports whether the hot set of moving-hotspot has not yet moved, after some time and some requests per
// client.
func (r *Run) KeepsHotSet(elapsed time.Duration, rounds uint64) bool {
	every, moves := r.hotSetPeriod()
	return moves && (elapsed < every.Duration || float64(rounds) < every.Float)
}

// hotSetPeriod returns the parameter every, if the run has a moving hot set and no phase changes its workload.
func (r *Run) hotSetPeriod() (every param.Value, moves bool) {
	if !r.movesHotSet() || r.changesOverTime() {
		return every, false
	}
	start := r.atStart()
	w := start.workload()
	every, _ = param.Parse(param.OrDuration(param.Param{Kind: param.Float}), cmp.Or(w.values["every"], w.defaultOf("every"))) // The validator reports an error.
	return every, w.values["distribution"] == "moving-hotspot"
}

// requestsToMoveHotSet returns the number of requests in two periods of the hot set, up to the limit of a default
// length. It returns 0 if the period is a time, or if the run is finite.
func (r *Run) requestsToMoveHotSet() int {
	every, moves := r.hotSetPeriod()
	if !moves || r.FiniteRequests() > 0 {
		return 0
	}
	requests := float64(2 * every.Float)
	if r.Rate == 0 {
		requests = float64(requests * float64(r.Clients))
	}
	return int(min(requests, maxScaledRequests))
}
