package nodes

import (
	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// Follower reads
//
// Under ReadFollower, a declared read-only transaction reads an old snapshot at the nearest replica
// of each shard. It has no branch, and no controller sees it.
//
//	leader ─► log                      periodically: "closed at C", no later version is at or below C
//	client ─ read at S ─► follower     served if the follower has applied a C ≥ S
//	client ◄─ redirect ── follower     otherwise
//	client ─ read at S ─► leader       waits for the prepared writers of its keys, if they may precede S
//
// The closed timestamp is that of CockroachDB's follower reads RFC, but travels in the log, so a
// replica that has applied it has all that it covers. That needs no lease, and holds across leaders
// and partitions. As in Spanner's safe time (Corbett et al. 2012, section 4.1.3), any prepared
// transaction holds it back. Only the leader distinguishes keys, as section 4.2.4 suggests.

// snapshotClients are Clients that make follower reads.
type snapshotClients interface {
	// OldestSnapshot returns a lower bound on the snapshots of all present and future follower reads,
	// and false once the run has ended.
	OldestSnapshot() (txnproto.Timestamp, bool)
}

// followerReadStats counts the operations of declared read-only transactions under ReadFollower.
type followerReadStats struct {
	atFollowers, atLeaders uint64 // served
	redirected             uint64 // by a replica that was behind the snapshot
}

// followerReads serves snapshot reads, and has the leaders close timestamps.
type followerReads struct {
	c       *Cluster
	clients snapshotClients
	stats   followerReadStats
	// serving has the reads that each replica has yet to answer, whatever they wait for. It is indexed by shard, because a
	// client can read from several replicas on one node at once.
	serving []queuedCalls
}

// A follower learns that an entry is committed from the next one, so without other writes its closed
// timestamp is up to two intervals and a round of replication old.
const closesPerStaleness = 5

// startClosing closes timestamps at intervals, for the rest of a leader's term or of the run.
//
// It skips a turn while closesPerStaleness of them are still in replication. The oldest of those is already
// too old for any reader, and a log that takes them more slowly than they are closed would fall behind
// without bound.
func (f *followerReads) startClosing(l *leadership) {
	var tick event.HandlerID
	closeTimestamp := func(uint64) {
		oldest, running := f.clients.OldestSnapshot()
		if l.ended || !running {
			return
		}
		f.c.shared.OldestSnapshot = oldest
		if l.host.PendingCloses() < closesPerStaleness {
			l.host.CloseTimestamp()
		}
		f.c.loop.After(max(f.c.cfg.Staleness/closesPerStaleness, 1), tick, 0)
	}
	tick = l.Register("leader.close", event.KindTimer, closeTimestamp)
	closeTimestamp(0)
}

// handles reports whether m is a snapshot read. f may be nil.
func (f *followerReads) handles(m *wire.Message) bool {
	return f != nil && m.Kind == wire.MsgOp && m.Tx.ReadOnly
}

// covers reports whether n's replica has every version in the snapshot of m.
func (f *followerReads) covers(n *Node, m *wire.Message) bool {
	return txnproto.Timestamp(m.Op.Snapshot) <= f.c.machines[m.Shard][n.hw.ID].Closed()
}

// receive takes a snapshot read off the network.
func (f *followerReads) receive(n *Node, m *wire.Message) {
	switch leader := n.hostFor(m); {
	case leader == nil && !f.covers(n, m):
		n.receiveInline(m)
		f.redirect(n, m)
	case leader != nil && m.LeaderTerm != 0 && !leader.Admit(m):
		f.c.pool.Free(m)
	default:
		m.Op.Beside = false // no shard aborts the attempt, so it leaves no orphaned operations
		f.answersAt(n, m, event.Never)
		n.enqueue(m)
	}
}

// served answers a snapshot read that the CPU is done with.
func (f *followerReads) served(n *Node, m *wire.Message) {
	ops := operations(m)
	f.answersAt(n, m, f.c.loop.Now()) // If a leader keeps the read, its host answers the keepalives.
	switch leader := n.hostFor(m); {
	case leader != nil:
		if leader.ServeSnapshotRead(m) {
			f.stats.atLeaders += ops
		}
	case f.covers(n, m):
		f.stats.atFollowers += ops
		departs := f.c.shared.ReadSnapshot(&n.hw, f.c.machines[m.Shard][n.hw.ID].Store, m)
		f.answersAt(n, m, departs)
		n.toClientAt(departs, m)
	default:
		f.redirect(n, m)
	}
}

// answersAt records when the reply to the read m leaves n, unless the client has a newer read at that replica.
func (f *followerReads) answersAt(n *Node, m *wire.Message, at event.Time) {
	if !f.c.shared.Detecting {
		return
	}
	calls := freelist.At(&f.serving, int(m.Shard))
	if *calls == nil {
		*calls = make(queuedCalls, len(f.c.nodes))
	}
	if !calls.hasNewer(&n.hw, m) {
		calls.add(&n.hw, m, at)
	}
}

// inProgress reports whether n has yet to answer the read that the keepalive m asks about. f may be nil.
func (f *followerReads) inProgress(n *Node, m *wire.Message) bool {
	return f != nil && int(m.Shard) < len(f.serving) && f.serving[m.Shard].has(&n.hw, m, f.c.loop.Now())
}

func (f *followerReads) redirect(n *Node, m *wire.Message) {
	f.stats.redirected += operations(m)
	n.redirectOrDrop(m)
}

func operations(m *wire.Message) uint64 {
	if m.Several {
		return uint64(len(m.Ops))
	}
	return 1
}

// FollowerReadsOf counts the operations of declared read-only transactions since the last ResetStats.
// REQUIRES: the read path is ReadFollower.
func FollowerReadsOf(c *Cluster) (atFollowers, atLeaders, redirected uint64) {
	s := c.followerReads.stats
	return s.atFollowers, s.atLeaders, s.redirected
}
