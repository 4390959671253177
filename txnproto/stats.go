package txnproto

import (
	"time"

	"interleave/internal/kernel/event"
)

// Work counts the CPU overhead of concurrency control. A controller increments the fields through
// Host.Stats, and the host charges --cpu-check and --cpu-step for each before it replies. A run fails if
// it counts fewer checks than rows are written; see Protocol.Avoids. For work on one thread, see [Stage].
type Work struct {
	Checks uint64 // one per row lock, validation or timestamp check
	Steps  uint64 // one per list entry traversed, as in a lock queue
}

// Turn is one transaction's work in a single-threaded stage; see [Stage.Process].
type Turn struct {
	Done event.Time    // when the stage has processed the transaction
	Work time.Duration // the transaction's CPU time, excluding the time queued behind others
}

// ControlStats are a controller's statistics on one shard, returned by Host.Stats. Every protocol
// should count its [Work]. Package waitlist maintains the queue statistics for protocols that use it.
// Reports combine the shards with Merge.
type ControlStats struct {
	Work
	Deadlocks      uint64            // waits-for cycles found
	FalseDeadlocks uint64            // phantom deadlocks: cycles that no longer existed when the victim was reached
	CycleLength    [16]uint64        // histogram of cycle lengths; the last bucket includes longer cycles
	QueueSum       uint64            // sum of the queue lengths that blocked operations found, counting themselves
	QueueCount     uint64            // operations that blocked
	QueueMax       int               // longest wait queue
	Extra          map[string]uint64 // the protocol's own counters by name; see Counter
	Declared       []*Counter        // declarations of the counters in Extra; maintained by Counter.Add
}

// Merge combines another shard's counters into s, except for Work.
func (s *ControlStats) Merge(shard *ControlStats) {
	s.Deadlocks += shard.Deadlocks
	s.FalseDeadlocks += shard.FalseDeadlocks
	for length, n := range shard.CycleLength {
		s.CycleLength[length] += n
	}
	s.QueueSum += shard.QueueSum
	s.QueueCount += shard.QueueCount
	s.QueueMax = max(s.QueueMax, shard.QueueMax)
	if s.Extra == nil {
		s.Extra = map[string]uint64{}
	}
	for _, c := range shard.Declared {
		c.Add(s, 0)
	}
	for name, n := range shard.Extra { // order: combines by name
		if c := s.Declaration(name); c != nil && c.Combine == MaxOfShards {
			s.Extra[name] = max(s.Extra[name], n)
		} else {
			s.Extra[name] += n
		}
	}
}
