package aria

import (
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// lockQueues orders the lock requests of a fallback phase, first come first served. All are known at
// its start, so the queues are needed only to compute each transaction's blockers.
type lockQueues struct {
	rows  keymap.Ordered[queueTail]
	scans []scanRequest
}

// queueTail is a row's last exclusive request, and the shared ones behind it.
type queueTail struct {
	writer  *rerun
	readers []*rerun
}

type scanRequest struct {
	span
	holder *rerun
}

// lockRequest is a rerun's position in the queues of one shard.
type lockRequest struct {
	ahead    int      // conflicting requests before it; at 0 it holds all its locks
	behind   []*rerun // the conflicting requests that wait for it
	released bool
}

func (q *lockQueues) requestShared(r *rerun, s span) {
	for _, tail := range q.rows.Range(s.lo, s.hi) {
		r.queueBehind(tail.writer)
	}
	if !s.isRow() {
		q.scans = append(q.scans, scanRequest{s, r})
		return
	}
	tail, _ := q.rows.Get(s.lo)
	q.rows.Set(s.lo, queueTail{tail.writer, append(tail.readers, r)})
}

func (q *lockQueues) requestExclusive(r *rerun, k txnproto.Key) {
	tail, _ := q.rows.Get(k)
	r.queueBehind(tail.writer)
	for _, reader := range tail.readers {
		r.queueBehind(reader)
	}
	for _, s := range q.scans {
		if s.contains(k) {
			r.queueBehind(s.holder)
		}
	}
	q.rows.Set(k, queueTail{writer: r})
}

func (r *rerun) queueBehind(earlier *rerun) {
	if earlier != nil && earlier != r {
		r.ahead++
		earlier.behind = append(earlier.behind, r)
	}
}

// release gives up the locks of r, and calls granted for each rerun that now holds all its own. If r is
// still waiting, the release is deferred until it reaches the head of its queues, because its
// successors wait for its predecessors only through r.
func (r *rerun) release(granted func(*rerun)) {
	if r.released = true; r.ahead > 0 {
		return
	}
	for _, next := range r.behind {
		switch next.ahead--; {
		case next.ahead > 0:
		case next.released:
			next.release(granted)
		default:
			granted(next)
		}
	}
}
