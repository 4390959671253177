package host

import (
	"slices"

	"interleave/nodes/runevent"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// tracer reports the waits and doubts of a host's branches. Call its methods only if Host.traced.
type tracer struct {
	h                *Host
	waiting, inDoubt []txnproto.TxnID // what has been reported and has not ended
	// blocked is what the controller has said about the wait that it is about to impose.
	blocked runevent.WaitBegan
	// received is the message that the commit protocol is handling, or nil.
	received *wire.Message
}

func (h *Host) traced() bool { return h.c.cfg.Events.On() }

func (t *tracer) add(f runevent.Fact) { t.h.c.cfg.Events.Add(f) }

func (t *tracer) replica() runevent.Replica {
	return runevent.Replica{Shard: t.h.shard, Node: t.h.node.ID}
}

// onBlocked is called when the controller names those that txn waits for. It may still abort txn instead.
func (t *tracer) onBlocked(txn txnproto.TxnID, key txnproto.Key, on []txnproto.TxnID) {
	w := runevent.WaitBegan{Replica: t.replica(), Txn: txn, Key: key, For: slices.Clone(on)}
	if slices.Contains(t.waiting, txn) {
		t.add(w)
	} else {
		t.blocked = w
	}
}

// onWait is called when b starts to wait for the controller.
func (t *tracer) onWait(b *branch) {
	if !t.h.c.cfg.Events.Detailed() {
		return
	}
	if t.blocked.Txn != b.tx.ID {
		t.blocked = runevent.WaitBegan{Replica: t.replica(), Txn: b.tx.ID}
	}
	t.add(t.blocked)
	t.waiting, t.blocked = append(t.waiting, b.tx.ID), runevent.WaitBegan{}
}

// endWait reports the end of txn's wait, if it waits.
func (t *tracer) endWait(txn txnproto.TxnID, granted bool) {
	if remove(&t.waiting, txn) {
		t.add(runevent.WaitEnded{Replica: t.replica(), Txn: txn, Granted: granted})
	}
}

// onSend is called with each message from a participant's branch to its coordinator.
func (t *tracer) onSend(b *branch, m *commit.Message) {
	released := m.ReadOnly && t.h.c.cfg.Protocol.DropReadOnly
	if m.Kind == commit.Vote && m.Outcome == txnproto.Committed && !released {
		t.beginDoubt(b)
	}
}

// beginDoubt reports that b waits for another shard's decision, unless that is known or not so.
func (t *tracer) beginDoubt(b *branch) {
	if b.local || b.coordinator < 0 || slices.Contains(t.inDoubt, b.tx.ID) || !t.h.c.cfg.Events.Follows(b.tx.Request) {
		return
	}
	d := runevent.DoubtBegan{Replica: t.replica(), Txn: b.tx.ID, Coordinator: b.coordinator, Restored: b.restored}
	for i := range b.tx.Puts {
		d.Writes = append(d.Writes, b.tx.Puts[i].Key)
	}
	for _, k := range b.accessed {
		if b.tx.Put(k) == nil && !slices.Contains(d.Reads, k) {
			d.Reads = append(d.Reads, k)
		}
	}
	t.inDoubt = append(t.inDoubt, b.tx.ID)
	t.add(d)
}

// onOverdue is called when the commit protocol is told that the decision on b is overdue.
func (t *tracer) onOverdue(b *branch) {
	if slices.Contains(t.inDoubt, b.tx.ID) {
		t.add(runevent.DecisionOverdue{Replica: t.replica(), Txn: b.tx.ID})
	}
}

// receive passes m to the commit protocol, so that endDoubt knows the sender of a decision.
func (t *tracer) receive(m *wire.Message) {
	t.received = m
	t.h.role.Receive(t.h.env.unpack(m))
	if m.Kind == wire.MsgDecide && m.Outcome != txnproto.Undecided { // the branch may remain, as for a commit wait
		t.endDoubt(m.Tx.ID, m.From, m.Outcome)
	}
	t.received = nil
}

// onEnd is called when b ends.
func (t *tracer) onEnd(b *branch, o txnproto.Outcome) {
	t.endWait(b.tx.ID, false)
	t.endDoubt(b.tx.ID, b.coordinator, o)
}

// endDoubt reports the outcome of txn, if it is in doubt.
func (t *tracer) endDoubt(txn txnproto.TxnID, coordinator txnproto.ShardID, o txnproto.Outcome) {
	if !remove(&t.inDoubt, txn) {
		return
	}
	d := runevent.DoubtEnded{Replica: t.replica(), Txn: txn, Outcome: o, By: runevent.Replica{Shard: coordinator, Node: runevent.NoNode}}
	if m := t.received; m != nil && m.Tx.ID == txn && m.From == coordinator && coordinator >= 0 {
		d.By.Node, d.SentAgo, d.Presumed = m.Peer, t.h.Now().Sub(m.Departed), m.Presumed
	}
	if d.Presumed && o == txnproto.Committed {
		d.Outcome, d.Presumed, d.Released = txnproto.Undecided, false, true
	}
	t.add(d)
}

// onStop is called when the leadership ends.
func (t *tracer) onStop() {
	for len(t.waiting) > 0 {
		t.endWait(t.waiting[0], false)
	}
	for _, txn := range t.inDoubt {
		t.add(runevent.DoubtEnded{Replica: t.replica(), Txn: txn})
	}
	t.inDoubt = nil
}

// remove deletes txn from a list, and reports whether it was there.
func remove(list *[]txnproto.TxnID, txn txnproto.TxnID) bool {
	i := slices.Index(*list, txn)
	if i >= 0 {
		*list = slices.Delete(*list, i, i+1)
	}
	return i >= 0
}
