package shard

import (
	"slices"

	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
)

// branchState is ordered: the controller can abort a branch before prepared, and has finished it from killed on.
type branchState uint8

const (
	idle       branchState = iota // between two messages of its client
	running                       // it has operations that the controller has not seen yet
	blocked                       // Access has answered Waiting
	validating                    // Prepare has answered Waiting
	prepared
	killed // it remains only to tell its client or its coordinator why
	ended
)

// branch is the part of an attempt at this shard.
type branch struct {
	tx     txnproto.Txn
	state  branchState
	reason txnproto.AbortReason // why it was killed or wounded
	// These record a granted Prepare and the reason of a kill as soon as the controller requests them, while the
	// effects are still queued.
	voted     bool
	killedFor txnproto.AbortReason

	// request is the message in progress, whose Ops begin with the current operation. rows has its results so far.
	request *transport.Message
	rows    []txnproto.Row

	keys     []txnproto.Key // the rows that it has accessed
	ranges   bool           // it has also accessed a range or a gap
	deferred []func()       // operations of its client's next attempt; see Leader.deferBehindOlder

	coordinator txnproto.ShardID
	wrote       int // len(tx.Puts) before Prepare, so that the checker notices a controller that drops writes
}

// branchTable finds branches by their slot and by their client.
type branchTable struct {
	slots    []*branch
	free     []int
	byClient [][]*branch
}

func (t *branchTable) open(tx *txnproto.Info) *branch {
	if len(t.free) == 0 {
		t.free = append(t.free, len(t.slots))
		t.slots = append(t.slots, nil)
	}
	last := len(t.free) - 1
	b := &branch{tx: txnproto.Txn{Info: *tx, Slot: t.free[last]}}
	t.free = t.free[:last]
	t.slots[b.tx.Slot] = b
	t.byClient[tx.Client] = append(t.byClient[tx.Client], b)
	return b
}

// of returns the branch of an attempt, or nil.
func (t *branchTable) of(tx *txnproto.Info) *branch {
	for _, b := range t.byClient[tx.Client] {
		if b.tx.ID == tx.ID {
			return b
		}
	}
	return nil
}

func (t *branchTable) remove(b *branch) {
	own := &t.byClient[b.tx.Client]
	*own = slices.DeleteFunc(*own, func(other *branch) bool { return other == b })
	t.free = append(t.free, b.tx.Slot)
	b.state, b.tx.ID = ended, 0
}

// end finishes and removes b, which is nil if it has already ended.
func (l *Leader) end(b *branch, outcome txnproto.Outcome) {
	if b == nil {
		return
	}
	if b.state != killed {
		l.finish(b, outcome)
	}
	l.branches.remove(b)
}

// finish makes the controller release what b holds.
func (l *Leader) finish(b *branch, outcome txnproto.Outcome) {
	if outcome == txnproto.Aborted && l.exposer != nil && l.exposer.Seen(&b.tx) {
		l.report(transport.TakenBack, b.tx.ID, slices.Clone(b.tx.Puts))
	}
	l.controller.Finish(&b.tx, outcome)
	l.resumed = append(l.resumed, b.deferred...)
}

// kill aborts b at the controller's request, unless it has prepared since.
func (l *Leader) kill(b *branch, reason txnproto.AbortReason) {
	switch b.state {
	case running, blocked:
		l.onAccess(b, txnproto.Abort(reason))
	case validating:
		l.onValidated(b, txnproto.Abort(reason))
	case idle:
		l.finish(b, txnproto.Aborted)
		b.state, b.reason = killed, reason
		l.send(transport.Clients, &transport.Message{Kind: transport.Killed, Tx: b.tx.Info, Reason: reason})
	case prepared, killed, ended:
	}
}

// deferBehindOlder reports whether m may conflict with an earlier attempt of its own client, and then calls resume when
// that has finished. The client knows that attempt's outcome, but m has overtaken the coordinator's decision. Without
// the wait, the client could miss its own writes, or abort because of its own locks.
func (l *Leader) deferBehindOlder(m *transport.Message, opsDone int, resume func()) bool {
	escalation := 0
	if coarse := l.db.Protocol.Coarse; coarse != nil {
		escalation = coarse(l.db.Params)
	}
	for _, older := range l.branches.byClient[m.Tx.Client] {
		if older.tx.ID >= m.Tx.ID || older.state == killed {
			continue
		}
		overlaps := func(op txnproto.Op) bool { return affectsRange(&op) || slices.Contains(older.keys, op.Key) }
		mayEscalate := escalation > 0 && max(older.tx.Ops, opsDone+len(m.Ops)) >= escalation
		if older.ranges || mayEscalate || slices.ContainsFunc(m.Ops, overlaps) {
			older.deferred = append(older.deferred, resume)
			return true
		}
	}
	return false
}

func affectsRange(op *txnproto.Op) bool {
	return op.End != 0 || op.Kind == txnproto.Insert || op.Kind == txnproto.Delete
}
