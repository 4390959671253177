package locking

import (
	"slices"

	"interleave/sim/event"
	"interleave/txnproto"
)

// waits is the part of recordLocks that resumes waiters and resolves deadlocks.
//
// As in InnoDB, the waits-for graph has one edge per waiter, to the first transaction that blocks it.
// A cycle through another blocker is found when that one becomes the first.
type waits struct {
	current *recordTxn // whose Access is being answered
	answer  txnproto.Answer

	woken    []*recordTxn
	suspects []*recordTxn // waiters with a new blocker
	epoch    uint64       // of the latest wait
	listings uint64       // calls of appendBlockers
	link     detectorLink

	// Scratch space.
	released   []txnproto.Key
	candidates []*recordLock
	cycle      []*recordTxn
	message    txnproto.PeerMessage
}

// waiter is the state of a branch's wait.
type waiter struct {
	request    *recordLock // nil: it does not wait
	blocker    *recordTxn
	epoch      uint64
	timeout    event.Timer
	told       []txnproto.TxnID // the blockers that the detector of several shards knows
	dependents int              // see countDependents
	listed     uint64           // the latest of waits.listings that has it
}

// A timer's argument is purgeTimer, or the epoch of a wait above the slot.
const (
	epochShift = 32
	purgeTimer = 1<<epochShift - 1
)

func (c *recordLocks) beginWait(t *recordTxn) {
	c.epoch++
	t.epoch = c.epoch
	queued := 0
	for _, l := range c.queue(t.request.key) {
		if l.waiting {
			queued++
		}
	}
	s := c.host.Stats()
	s.QueueCount++
	s.QueueSum += uint64(queued)
	s.QueueMax = max(s.QueueMax, queued)
	c.message.Txns = c.appendBlockers(c.message.Txns[:0], t)
	c.host.Blocked(t.tx, t.request.key, c.message.Txns)
	limit := c.LockTimeout
	if d := t.op.Timeout; d > 0 && (limit == 0 || d < limit) {
		limit = d
	}
	if limit > 0 {
		t.timeout = c.host.After(limit, t.epoch<<epochShift|uint64(t.tx.Slot))
	}
	c.suspects = append(c.suspects, t)
}

// appendBlockers appends the transactions whose locks, or earlier requests, conflict with t's request.
func (c *recordLocks) appendBlockers(all []txnproto.TxnID, t *recordTxn) []txnproto.TxnID {
	q, r := c.queue(t.request.key), t.request
	c.listings++
	for _, l := range q {
		if l.txn.listed != c.listings && l.blocks(r) && (!l.waiting || l.order < r.order && !c.bypasses(q, r, l)) {
			all, l.txn.listed = append(all, l.txn.id), c.listings
		}
	}
	return all
}

func (c *recordLocks) endWait(t *recordTxn) {
	c.host.Cancel(t.timeout)
	t.request, t.blocker, t.timeout = nil, nil, event.Timer{}
	if len(t.told) > 0 {
		t.told = t.told[:0]
		c.link.sendWaitEnd(t.id, t.epoch)
	}
}

// wake ends t's wait; settle then resumes its operation.
func (c *recordLocks) wake(t *recordTxn) {
	c.endWait(t)
	c.woken = append(c.woken, t)
}

// cancelWait withdraws t's request, if it has one.
func (c *recordLocks) cancelWait(t *recordTxn) {
	r := t.request
	if r == nil {
		return
	}
	k := r.key
	t.structs = slices.DeleteFunc(t.structs, func(s lockStruct) bool { return s.order == r.order })
	c.endWait(t)
	c.drop(r)
	c.grantWaiters(k, t)
}

// settle resumes the woken operations and checks the new edges of the waits-for graph.
func (c *recordLocks) settle() {
	for woken, checked := 0, 0; ; {
		switch {
		case woken < len(c.woken):
			woken++
			c.resume(c.woken[woken-1])
		case checked < len(c.suspects):
			checked++
			c.checkDeadlock(c.suspects[checked-1])
		default:
			c.woken, c.suspects = c.woken[:0], c.suspects[:0]
			return
		}
	}
}

