package host

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// branchState is what a branch is doing at its shard.
type branchState uint8

const (
	branchFree           branchState = iota
	branchServing                    // its operation is queued for the CPU or being served
	branchIdle                       // it is between operations, or the controller is being asked about one
	branchWaitingOp                  // the controller has blocked its operation
	branchWaitingPrepare             // the controller has blocked its prepare
	branchPrepared                   // only the commit protocol's decision can end it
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
	msg       *wire.Message // the blocked operation; in branchWaitingOp, never nil
	waitSince event.Time    // when its current wait began
	extra     *branchExtra  // nil until a branch in this slot needs it; see extras

	disk  time.Duration // log disk time
	pages time.Duration // data disk time

	// Atomic commit.
	coordinator  txnproto.ShardID
	coordination *coordination      // if local
	prepareTS    txnproto.Timestamp // under ClockCommit: the node's clock when it prepared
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

	// The fields that every operation uses come last, next to branch.tx, to share cache lines.
	state    branchState
	reason   txnproto.AbortReason // for branchDead, or if wounded
	ranges   bool                 // it has scanned, inserted or deleted
	older    int32                // slot + 1 of the client's next older live branch; 0: none
	accessed []txnproto.Key       // by single-row operations
	seed     uint64               // the Key of the latest message about it, from which those of its own messages derive
	found    txnproto.Key         // the row that its SQL has last searched for, plus one; see deadRowCost
	waitKey  txnproto.Key         // the row for which it waits, or waited last
	cpu      time.Duration        // CPU time spent on it here
}

// branchExtra is the state that most branches never need.
type branchExtra struct {
	proposed event.Time         // when its sequencer batch was proposed
	synced   event.Time         // when that batch was durable on the leader
	clockAt  event.Time         // when the node's clock reaches the attempt's timestamp
	floor    txnproto.Timestamp // under follower reads: below its commit timestamp; 0 if restored

	blockers  []txnproto.TxnID // of the controller's latest call of Host.Blocked
	blockedAt event.Time       // when it made that call

	deferred     []deferredOp // of the client's later attempts; see branchTable.deferBehindOlder
	undo         []undoPut    // for rollback to a savepoint, newest last
	lockedRanges []span
}

// extras returns r.extra, and allocates it if necessary.
func (r *branchRecord) extras() *branchExtra {
	if r.extra == nil {
		r.extra = new(branchExtra)
	}
	return r.extra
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
	accessed, x := r.accessed[:0], r.extra
	*r = branchRecord{} // in place: a literal with these fields would be built elsewhere and copied
	r.accessed, r.extra = accessed, x
	if x != nil {
		*x = branchExtra{blockers: x.blockers[:0], deferred: x.deferred[:0], undo: x.undo[:0], lockedRanges: x.lockedRanges[:0]}
	}
}

// deferOp makes operation m wait until b has ended.
func (b *branch) deferOp(m *wire.Message, now event.Time) {
	x := b.extras()
	x.deferred = append(x.deferred, deferredOp{m, now})
}

// takeDeferred removes and returns the operations that wait for b.
func (b *branch) takeDeferred() []deferredOp {
	if b.extra == nil {
		return nil
	}
	ops := b.extra.deferred
	b.extra.deferred = ops[:0]
	return ops
}

// put writes to the workspace, with an undo record if there is a savepoint.
func (b *branch) put(p txnproto.Put) {
	if b.tx.Save > 0 {
		u := undoPut{save: b.tx.Save}
		if old := b.tx.Put(p.Key); old != nil {
			u.had, u.old = true, *old
		}
		x := b.extras()
		x.undo = append(x.undo, u)
	}
	b.tx.SetPut(p)
}

// rollbackTo undoes the writes since a savepoint.
func (b *branch) rollbackTo(save int) {
	x := b.extras()
	for n := len(x.undo); n > 0 && x.undo[n-1].save >= save; n-- {
		u := &x.undo[n-1]
		if u.had {
			b.tx.SetPut(u.old)
		} else {
			b.tx.DropLastPut()
		}
		x.undo = x.undo[:n-1]
	}
}

// alive reports whether the result of a lookup is a branch that has not been aborted.
func (b *branch) alive() bool { return b != nil && b.state != branchDead }

// awaitsAccess reports whether the result of a lookup is a branch whose operation m has yet to go to the controller.
func (b *branch) awaitsAccess(m *wire.Message) bool {
	return b != nil && b.state == branchServing && !b.restored && !m.Granted
}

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

func (s span) contains(k txnproto.Key) bool { return s.lo <= k && k < s.hi }
func (s span) overlaps(t span) bool         { return s.lo < t.hi && t.lo < s.hi }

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
		if op.End > op.Key {
			x := b.extras()
			x.lockedRanges = append(x.lockedRanges, spanOf(op))
		} else if n := len(b.accessed); n == 0 || b.accessed[n-1] != op.Key {
			b.accessed = append(b.accessed, op.Key)
		}
	}
	b.tx.Ops++
}

// expires reports whether b is aborted when its client falls silent.
func (b *branch) expires() bool { return b.state != branchFree && !b.committing() }

// committing reports whether b has been asked to prepare.
func (b *branch) committing() bool {
	return b.state == branchPrepared || b.state == branchWaitingPrepare
}

// inDoubt reports whether b waits for another shard's decision.
func (b *branch) inDoubt() bool { return b.committing() && !b.local }
