// Package stages declares the threads that the deterministic protocols have in common.
package stages

import "interleave/txnproto"

// The single-threaded stages of a shard, with or without full replication. Each is one thread in the implementations
// of Calvin (sequencer.cc and deterministic_scheduler.cc) and of SLOG and Detock (batcher.cpp and scheduler.cpp).
var (
	// Sequencer adds transactions to the shard's batches.
	Sequencer = txnproto.Stage{Name: "sequencer", Cost: txnproto.CPUSequence}
	// Scheduler takes the transactions from the logs, and requests their locks.
	Scheduler = txnproto.Stage{Name: "scheduler", Cost: txnproto.CPUSchedule}
)
