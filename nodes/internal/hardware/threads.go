package hardware

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/station"
	"interleave/txnproto"
)

// Thread runs one stage of one shard; see txnproto.Stage. It is a first-come, first-served queue whose service times
// are known on arrival, so it needs no events. It only orders the work: the caller also gives that to the node's CPUs.
type Thread struct {
	Shard txnproto.ShardID
	Stage txnproto.Stage
	// Queue has the thread's statistics.
	Queue *station.CPU
	// Charged is the work that has been submitted since the last ResetStats, whether or not it is done.
	Charged time.Duration

	freeAt event.Time
}

// Submit queues work that cannot start before ready, and returns when it is done.
func (t *Thread) Submit(ready event.Time, work time.Duration) event.Time {
	if work > 0 {
		t.Queue.Submit(work)
	}
	t.Charged += work
	t.freeAt = max(t.freeAt, ready).Add(work)
	return t.freeAt
}

// Clear drops the queued work.
func (t *Thread) Clear() {
	t.Queue.Clear()
	t.freeAt = 0
}

func (t *Thread) resetStats() {
	t.Queue.ResetStats()
	t.Charged = 0
}

// Thread returns the thread of a shard's stage, and creates it on first use.
func (s *Server) Thread(shard txnproto.ShardID, stage txnproto.Stage) *Thread {
	for _, t := range s.Threads {
		if t.Shard == shard && t.Stage == stage {
			return t
		}
	}
	t := &Thread{Shard: shard, Stage: stage, Queue: station.NewCPU(s.loop, 1)}
	s.Threads = append(s.Threads, t)
	return t
}
