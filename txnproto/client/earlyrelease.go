package client

import (
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// earlyRelease is the execution for protocols that release locks before the commit. It detects an attempt's lock
// point and announces it to the branches. Detection needs a program that predicts its remaining operations
// (txnproto.Foreteller). Any other program reaches its lock point with the commit request.
//
// The last operation that needs a lock carries the announcement to its own shard. The other
// branches get a MsgRelease when that lock has been granted.
type earlyRelease struct {
	execution
	s     *session
	held  Growth
	tags  []savepointID // for each lock in held, the latest savepoint when it was acquired
	ahead []txnproto.Op // the operations that may follow the current one

	then  resultHandler    // receives the result of the current operation
	shard txnproto.ShardID // the shard to which the current operation was last sent, or noShard

	reached     bool // the lock point is the current operation or an earlier one
	unannounced bool // the lock point is the current operation, and the other branches do not know yet
}

func newEarlyRelease(s *session, inner execution) *earlyRelease {
	e := &earlyRelease{execution: inner, s: s}
	s.hooks.prepend(e)
	return e
}

func (e *earlyRelease) reset() {
	e.held.Reset()
	e.tags, e.reached, e.unannounced = e.tags[:0], false, false
	e.execution.reset()
}

func (e *earlyRelease) run(op *txnproto.Op, then resultHandler) {
	e.then, e.shard = then, noShard
	e.detectLockPoint(op)
	e.execution.run(op, e)
}

// runBatch runs the operations separately, since any of them may be the lock point.
func (e *earlyRelease) runBatch(ops []txnproto.Op, then resultHandler) {
	e.s.serial.start(ops, &e.s.attempt, then)
}

func (e *earlyRelease) rollBackTo(target savepointID) {
	kept, _ := slices.BinarySearch(e.tags, target)
	e.held.Undo(kept)
	e.tags = e.tags[:kept]
	e.execution.rollBackTo(target)
}

// detectLockPoint determines whether op is the last operation that needs a lock.
func (e *earlyRelease) detectLockPoint(op *txnproto.Op) {
	s := e.s
	p, ok := s.request.prog.(txnproto.Foreteller)
	if !ok {
		return
	}
	e.ahead = append(p.Ahead(e.ahead[:0]), s.serial.remaining()...)
	if e.reached {
		if !e.held.Covers(op) {
			panic(fmt.Sprintf("client: %v attempts to %v key %d, which its program %T did not predeclare", s.tx.ID, op.Kind, op.Key, p))
		}
		return
	}
	if op.Try {
		return // op may fail to obtain its lock, so the check is left to the next operation
	}
	mark := e.held.Mark()
	if op.Wait != txnproto.WaitSkip { // a skipped row is not locked
		e.held.Note(op, false) // whether a read for update finds a row is not known yet
	}
	if e.held.CoversAll(e.ahead) {
		e.reached, e.unannounced = true, true
		s.attempt.setMustFinish()
	}
	e.held.Undo(mark)
}

// beforeSend sets LockPoint in the message of an operation at or past the lock point. If the lock point is a scan,
// only the message to the scan's last shard is marked.
func (e *earlyRelease) beforeSend(m *wire.Message) {
	if m.Kind != wire.MsgOp {
		return
	}
	if e.shard = m.Shard; !e.reached {
		return
	}
	if m.Op.Kind == txnproto.Scan && e.unannounced && nextShard(e.s.c.cluster, &m.Op, m.Shard) != noShard {
		return
	}
	e.announceIn(m)
}

func (e *earlyRelease) afterReceive(*wire.Message) {}

// announceIn sets m.LockPoint, and adds to m.Ahead the remaining operations on m.Shard. The shard must keep the
// locks that those operations need.
func (e *earlyRelease) announceIn(m *wire.Message) {
	m.LockPoint = true
	for i := range e.ahead {
		if e.s.c.cluster.ShardOf(e.ahead[i].Key) == m.Shard {
			m.Ahead = append(m.Ahead, e.ahead[i])
		}
	}
}

// onResult records the lock that the operation has obtained, and announces a newly reached lock point to the other
// branches. It does neither for an operation that ran on a cached row (see predeclared), because the cached writes
// have not been sent yet and still need their locks.
func (e *earlyRelease) onResult(r *txnproto.Result) {
	op := &e.s.attempt.op
	cached := e.shard == noShard && op.Kind != txnproto.Scan
	if r.Refused == txnproto.NoReason && !cached {
		e.noteLock(op, &r.Row)
		if e.unannounced {
			e.announceToOthers()
		}
	}
	e.then.onResult(r)
}

func (e *earlyRelease) noteLock(op *txnproto.Op, row *txnproto.Row) {
	if !row.Skipped {
		e.held.Note(op, row.Exists)
	}
	if len(e.tags) < e.held.Mark() {
		e.tags = append(e.tags, e.s.savepoints.latest)
	}
}

// announceToOthers sends MsgRelease to every branch except the branch of the current operation.
func (e *earlyRelease) announceToOthers() {
	s := e.s
	e.unannounced = false
	for i := range s.branches.list {
		if b := &s.branches.list[i]; b.Shard != e.shard {
			m := s.branches.newMessage(wire.MsgRelease, b)
			e.announceIn(m)
			s.router.send(m)
		}
	}
}
