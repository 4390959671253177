package nodes

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/nodes/internal/host"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// ReadPath selects who serves a read, and how a leader knows that it has not been replaced.
type ReadPath uint8

// The read paths.
const (
	ReadLease    ReadPath = iota // its lease has not expired
	ReadIndex                    // a majority has acknowledged a heartbeat sent after the read arrived
	ReadFollower                 // as ReadLease, but any replica serves read-only transactions; see followerreads.go
)

// ReadPathNamed returns the read path that a value of the setting read-path selects.
func ReadPathNamed(name string) ReadPath {
	switch name {
	case "read-index":
		return ReadIndex
	case "follower":
		return ReadFollower
	default:
		return ReadLease
	}
}

// leaderConfirmer is implemented by a Replication that supports ReadIndex.
type leaderConfirmer interface {
	// ConfirmLeader starts a round of heartbeats, which writes nothing to disk. It calls done from
	// the loop once a majority has acknowledged it, unless the leadership ends first.
	//
	// REQUIRES: node leads shard, which has several replicas, and its previous round is done.
	ConfirmLeader(shard txnproto.ShardID, node txnproto.NodeID, done func())
}

// readBarrier holds reads until the leadership is confirmed (Ongaro 2014, section 6.4). As in
// etcd's linearizable read loop, one round is in progress at a time, and the reads that arrive
// during it share the next.
//
// The algorithm's other two waits need no code here: a leader serves only after it has applied an
// entry of its own term, and no writer learns of a commit before the leader has applied it.
type readBarrier struct {
	lead      *leadership
	confirmer leaderConfirmer
	current   []heldRead // covered by the round in progress; empty if there is none
	next      []heldRead // arrived after it began
	confirmed func()     // onConfirmed, allocated once
	hRelease  event.HandlerID
}

type heldRead struct {
	m     *wire.Message
	since event.Time
}

// confirmsReads reports whether leaders need a readBarrier. A sole replica cannot be replaced.
func (cfg *Config) confirmsReads() bool { return cfg.ReadPath == ReadIndex && cfg.Replicas > 1 }

// newReadBarrier returns nil unless the cluster confirms reads.
func newReadBarrier(l *leadership) *readBarrier {
	if !l.c.cfg.confirmsReads() {
		return nil
	}
	confirmer, ok := l.c.repl.(leaderConfirmer)
	if !ok {
		panic("nodes: ReadIndex needs a Replication with the method ConfirmLeader")
	}
	r := &readBarrier{lead: l, confirmer: confirmer}
	r.confirmed, r.hRelease = r.onConfirmed, l.Register("read-index.release", event.KindTimer, r.release)
	return r
}

// holdRead keeps m, which has just arrived, and reports true if it needs a confirmation.
func (n *Node) holdRead(m *wire.Message) bool {
	if m.Shard < 0 { // a request for the node itself
		return false
	}
	l := n.leaderships[m.Shard]
	if l == nil || l.host == nil || l.reads == nil || !needsConfirmation(l.host, m) {
		return false
	}
	l.reads.hold(m)
	return true
}

func (r *readBarrier) hold(m *wire.Message) {
	r.next = append(r.next, heldRead{m, r.lead.c.loop.Now()})
	if len(r.current) == 0 {
		r.startRound()
	}
}

// needsConfirmation reports whether m returns rows, or validates a branch without writes. No log
// entry confirms such a validation, and a deposed leader would vouch for locks that its successor
// has granted to others.
func needsConfirmation(h *host.Leader, m *wire.Message) bool {
	if p, ok := m.Payload.(commit.Confirmable); ok {
		return p.NeedsConfirmation()
	}
	switch {
	case m.Kind == wire.MsgOp && m.Several:
		return slices.ContainsFunc(m.Ops, returnsRows)
	case m.Kind == wire.MsgOp:
		return returnsRows(m.Op)
	case m.Kind == wire.MsgCommit, m.Kind == wire.MsgPrepare, m.Kind >= wire.FirstProtocolKind: // any of these may prepare
		return h.HasOnlyRead(&m.Tx) && len(m.Ops) == 0 // nor has it buffered writes
	default:
		return false
	}
}

func returnsRows(op txnproto.Op) bool { return op.Kind.Reads() && !op.OnlyLocks() }

func (r *readBarrier) startRound() {
	r.current, r.next = r.next, r.current
	r.confirmer.ConfirmLeader(r.lead.shard, r.lead.node.hw.ID, r.confirmed)
}

func (r *readBarrier) onConfirmed() {
	r.current = r.releaseAll(r.current)
	if len(r.next) > 0 {
		r.startRound()
	}
}

// close fails the waiting reads at the end of the leadership.
func (r *readBarrier) close() { r.current, r.next = r.releaseAll(r.current), r.releaseAll(r.next) }

// releaseAll gives each read an event of its own, for its own send delay, and returns the emptied list.
func (r *readBarrier) releaseAll(reads []heldRead) []heldRead {
	loop := r.lead.c.loop
	for _, read := range reads {
		read.m.Parts[wire.PartReplication] += loop.Now().Sub(read.since)
		loop.After(0, r.hRelease, read.m.Index())
	}
	return reads[:0]
}

func (r *readBarrier) release(index uint64) {
	n, m := r.lead.node, r.lead.c.pool.At(index)
	if r.lead.ended {
		n.onServed(m) // redirects or drops it
		return
	}
	n.admit(m)
}
