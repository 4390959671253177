package spec

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/base/param"
)

const (
	hotSetName      = "hot-set"
	hotSetShared    = "shared"
	hotSetPerClient = "per-client"
)

func hotSetField() Field {
	return choiceField(Field{
		Name: hotSetName, Group: groupClients, load: true, Choices: oneOf(hotSetShared, hotSetPerClient),
		Help: "with a count in every: shared moves one hot set for all clients; per-client, the default up to version 0.10, moves each client's by its own requests, so that they drift apart",
	}, func(r *Run) *string { return &r.HotSet })
}

// OwnHotSets reports whether each client moves a hot set of its own.
func (r *Run) OwnHotSets() bool { return r.HotSet == hotSetPerClient }

func (r *Run) movesHotSet() bool {
	return slices.Contains(r.workload().distributions(), "moving-hotspot")
}

// KeepsHotSet reports whether the shared hot set of moving-hotspot has not yet moved, after some time and some requests per
// client. It is part of the simulator's implementation.
func (r *Run) KeepsHotSet(elapsed time.Duration, rounds uint64) bool {
	if !r.movesHotSet() || r.OwnHotSets() || r.ChangesOverTime() {
		return false
	}
	start := r.AtStart()
	w := start.workload()
	every, _ := param.Parse(param.OrDuration(param.Param{Kind: param.Float}), cmp.Or(w.values["every"], w.defaultOf("every"))) // It is valid.
	return w.values["distribution"] == "moving-hotspot" && (elapsed < every.Duration || float64(rounds) < every.Float)
}
