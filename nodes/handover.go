package nodes

import (
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/host"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// handover is an elected leader that must hear from every other shard before it serves.
//
// Its log is not enough if its predecessor made promises without logging them: to protect a
// prepared transaction's reads until the decision or, under
// commit.Protocol.UnloggedWrites, its writes. If the
// new leader served at once, this could happen:
//
//	T1 reads x, writes y; prepares at x's shard, whose leader crashes and loses the read lock
//	T2 writes x and commits; T3 reads the new x and the old y and commits
//	T1 commits: T1 before T2 before T3 before T1
//
// So the new leader first queries every other shard. That shard aborts its undecided commits
// that involve the new leader's shard, and reports the decided ones. These were decided before
// any transaction could write x, so they serialize first and need no further protection.
//
// A shard answers even during its own handover, from its log: what is not logged was not
// decided. None of this costs anything without a leader change, and a shard's first leader
// skips it.
type handover struct {
	l        *leadership
	answered []bool           // by shard
	answers  []handoverAnswer // by query; messages carry the index in Query
	pending  []commit.Pending // from one complete answer per shard
	ticks    int
}

// handoverAnswer is what has arrived of the answer to one query. A shard is asked until an
// answer is complete, so it may answer twice. The answers must be counted
// separately: otherwise a duplicate stands in for a delayed commit, whose writes are then lost.
type handoverAnswer struct {
	total   int // commits in the whole answer; -1: not known yet
	commits []commit.Pending
}

func newHandover(l *leadership) *handover {
	ho := &handover{l: l, answered: make([]bool, l.c.cfg.Shards)}
	ho.answered[l.shard] = true
	return ho
}

// query asks peer for its pending commits, unless it has answered.
func (ho *handover) query(peer txnproto.ShardID) {
	if ho.answered[peer] {
		return
	}
	l := ho.l
	m := l.c.pool.New(wire.MsgRecover)
	m.Shard, m.From, m.Term = peer, l.shard, l.term
	m.Query = int32(len(ho.answers))
	ho.answers = append(ho.answers, handoverAnswer{total: -1})
	m.Key = rng.Hash(l.term<<32|uint64(m.Query), uint64(wire.MsgRecover)<<32|uint64(l.shard)<<16|uint64(peer))
	l.ToShard(m)
}

// tick repeats the unanswered queries.
func (ho *handover) tick() {
	if ho.ticks++; ho.ticks%host.RetryTicks == 0 {
		for peer := range txnproto.ShardID(len(ho.answered)) {
			if !ho.answered[peer] && ho.l.peers.mayRepeat(peer) {
				ho.query(peer)
			}
		}
	}
}

// handle consumes m and reports true if it is a handover message.
func (ho *handover) handle(m *wire.Message) bool {
	switch m.Kind {
	case wire.MsgRecover:
		host.AnswerHandoverFromLog(ho.l.machine, &ho.l.c.pool, ho.l, m)
	case wire.MsgPending, wire.MsgRecovered:
		if m.Term == ho.l.term {
			ho.record(m)
		}
		ho.l.c.pool.Free(m)
		if !slices.Contains(ho.answered, false) {
			ho.l.serve(ho.pending)
		}
	default:
		return false
	}
	return true
}

// record adds a message to the answer that it is part of.
func (ho *handover) record(m *wire.Message) {
	a := &ho.answers[m.Query]
	if m.Kind == wire.MsgRecovered {
		a.total = int(m.Commits)
	} else if !slices.ContainsFunc(a.commits, func(p commit.Pending) bool { return p.Tx.ID == m.Tx.ID }) {
		a.commits = append(a.commits, commit.Pending{Tx: m.Tx, Coordinator: m.From, Committed: m.Outcome == txnproto.Committed, Puts: slices.Clone(m.Puts)})
	}
	if !ho.answered[m.From] && len(a.commits) == a.total {
		ho.answered[m.From] = true
		ho.pending = append(ho.pending, a.commits...)
	}
}
