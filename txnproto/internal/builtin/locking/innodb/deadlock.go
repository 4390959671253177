package innodb

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/deadlock"
)

// deadlockDetector finds cycles and chooses victims. As in InnoDB, the waits-for graph has one edge per
// waiter, to the first transaction that blocks it. A cycle through another blocker is found when that
// one becomes the first.
type deadlockDetector struct {
	shard
	locks *lockManager

	// Scratch space.
	cycle    []*txnState
	expanded []pendingCheck
}

// run performs the pending check i. That of a handover is replaced by one for each waiter, but only if the heir is
// waiting again. Otherwise the heir is on no cycle, and the central detector already knows it as their blocker.
func (d *deadlockDetector) run(i int) {
	switch c := d.locks.unchecked[i]; {
	case c.queue == nil:
		d.check(c.txn)
	case c.txn.request != nil:
		d.expanded = d.expanded[:0]
		for _, l := range c.queue.locks {
			if l.waiting && l.txn.epoch <= c.epoch {
				d.expanded = append(d.expanded, pendingCheck{txn: l.txn})
			}
		}
		d.locks.unchecked = slices.Insert(d.locks.unchecked, i+1, d.expanded...)
	}
}

// check looks for a cycle through t, and aborts the transaction on it that is cheapest to roll back. On
// a tie, MariaDB chooses t or else the first on the cycle, and MySQL the one that began to wait last.
func (d *deadlockDetector) check(t *txnState) {
	if t.request == nil {
		return
	}
	d.cycle = append(d.cycle[:0], t)
	u := t.waitsFor()
	for ; u != t && u.request != nil && len(d.cycle) <= len(d.locks.txns); u = u.waitsFor() {
		d.locks.work.Steps++
		d.cycle = append(d.cycle, u)
	}
	if u != t {
		d.report(t)
		return
	}
	victim := t
	for _, u := range d.cycle[1:] {
		if u.weight() < victim.weight() || d.config.MySQL && u.weight() == victim.weight() && u.epoch > victim.epoch {
			victim = u
		}
	}
	deadlock.CountCycle(d.host.Stats(), len(d.cycle))
	d.locks.abort(victim, txnproto.Abort(txnproto.Deadlock))
	d.locks.unchecked = append(d.locks.unchecked, pendingCheck{txn: t})
}

// report sends all of t's blockers to the central deadlock detector, unless its first was among those
// sent last time.
func (d *deadlockDetector) report(t *txnState) {
	if d.host.Shards() == 1 || t.blockerReported() {
		return
	}
	t.reported = d.table.appendBlockers(t.reported[:0], t)
	who := deadlock.Candidate{Txn: t.id, FirstTS: t.tx.FirstTS, Locks: t.weight(), Ops: t.tx.Ops, Hits: t.tx.Hits}
	d.locks.link.SendWait(deadlock.Wait{Waiter: who, Slot: t.tx.Slot, Epoch: t.epoch, Blockers: t.reported, Key: t.request.key})
}

// abortVictim aborts the central detector's victim, if it is still in the same wait.
func (d *deadlockDetector) abortVictim(m *txnproto.PeerMessage) {
	if slot, epoch := deadlock.VictimOf(m); slot < len(d.locks.txns) {
		if t := d.locks.txns[slot]; t != nil && t.id == m.Txn && t.request != nil && t.epoch == epoch {
			d.locks.abort(t, txnproto.Abort(txnproto.Deadlock))
			return
		}
	}
	d.host.Stats().FalseDeadlocks++
}
