package client

import (
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// earlyRelease implements the execution interface for protocols that release locks before the commit. It detects an
// attempt's lock point and announces it to the branches. Detection needs a program that predicts its remaining
// operations (txnproto.Foreteller). Any other program reaches its lock point with the commit request.
//
// The last operation that needs a lock carries the announcement to its own shard. The other branches get a
// MsgRelease when that lock has been granted.
type earlyRelease struct {
	execution
	s     *session
	held  Growth
	tags  []savepointID // tags[i] is the savepoint that was latest when lock i of e.held was acquired
	ahead []txnproto.Op // the operations that may follow the current one

	then  resultHandler    // receives the result of the current operation
	shard txnproto.ShardID // the shard to which the current operation was last sent, or noShard

	// reached is true if the attempt reaches its lock point with the current operation, or has reached it earlier.
	reached bool
	// unannounced is true if the attempt reaches its lock point with the current operation, and MsgRelease has not
	// yet been sent to the other branches.
	unannounced bool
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

// runBatch runs the operations one at a time, because the attempt may reach its lock point with any of them.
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
		return // op may fail to obtain its lock, so look for the lock point again at the next operation
	}
	mark := e.held.Mark()
	// With WaitSkip (SKIP LOCKED), op may skip the row without locking it, so its lock does not count as held.
	if op.Wait != txnproto.WaitSkip {
		// Assume that the row is absent, because the result is not known yet. A read for update then counts only as
		// a shared lock; see Growth.Note.
		e.held.Note(op, false)
	}
	if e.held.CoversAll(e.ahead) {
		e.reached, e.unannounced = true, true
		s.attempt.setMustFinish()
	}
	e.held.Undo(mark)
}

// beforeSend sets m.LockPoint if the attempt reaches its lock point with m's operation, or has reached it earlier.
// If the attempt reaches its lock point with a scan, only the message to the scan's last shard is marked.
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

// onResult records the lock that the operation has obtained. If the attempt has just reached its lock point,
// onResult also announces this to the other branches.
//
// Both steps are skipped if the operation ran on a row cached at the client (see the predeclared type). Writes to
// cached rows have not been sent to the shards yet, so their locks must not be released.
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
