// Package eventrun executes a run and returns its events, for a view that draws the cluster and adds faults to it.
package eventrun

import (
	"context"

	"interleave/internal/kernel/fault"
	"interleave/nodes/runevent"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// DefaultLimit is a number of events that takes about 50 MB.
const DefaultLimit = 400_000

// Record is sim.Run, and also returns the first limit events of the run. The error is an *Uncovered if events cannot
// describe s.
func Record(ctx context.Context, s spec.Run, limit int) (*runevent.Recording, *reports.Result, error) {
	if err := s.Validate(); err != nil {
		return nil, nil, err
	}
	if u := Check(&s); u != nil {
		return nil, nil, u
	}
	recorder := runevent.NewRecorder(limit)
	result, err := sim.Run(runevent.NewContext(ctx, recorder), s, sim.Options{})
	if err != nil {
		return nil, nil, err
	}
	return recorder.Recording(), result, nil
}

// WithFaults returns s on hashicorp/raft, with plan in place of its faults. Two results for the same s have the same
// events until their plans first differ. That holds for an empty plan too, which gets failure detection.
//
// Faults need Raft, so replication none becomes a Raft group of one replica.
func WithFaults(s spec.Run, plan fault.Plan) spec.Run {
	s = s.Clone()
	s.Replicas, s.Replication = s.Geography().ReplicasOfShard(), "raft" // value: faults need Raft
	s.Crash, s.Fault, s.FailureDetection = "", "", len(plan) == 0
	if len(plan) > 0 {
		s.Fault = plan.String()
	}
	return s
}
