package foundationdb

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// sequencer assigns commit versions, and knows the newest committed one.
type sequencer struct {
	*worker
	began               event.Time
	assigned, committed version
	latest              map[txnproto.ShardID]header // the answer to each proxy, which asks for one at a time
}

func newSequencer(w *worker) *sequencer {
	return &sequencer{worker: w, began: w.Now(), assigned: w.gen.start, committed: w.gen.start, latest: map[txnproto.ShardID]header{}}
}

func (s *sequencer) receive(m *commit.Message, h header) {
	switch m.Kind {
	case getLiveVersion:
		h.version = s.committed
	case reportVersion:
		s.committed = max(s.committed, h.version)
	default:
		if h.batch > s.latest[m.From].batch {
			byTime := s.gen.start + version(s.Now().Sub(s.began)/time.Microsecond)
			h.prev, h.version = s.assigned, max(s.assigned+version(max(h.size, 1)), byTime)
			s.assigned, s.latest[m.From] = h.version, h
		}
		h = s.latest[m.From]
	}
	answer(s, m, h)
}
