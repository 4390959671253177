package sim

import (
	"io"

	"interleave/reports/timeline"
	"interleave/txnproto"
)

// Options selects additional outputs of Run, and how it executes. They do not affect the simulation.
type Options struct {
	// Progress, if not nil, is called periodically with a count of requests, or of virtual
	// nanoseconds for a fixed-duration run. With raft, it is called on a separate goroutine.
	Progress func(done, total int64)
	// History receives the recorded history; nil records none beyond the checker's need.
	History io.Writer
	// Trace, if not nil, receives one line per input to either digest, in order. Compare traces
	// to find where two runs diverge.
	Trace io.Writer
	// Timeline, if not nil, records operations and waits. Once its Enough method returns true,
	// the run stops unchecked with ErrInterrupted.
	Timeline *timeline.Recorder
	// Final, if not nil, is called with the final database state.
	Final func(w txnproto.Workload, final txnproto.View)
	// Wall adds wall-clock metrics to the result.
	Wall bool
	// RaftModel lets the quorum model execute a raft run if HasExactModel allows it and there is no
	// Trace or Timeline. The result then has RaftModel set and lacks the check of replicas. It is
	// otherwise the same, and takes about a third of the time.
	RaftModel bool
}
