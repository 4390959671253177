package replication

import (
	"time"

	"interleave/internal/kernel/event"
)

// settleEvery is how often a leader sends the commit index while Settle waits for a slow follower.
const settleEvery = 10 * time.Millisecond

// quorumSettling implements Settle for Quorum, in the steps that raftLogs.Settle describes.
type quorumSettling struct {
	q     *Quorum
	done  func() // nil unless Settle is in progress
	hStep event.HandlerID
}

func (s *quorumSettling) init(q *Quorum) {
	s.q, s.hStep = q, q.handle("quorum.settle", s.step)
}

// Settle implements Replication.
func (q *Quorum) Settle(done func()) {
	q.settling.done = done
	for i := range q.groups {
		q.groups[i].settleIndex = 0
		q.cfg.Loop.After(0, q.settling.hStep, uint64(i))
	}
}

// step proposes a no-op while a shard has not settled.
func (s *quorumSettling) step(shard uint64) {
	if s.done == nil {
		return
	}
	if g := &s.q.groups[shard]; g.allStored() && g.replicas[0].applied == g.last && !g.hasSettled() {
		s.q.proposeNoop(g)
	}
	s.q.cfg.Loop.After(settleEvery, s.hStep, shard)
	s.check()
}

// onNoopApplied is called when the leader has applied a no-op. If that ends the log, another one
// carries the commit index to the followers.
func (s *quorumSettling) onNoopApplied(g *quorumGroup, index uint64) {
	if s.done != nil && g.settleIndex == 0 && g.allStored() && g.last == index {
		g.settleIndex = index
		s.q.proposeNoop(g)
	}
}

func (g *quorumGroup) hasSettled() bool {
	for i := range g.replicas {
		if g.replicas[i].applied < g.settleIndex {
			return false
		}
	}
	return g.settleIndex > 0
}

// check ends Settle when every shard has settled.
func (s *quorumSettling) check() {
	if s.done == nil {
		return
	}
	for i := range s.q.groups {
		if !s.q.groups[i].hasSettled() {
			return
		}
	}
	done := s.done
	s.done = nil
	done()
}
