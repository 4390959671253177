package sim

import (
	"io"

	"interleave/reports/timeline"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

// Options selects the additional outputs of Run, and how Run executes the simulation. No exported option
// changes the simulated events.
type Options struct {
	// Progress, if not nil, is called periodically with the amount of work done and the total. The unit is requests,
	// or virtual nanoseconds for a run of fixed duration. In a run on hashicorp/raft, Progress is called on a
	// separate goroutine.
	Progress func(done, total int64)
	// History, if not nil, receives the complete history of the run.
	History io.Writer
	// Trace, if not nil, receives one line for each event or write that goes into the run's digests, in
	// order. Comparing two traces shows where the runs diverge.
	Trace io.Writer
	// Timeline, if not nil, records operations and waits. Once its Enough method returns true, the run stops without
	// being checked, and Run returns ErrInterrupted.
	Timeline *timeline.Recorder
	// Final, if not nil, is called with the final database state.
	Final func(w txnproto.Workload, final txnproto.View)
	// Checked, if not nil, is called with the result of the isolation check.
	Checked func(*history.Result)
	// Wall adds wall-clock metrics to the result.
	Wall bool
	// RaftModel allows the quorum model to replace hashicorp/raft in a run with replication=raft, provided that
	// HasExactModel is true and that Trace and Timeline are nil. The run then takes about a third of the time. The
	// result is the same, except that the result's own field RaftModel is set and that the replicas are not compared
	// with each other.
	RaftModel bool

	// plantBug, which only tests set, tampers with the assembled run.
	plantBug func(*run)
	// pilotLimit, which only tests set, limits the number of requests that a pilot run measures in each class.
	pilotLimit int
}
