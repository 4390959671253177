package innodb

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// lockQueue is the locks on one record, in the creation order of their lock structures (lock_t).
type lockQueue struct {
	locks   []*recordLock
	granted []*recordLock    // the locks that are not waiting, in the same order
	waiters []txnproto.TxnID // the transactions of the others, in the same order
	writers int              // how many of those want X on the record

	// After a handover, all waiters of that time wait for heir, whatever their own waiter.blocker says.
	// See lockManager.handOver.
	heir      *txnState
	handovers uint64
}

// excludes reports whether l conflicts with every other lock on the record itself.
func (l *recordLock) excludes() bool { return l.mode == modeX && l.extent.hasRecord() }

// onlyWritersWait reports whether all waiters want X on the record, as is usual for a hot row.
func (q *lockQueue) onlyWritersWait() bool { return q.writers == len(q.waiters) }

// add inserts l. REQUIRES: a waiting lock has the newest lock structure.
func (q *lockQueue) add(l *recordLock) {
	q.locks = insertInOrder(q.locks, l)
	if !l.waiting {
		q.granted = insertInOrder(q.granted, l)
		return
	}
	q.waiters = append(q.waiters, l.txn.id)
	if l.excludes() {
		q.writers++
	}
}

func (q *lockQueue) remove(l *recordLock) {
	q.locks = without(q.locks, l)
	if l.waiting {
		q.removeWaiter(l)
	} else {
		q.granted = without(q.granted, l)
	}
}

// grant grants the waiting lock l, which keeps its position.
func (q *lockQueue) grant(l *recordLock) {
	q.removeWaiter(l)
	l.waiting = false
	q.granted = insertInOrder(q.granted, l)
}

func (q *lockQueue) removeWaiter(l *recordLock) {
	q.waiters = without(q.waiters, l.txn.id)
	if l.excludes() {
		q.writers--
	}
}

func insertInOrder(locks []*recordLock, l *recordLock) []*recordLock {
	locks = append(locks, l)
	for at := len(locks) - 1; at > 0 && locks[at-1].order > l.order; at-- {
		locks[at], locks[at-1] = locks[at-1], l
	}
	return locks
}

func without[T comparable](list []T, x T) []T {
	at := slices.Index(list, x)
	return append(list[:at], list[at+1:]...)
}

// held returns t's granted, explicit lock that covers the given one, or nil.
func (q *lockQueue) held(t *txnState, m lockmgr.Mode, e extent) *recordLock {
	for _, l := range q.granted {
		if l.txn == t && !l.implicit && l.mode >= m && (l.extent == e || l.extent == nextKey) {
			return l
		}
	}
	return nil
}

// implicit returns t's implicit lock, or nil.
func (q *lockQueue) implicit(t *txnState) *recordLock {
	for _, l := range q.granted {
		if l.implicit && l.txn == t {
			return l
		}
	}
	return nil
}
