package innodb

import (
	"cmp"
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/indexop"
	"interleave/txnproto/internal/builtin/locking/deadlock"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// lockManager acquires and releases record locks, and blocks and wakes transactions.
type lockManager struct {
	shard
	work *txnproto.Work
	link *deadlock.Link
	txns []*txnState // by slot; nil if never used

	current *txnState // the transaction whose Access is running; its answer is returned, not sent by Host.Resolve
	answer  txnproto.Answer
	epoch   uint64 // the sequence number of the latest lock wait
	waiting int    // the number of transactions with a request

	// Pending work, which is done before the controller returns.
	woken     []*txnState    // former waiters, whose operations must be resumed
	unchecked []pendingCheck // waiters with a new blocker, to be checked for a deadlock

	// Scratch space.
	released   []txnproto.Key
	candidates []*recordLock
	blockerIDs []txnproto.TxnID
}

// pendingCheck stands for one waiter or, after a handover, for all that then remained in a queue.
type pendingCheck struct {
	txn   *txnState  // the waiter, or the heir of the handover
	queue *lockQueue // nil without a handover
	epoch uint64     // lockManager.epoch at the handover
}

// progress is the result of a lock request, or of a whole operation.
type progress uint8

const (
	finished         progress = iota
	blocked                   // the request is waiting
	skipped                   // SKIP LOCKED or a semi-consistent read has passed over the record
	notAvailable              // NOWAIT has met a conflict
	snapshotConflict          // the row has changed since the snapshot; see Config.Changed
)

// A timer's argument is purgeTimer or, for a lock wait timeout, epoch<<epochShift | slot.
const (
	epochShift = 32
	purgeTimer = 1<<epochShift - 1
)

// lock requests a lock for t's operation.
func (m *lockManager) lock(t *txnState, k txnproto.Key, mode lockmgr.Mode, e extent) progress {
	if m.table.convertImplicit(t, k) && e == recordOnly {
		return finished
	}
	q := m.table.queue(k)
	if l := q.held(t, mode, recordOnly); l != nil && e == nextKey {
		l.fresh, e = false, gapOnly
	}
	if l := q.held(t, mode, e); l != nil {
		// A lock that is requested again is kept even if its row fails the WHERE condition. An S
		// request, as from a subquery, does not have that effect on an X lock.
		l.fresh = l.fresh && l.mode != mode
		return finished
	}
	p := m.request(t, k, mode, e)
	if p == finished {
		m.table.grant(t, k, mode, e).fresh = true
	}
	return p
}

// deletedRecordSteps is the cost of locking a delete-marked record that a scan passes. InnoDB only sets a bit in the lock
// that it already has on the page. MariaDB takes about three times as long for the record as without a lock, which is one step.
const deletedRecordSteps = 2

// request checks a lock for conflicts, and enqueues it if t must wait. It does not grant the lock.
func (m *lockManager) request(t *txnState, k txnproto.Key, mode lockmgr.Mode, e extent) progress {
	if t.op.Kind == txnproto.Scan && !isSupremum(k) && !m.host.Store().Present(k) && m.table.uncommittedWrite(k) == nil {
		m.work.Steps += deletedRecordSteps
	} else {
		m.work.Checks++
	}
	r := recordLock{txn: t, key: k, mode: mode, extent: e}
	blocker := m.table.firstBlocker(m.table.queue(k), &r)
	switch {
	case blocker == nil:
		return finished
	case t.op.Wait == txnproto.WaitNot:
		return notAvailable
	case t.op.Index.Has(indexop.SemiConsistent), t.op.Wait == txnproto.WaitSkip && (t.op.Kind != txnproto.Scan || t.op.Limit == 1 && t.op.Newest):
		return skipped
	}
	r.waiting, r.order = true, m.table.newStruct(t, k, mode, e)
	t.request = m.table.add(r)
	t.waitFor(blocker)
	m.waiting++
	return blocked
}

// unlock releases t's lock on a record that has failed the WHERE condition. It keeps the lock if t has
// waited for it, requested it again, or written the record.
func (m *lockManager) unlock(t *txnState, k txnproto.Key, mode lockmgr.Mode) {
	for _, l := range m.table.queue(k).granted {
		if l.txn == t && l.mode == mode && l.fresh && l.extent == recordOnly && t.tx.Put(k) == nil {
			m.table.drop(l)
			m.grantWaiters(k, t)
			return
		}
	}
}

// releaseAll releases all of t's locks, and only then grants the waiters.
func (m *lockManager) releaseAll(t *txnState) {
	m.released = m.released[:0]
	for _, l := range t.locks {
		if m.table.dequeue(l); len(l.queue.waiters) > 0 {
			m.released = append(m.released, l.key)
		}
	}
	for _, k := range m.released {
		m.grantWaiters(k, t)
	}
}

// grantWaiters grants the requests for k that t's release has unblocked. MariaDB grants in FIFO
// order. MySQL reconsiders only those that waited for t, and prefers the one that
// blocks the most transactions (CATS: manual, sec. 17.7.6).
func (m *lockManager) grantWaiters(k txnproto.Key, t *txnState) {
	q := m.table.queue(k)
	if len(q.waiters) == 0 {
		return
	}
	// A waiter can have dependents only if there are waiters for another record.
	fifo := !m.config.MySQL || m.waiting == len(q.waiters)
	if fifo && len(q.granted) == 0 && q.onlyWritersWait() {
		m.handOver(q)
		return
	}
	m.candidates = m.candidates[:0]
	for _, l := range q.locks {
		if l.waiting && (!m.config.MySQL || l.txn.waitsFor() == t) {
			m.candidates = append(m.candidates, l)
		}
	}
	if m.config.MySQL && len(m.candidates) > 1 {
		m.countDependents()
		slices.SortStableFunc(m.candidates, func(a, b *recordLock) int { return cmp.Compare(b.txn.dependents, a.txn.dependents) })
	}
	for _, l := range m.candidates {
		m.work.Steps++
		switch blocker := m.table.firstBlocker(q, l); blocker {
		case nil:
			q.grant(l)
			m.wake(l.txn)
		case l.txn.waitsFor():
		default:
			l.txn.waitFor(blocker)
			m.unchecked = append(m.unchecked, pendingCheck{txn: l.txn})
		}
	}
}

// handOver grants a free record to the first of the writers that wait for it, and makes that the blocker of the rest.
// The server visits each of them, which is charged here without doing so.
func (m *lockManager) handOver(q *lockQueue) {
	m.work.Steps += uint64(len(q.waiters))
	first := q.locks[0]
	q.grant(first)
	m.wake(first.txn)
	q.heir = first.txn
	q.handovers++
	m.unchecked = append(m.unchecked, pendingCheck{txn: first.txn, queue: q, epoch: m.epoch})
}

// countDependents counts for each waiter the transactions that wait for it, directly or not.
func (m *lockManager) countDependents() {
	for _, t := range m.txns {
		if t != nil {
			t.dependents = 0
		}
	}
	for _, t := range m.txns {
		for u, n := t, 0; u != nil && u.request != nil && n < len(m.txns); u, n = u.waitsFor(), n+1 {
			u.dependents++
		}
	}
}

func (m *lockManager) beginWait(t *txnState) {
	m.epoch++
	t.epoch = m.epoch
	queued := len(t.request.queue.waiters)
	s := m.host.Stats()
	s.QueueCount++
	s.QueueSum += uint64(queued)
	s.QueueMax = max(s.QueueMax, queued)
	m.blockerIDs = m.table.appendBlockers(m.blockerIDs[:0], t)
	m.host.Blocked(t.tx, t.request.key, m.blockerIDs)
	limit := m.config.LockTimeout
	if d := t.op.Timeout; d > 0 && (limit == 0 || d < limit) {
		limit = d
	}
	if limit > 0 {
		t.timeout = m.host.After(limit, t.epoch<<epochShift|uint64(t.tx.Slot))
	}
	m.unchecked = append(m.unchecked, pendingCheck{txn: t})
}

func (m *lockManager) endWait(t *txnState) {
	m.host.Cancel(t.timeout)
	m.waiting--
	t.request, t.blocker, t.timeout = nil, nil, event.Timer{}
	if len(t.reported) > 0 {
		t.reported = t.reported[:0]
		m.link.SendWaitEnd(t.id, t.epoch)
	}
}

// wake ends t's wait; Controller.settle then resumes its operation.
func (m *lockManager) wake(t *txnState) {
	m.endWait(t)
	m.woken = append(m.woken, t)
}

// cancelWait withdraws t's request, if it has one.
func (m *lockManager) cancelWait(t *txnState) {
	r := t.request
	if r == nil {
		return
	}
	k := r.key
	t.structs = slices.DeleteFunc(t.structs, func(s lockStruct) bool { return s.order == r.order })
	m.endWait(t)
	m.table.drop(r)
	m.grantWaiters(k, t)
}

// abort cancels t's lock wait, and answers its operation with v: a statement error or an abort.
func (m *lockManager) abort(t *txnState, v txnproto.Answer) {
	m.cancelWait(t)
	m.resolve(t, v)
}

// resolve answers t's operation.
func (m *lockManager) resolve(t *txnState, v txnproto.Answer) {
	if t == m.current {
		m.answer = v
	} else {
		m.host.Resolve(t.tx, v)
	}
}
