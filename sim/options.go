package sim

import (
	"io"

	"interleave/reports/timeline"
	"interleave/txnproto"
)

// Options selects the additional outputs of Run, and how it executes the run. No option changes the
// simulated events.
type Options struct {
	// Progress, if not nil, is called periodically with a count of requests, or of virtual
	// nanoseconds for a fixed-duration run. With raft, it is called on a separate goroutine.
	Progress func(done, total int64)
	// History, if not nil, receives the complete history of the run.
	History io.Writer
	// Trace, if not nil, receives one line for each event or write that goes into the run's digests, in
	// order. Comparing two traces shows where the runs diverge.
	Trace io.Writer
	// Timeline, if not nil, records operations and waits. Once its Enough method returns true,
	// the run stops unchecked with ErrInterrupted.
	Timeline *timeline.Recorder
	// Final, if not nil, is called with the final database state.
	Final func(w txnproto.Workload, final txnproto.View)
	// Wall adds wall-clock metrics to the result.
	Wall bool
	// RaftModel allows the quorum model to execute a run with replication=raft, provided that
	// HasExactModel is true and that Trace and Timeline are nil. The run then takes about a third of the
	// time. Its result is the same, except that RaftModel is set and the replicas are not compared.
	RaftModel bool
}
