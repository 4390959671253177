package bamboo

import (
	"slices"

	"interleave/txnproto"
)

// waitForLock blocks op, whose lock is among the waiters of e.
func (c *controller) waitForLock(t *txn, op *txnproto.Op, e *entry) txnproto.Answer {
	at := slices.IndexFunc(e.waiters, func(l *lock) bool { return l.txn == t })
	c.ids = c.ids[:0]
	for _, held := range e.holders {
		if c.blocks(held, e.waiters[at]) {
			c.addBlocker(held.txn)
		}
	}
	for _, ahead := range e.waiters[:at] {
		c.addBlocker(ahead.txn)
	}
	c.stats.QueueCount++
	c.stats.QueueSum += uint64(len(e.waiters))
	c.stats.QueueMax = max(c.stats.QueueMax, len(e.waiters))
	t.waiting, t.op = true, op
	c.host.Blocked(t.Txn, e.key, c.ids)
	return txnproto.Waiting
}

// waitForSemaphore blocks the Prepare of t. It reports the predecessors on the first row that has any.
func (c *controller) waitForSemaphore(t *txn) txnproto.Answer {
	l := t.locks[slices.IndexFunc(t.locks, func(l *lock) bool { return l.dependent })]
	c.ids = c.ids[:0]
	for _, earlier := range l.predecessors() {
		if l.conflicts(earlier) {
			c.addBlocker(earlier.txn)
		}
	}
	t.waiting, t.op = true, nil
	c.host.Blocked(t.Txn, l.entry.key, c.ids)
	return txnproto.Waiting
}

func (c *controller) addBlocker(t *txn) {
	if !slices.Contains(c.ids, t.ID) {
		c.ids = append(c.ids, t.ID)
	}
}

// wake schedules t for resume, if it is waiting.
func (c *controller) wake(t *txn) {
	if t.waiting {
		t.waiting = false
		c.ready = append(c.ready, t)
	}
}

// resume continues the transactions that were woken. It runs after the change that woke them is
// complete, because a scan goes on to lock other entries.
func (c *controller) resume() {
	for i := 0; i < len(c.ready); i++ {
		var v txnproto.Answer
		switch t := c.ready[i]; {
		case t.aborting:
			continue
		case t.op != nil:
			v = c.lockFor(t, t.op)
		default:
			v = c.commitPoint(t)
		}
		if !v.IsWaiting() {
			c.host.Resolve(c.ready[i].Txn, v)
		}
	}
	c.ready = c.ready[:0]
}

// HoldsLocks implements txnproto.LockReporter.
func (c *controller) HoldsLocks() bool { return c.table.entries.Len()+len(c.table.ranges) > 0 }
