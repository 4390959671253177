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
	if !r.movesHotSet() || r.changesOverTime() {
		return false
	}
	start := r.atStart()
	w := start.workload()
	every, _ := param.Parse(param.OrDuration(param.Param{Kind: param.Float}), cmp.Or(w.values["every"], w.defaultOf("every"))) // It is valid.
	return w.values["distribution"] == "moving-hotspot" && (elapsed < every.Duration || float64(rounds) < every.Float)
}