// weight estimates the cost of rolling t back.
func (t *recordTxn) weight() int { return t.changes + len(t.structs) + len(t.tables) }

// checkDeadlock aborts the lightest transaction of a cycle through t. Among equals, MariaDB prefers
// t and then the first on the cycle, and MySQL the one that began to wait last.
func (c *recordLocks) checkDeadlock(t *recordTxn) {
	if t.request == nil {
		return
	}
	c.cycle = append(c.cycle[:0], t)
	u := t.blocker
	for ; u != t && u.request != nil && len(c.cycle) <= len(c.txns); u = u.blocker {
		c.work.Steps++
		c.cycle = append(c.cycle, u)
	}
	if u != t {
		c.publish(t)
		return
	}
	victim := t
	for _, u := range c.cycle[1:] {
		if u.weight() < victim.weight() || c.MySQL && u.weight() == victim.weight() && u.epoch > victim.epoch {
			victim = u
		}
	}
	countCycle(c.host.Stats(), len(c.cycle))
	c.abort(victim, txnproto.Abort(txnproto.Deadlock))
	c.suspects = append(c.suspects, t)
}

func (c *recordLocks) abort(t *recordTxn, v txnproto.Answer) {
	c.cancelWait(t)
	c.resolve(t, v)
}

// countDependents counts for each waiter the transactions that wait for it, directly or not.
func (c *recordLocks) countDependents() {
	for _, t := range c.txns {
		if t != nil {
			t.dependents = 0
		}
	}
	for _, t := range c.txns {
		for u, n := t, 0; u != nil && u.request != nil && n < len(c.txns); u, n = u.blocker, n+1 {
			u.dependents++
		}
	}
}

// publish tells the detector of several shards whom t waits for, unless it knows the blocker.
func (c *recordLocks) publish(t *recordTxn) {
	if c.host.Shards() == 1 || slices.Contains(t.told, t.blocker.id) {
		return
	}
	t.told = c.appendBlockers(t.told[:0], t)
	who := candidate{txn: t.id, first: t.tx.FirstTS, locks: t.weight(), ops: t.tx.Ops, hits: t.tx.Hits}
	c.link.sendWait(who, t.epoch, t.tx.Slot, t.told, t.request.key, 0)
}

// kill aborts the detector's victim if it is still in the wait that it was chosen for.
func (c *recordLocks) kill(m *txnproto.PeerMessage) {
	if slot := m.Args[argSlot]; slot < uint64(len(c.txns)) {
		if t := c.txns[slot]; t != nil && t.id == m.Txn && t.request != nil && t.epoch == m.Args[argEpoch] {
			c.abort(t, txnproto.Abort(txnproto.Deadlock))
			return
		}
	}
	c.host.Stats().FalseDeadlocks++
}

// Timer purges, or ends a wait that has lasted too long.
func (c *recordLocks) Timer(arg uint64) {
	if arg == purgeTimer {
		c.purge()
		c.settle()
		return
	}
	t := c.txns[uint32(arg)]
	if t.request == nil || uint32(t.epoch) != uint32(arg>>epochShift) {
		return
	}
	v := txnproto.Refuse(txnproto.LockTimeout)
	if c.RollsBack {
		v = txnproto.Abort(txnproto.LockTimeout)
	}
	c.abort(t, v)
	c.settle()
}

// Receive takes a message of another shard's controller.
func (c *recordLocks) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	c.link.receive(from, m)
	c.settle()
}

// PeerReset starts afresh with a shard whose controller was lost with its leader.
func (c *recordLocks) PeerReset(s txnproto.ShardID) {
	if c.link.detector != nil {
		c.link.detector.lose(s)
	}
	for _, t := range c.txns {
		if s == 0 && t != nil && t.request != nil {
			t.told = t.told[:0]
			c.suspects = append(c.suspects, t)
		}
	}
	c.settle()
}
