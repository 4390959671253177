package host

import (
	"time"

	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// branchState is what a branch is doing at its shard.
type branchState uint8

const (
	branchFree           branchState = iota
	branchServing                    // its operation is queued for the CPU or being served
	branchIdle                       // its last operation is answered
	branchWaitingOp                  // the controller has blocked its operation
	branchWaitingPrepare             // the controller has blocked its prepare
	branchPrepared                   // only the decision can end it
	branchDead                       // aborted by the controller; its client does not know yet
	numBranchStates
)

// branch is the part of an attempt at one shard's leader.
type branch struct {
	branchRecord
	tx     txnproto.Txn
	handle branchHandle
}

// branchRecord is the state of a branch that the controller does not see.
type branchRecord struct {
	proposed  event.Time    // when its sequencer batch was proposed
	synced    event.Time    // when that batch was durable on the leader
	msg       *wire.Message // the blocked operation
	waitSince event.Time
	clockAt   event.Time           // when the node's clock reaches the attempt's timestamp
	reason    txnproto.AbortReason // for branchDead, or if wounded

	deferred []deferredOp // of the client's later attempts; see executor.deferBehindOlder
	undo     []undoPut    // for rollback to a savepoint, newest last

	disk  time.Duration // log disk time
	pages time.Duration // data disk time

	// Atomic commit.
	coordinator  txnproto.ShardID
	coordination *coordination      // if local
	prepareTS    txnproto.Timestamp // under ClockCommit: the node's clock when it prepared
	floor        txnproto.Timestamp // under follower reads: below its commit timestamp; 0 if restored
	wrote        int32              // rows written when it was asked to prepare
	local        bool               // this shard coordinates it
	wounded      bool               // its coordinator has been asked to abort it
	restored     bool               // it was prepared under an earlier leader
	retained     bool               // see commit.Branch.Retain
	replyHeld    bool               // see commit.Branch.HoldReply
	installed    bool               // its exposed writes are in the log
	flushed      bool               // its page writes have started
	rolledBack   bool               // its program rolled it back, which does not count as an abort

	// ticks is its age in ticks of failure detection, counted from its client's latest message
	// or, once it is asked to prepare, from then.
	ticks int32

	// What every operation touches comes last, next to branch.tx, to share cache lines.
	state    branchState
	ranges   bool   // it has scanned, inserted or deleted
	older    int32  // slot + 1 of the client's next older live branch; 0: none
	accessed []span // by single-row operations
	key      uint64 // of the last message about it; seeds the keys of its own messages
	waitKey  txnproto.Key
	cpu      time.Duration // CPU time spent on it here
}

// deferredOp is an operation that waits for an older branch of its client. A client can have
// several: one of an attempt that has since been killed, and one of its retry.
type deferredOp struct {
	m     *wire.Message
	since event.Time
}

// undoPut is the workspace's row before a write under a savepoint.
type undoPut struct {
	save int // the newest savepoint at the time of the write
	had  bool
	old  txnproto.Put // if had
}

// reset empties r. Its slices keep their memory.
func (r *branchRecord) reset() {
	accessed, deferred, undo := r.accessed[:0], r.deferred[:0], r.undo[:0]
	*r = branchRecord{} // in place: a literal with these fields would be built elsewhere and copied
	r.accessed, r.deferred, r.undo = accessed, deferred, undo
}

// put writes to the workspace, with an undo record if there is a savepoint.
func (b *branch) put(p txnproto.Put) {
	if b.tx.Save > 0 {
		u := undoPut{save: b.tx.Save}
		if old := b.tx.Put(p.Key); old != nil {
			u.had, u.old = true, *old
		}
		b.undo = append(b.undo, u)
	}
	b.tx.SetPut(p)
}

// rollbackTo undoes the writes since a savepoint.
func (b *branch) rollbackTo(save int) {
	for n := len(b.undo); n > 0 && b.undo[n-1].save >= save; n-- {
		u := &b.undo[n-1]
		if u.had {
			b.tx.SetPut(u.old)
		} else {
			b.tx.DropLastPut()
		}
		b.undo = b.undo[:n-1]
	}
}

// alive reports whether the result of a lookup is a branch that has not been aborted.
func (b *branch) alive() bool { return b != nil && b.state != branchDead }

// killable reports whether the controller may still abort the branch.
func (b *branch) killable() bool {
	switch b.state {
	case branchServing, branchIdle, branchWaitingOp, branchWaitingPrepare:
		return true
	case branchFree, branchPrepared, branchDead:
		return false
	default:
		panic("nodes: unknown branch state")
	}
}

// span is the key range [lo, hi) that an operation accessed.
type span struct{ lo, hi txnproto.Key }

func spanOf(op *txnproto.Op) span {
	if op.End > op.Key { // a scan or a range lock
		return span{op.Key, op.End}
	}
	return span{op.Key, op.Key + 1}
}

// recordOp counts an operation that has run, and remembers what it accessed.
func (b *branch) recordOp(op *txnproto.Op) {
	switch op.Kind {
	case txnproto.Sequence:
		b.tx.Claims, b.tx.Place = nil, txnproto.Place(op.Value)
		return
	case txnproto.Insert, txnproto.Delete, txnproto.Scan:
		b.ranges = true
	default:
		if s, n := spanOf(op), len(b.accessed); n == 0 || b.accessed[n-1] != s {
			b.accessed = append(b.accessed, s)
		}
	}
	b.tx.Ops++
}

// mayOverlap reports whether op may access what the branch has accessed. Inserts, deletes and
// scans also affect neighbouring rows, so they always count as overlapping.
func (b *branch) mayOverlap(op *txnproto.Op) bool {
	if b.state == branchServing || b.state == branchWaitingOp {
		return true // its current operation is not recorded yet
	}
	switch op.Kind {
	case txnproto.Insert, txnproto.Delete, txnproto.Scan, txnproto.Reconnoitre:
		return true
	default:
	}
	if b.ranges {
		return true
	}
	s := spanOf(op)
	for _, t := range b.accessed {
		if s.lo < t.hi && t.lo < s.hi {
			return true
		}
	}
	return false
}

// mayOverlapAny is mayOverlap for all operations of m.
func (b *branch) mayOverlapAny(m *wire.Message) bool {
	if !m.Several {
		return b.mayOverlap(&m.Op)
	}
	for i := range m.Ops {
		if b.mayOverlap(&m.Ops[i]) {
			return true
		}
	}
	return false
}

// expires reports whether b is aborted when its client falls silent.
func (b *branch) expires() bool { return b.state != branchFree && !b.committing() }

// committing reports whether b has been asked to prepare.
func (b *branch) committing() bool {
	return b.state == branchPrepared || b.state == branchWaitingPrepare
}

// inDoubt reports whether b waits for another shard's decision.
func (b *branch) inDoubt() bool { return b.committing() && !b.local }
