package client

import (
	"fmt"

	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// lockPoint detects an attempt's lock point and announces it to the branches, for protocols
// that release locks early.
type lockPoint struct {
	s           *session
	held        Growth
	ahead       []txnproto.Op // operations that may follow the current one
	reached     bool          // with the current operation or earlier
	unannounced bool          // reached, but the other branches do not know yet
}

func (l *lockPoint) reset() {
	l.held.Reset()
	l.reached, l.unannounced = false, false
}

// undoTo forgets the locks acquired since mark.
func (l *lockPoint) undoTo(mark int) { l.held.Undo(mark) }

// beforeOp determines whether op is the last operation that needs a lock.
func (l *lockPoint) beforeOp(op *txnproto.Op) {
	s := l.s
	p, ok := s.request.prog.(txnproto.Foreteller)
	if !ok {
		return
	}
	l.ahead = p.Ahead(l.ahead[:0])
	for _, i := range s.batch.unsent {
		l.ahead = append(l.ahead, s.batch.ops[i])
	}
	if l.reached {
		if !l.held.Covers(op) {
			panic(fmt.Sprintf("client: %v attempts to %v key %d, which its program %T did not predeclare", s.tx.ID, op.Kind, op.Key, p))
		}
		return
	}
	if op.Try {
		return // it may not obtain its lock; the next operation decides
	}
	mark := l.held.Mark()
	if op.Wait != txnproto.WaitSkip { // a skipped row is not locked
		l.held.Note(op, false) // whether a read for update finds a row is not known yet
	}
	l.reached = l.held.CoversAll(l.ahead)
	l.held.Undo(mark)
	l.unannounced = l.reached
}

// annotate marks the current operation's message as at or past the lock point. A scan reaches
// it at its last shard. REQUIRES: reached.
func (l *lockPoint) annotate(m *wire.Message) {
	if op := &l.s.attempt.op; op.Kind == txnproto.Scan && l.unannounced && nextShard(l.s.c.cluster, op, m.Shard) >= 0 {
		return
	}
	l.announceIn(m)
}

// announceIn marks m and adds the operations that may still come at its shard.
func (l *lockPoint) announceIn(m *wire.Message) {
	m.LockPoint = true
	for i := range l.ahead {
		if l.s.c.cluster.ShardOf(l.ahead[i].Key) == m.Shard {
			m.Ahead = append(m.Ahead, l.ahead[i])
		}
	}
}

// afterOp records the lock that op has obtained. At the lock point, it tells the other branches.
func (l *lockPoint) afterOp(op *txnproto.Op, row *txnproto.Row) {
	if !row.Skipped {
		l.held.Note(op, row.Exists)
	}
	if !l.unannounced {
		return
	}
	l.unannounced = false
	s := l.s
	for i := range s.branches.list {
		if b := &s.branches.list[i]; b.Shard != s.attempt.shard {
			m := s.branches.newMessage(wire.MsgRelease, b)
			l.announceIn(m)
			s.router.send(m)
		}
	}
}
