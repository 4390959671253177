package innodb

import (
	"cmp"
	"slices"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/keymap"
	"interleave/txnproto/locking/internal/lockmgr"
)

// The modes of record locks.
const (
	modeS = lockmgr.S
	modeX = lockmgr.X
)

// extent is what a record lock covers.
type extent uint8

const (
	nextKey         extent = iota // the record and the gap before it
	recordOnly                    // the record
	gapOnly                       // the gap before the record
	insertIntention               // an insert intention lock on that gap; it blocks nothing
)

func (e extent) hasRecord() bool { return e == nextKey || e == recordOnly }
func (e extent) hasGap() bool    { return e == nextKey || e == gapOnly }

// recordLock is a granted or waiting lock on one record.
type recordLock struct {
	txn     *txnState
	key     txnproto.Key
	mode    lockmgr.Mode // S or X
	extent  extent
	waiting bool
	// An implicit lock stands for the writer's transaction ID in the record. It has no lock structure
	// until another request converts it to an explicit lock.
	implicit bool
	// A fresh lock was granted without a wait, and has not been requested again. Only such locks are
	// released when their row fails the WHERE condition.
	fresh bool
	order uint64 // the sequence number of its lock structure, which determines its queue position
}

// lockQueue is the locks on one record, in the creation order of their lock structures (lock_t).
type lockQueue []*recordLock

// lockStruct stands for InnoDB's lock_t, which holds a transaction's locks of one kind on one page.
// Each index counts as one page. Lock structures determine queue order, and count towards a
// transaction's weight in victim selection.
type lockStruct struct {
	index  uint8
	mode   lockmgr.Mode
	extent extent
	order  uint64
}

// lockTable holds the lock queues of all records, and defines which locks conflict.
type lockTable struct {
	mysql      bool
	byKey      keymap.Map // key -> index in queues
	queues     []lockQueue
	freeQueues []int32
	freeLocks  []*recordLock

	structsCreated uint64
	visit          uint64 // numbers the calls of appendBlockers, to list each blocker only once
}

// blocks reports whether request r conflicts with l.
func (l *recordLock) blocks(r *recordLock) bool {
	switch {
	case l.txn == r.txn:
		return false
	case r.extent == insertIntention:
		return l.extent.hasGap()
	default:
		return r.extent.hasRecord() && l.extent.hasRecord() && (l.mode == modeX || r.mode == modeX)
	}
}

func (tab *lockTable) queue(k txnproto.Key) lockQueue { return tab.queues[tab.byKey.Get(k)] }

// held returns t's granted, explicit lock that covers the given one, or nil.
func (q lockQueue) held(t *txnState, m lockmgr.Mode, e extent) *recordLock {
	for _, l := range q {
		if l.txn == t && !l.waiting && !l.implicit && l.mode >= m && (l.extent == e || l.extent == nextKey) {
			return l
		}
	}
	return nil
}

// implicit returns t's implicit lock, or nil.
func (q lockQueue) implicit(t *txnState) *recordLock {
	for _, l := range q {
		if l.implicit && l.txn == t {
			return l
		}
	}
	return nil
}

// uncommittedWrite returns the write of k by a running transaction, or nil.
func (tab *lockTable) uncommittedWrite(k txnproto.Key) *txnproto.Put {
	for _, l := range tab.queue(k) {
		if l.mode == modeX && !l.waiting {
			if p := l.txn.tx.Put(k); p != nil {
				return p
			}
		}
	}
	return nil
}

// firstBlocker returns the transaction that request r waits for, or nil. MariaDB checks the locks
// ahead of r in queue order. MySQL checks the granted locks, newest first, and the waiting ones only if
// r is a new request.
func (tab *lockTable) firstBlocker(q lockQueue, r *recordLock) *txnState {
	if tab.mysql {
		for _, l := range slices.Backward(q) {
			if !l.waiting && l.blocks(r) {
				return l.txn
			}
		}
		if r.waiting {
			return nil
		}
	}
	for _, l := range q {
		if l == r {
			break
		}
		if l.blocks(r) && !tab.bypasses(q, r, l) {
			return l.txn
		}
	}
	return nil
}

// bypasses reports whether r is an upgrade that goes ahead of l, which waits for r's transaction
// anyway. Only MySQL allows this; in MariaDB it is a deadlock.
func (tab *lockTable) bypasses(q lockQueue, r, l *recordLock) bool {
	return tab.mysql && l.waiting && l.mode == modeX && r.mode == modeX && r.extent != insertIntention && q.held(r.txn, modeS, recordOnly) != nil
}

// appendBlockers appends the transactions whose locks, or earlier requests, conflict with t's request.
func (tab *lockTable) appendBlockers(all []txnproto.TxnID, t *txnState) []txnproto.TxnID {
	q, r := tab.queue(t.request.key), t.request
	tab.visit++
	for _, l := range q {
		if l.txn.visited != tab.visit && l.blocks(r) && (!l.waiting || l.order < r.order && !tab.bypasses(q, r, l)) {
			all, l.txn.visited = append(all, l.txn.id), tab.visit
		}
	}
	return all
}

// convertImplicit makes the implicit lock on k explicit, because t is about to request a lock on k.
// Under MariaDB, an implicit lock that belongs to t itself stays implicit, and the result is true.
func (tab *lockTable) convertImplicit(t *txnState, k txnproto.Key) (own bool) {
	for _, l := range tab.queue(k) {
		if !l.implicit {
			continue
		}
		writer := l.txn
		if writer == t && !tab.mysql {
			return true
		}
		tab.drop(l)
		if tab.queue(k).held(writer, modeX, recordOnly) == nil {
			tab.grant(writer, k, modeX, recordOnly)
		}
		break
	}
	return false
}

// grant adds a granted lock. It shares a granted lock structure (lock_t) with t's other locks of the
// same mode and type in the index, unless the record has waiters.
func (tab *lockTable) grant(t *txnState, k txnproto.Key, m lockmgr.Mode, e extent) *recordLock {
	l := recordLock{txn: t, key: k, mode: m, extent: e}
	if !slices.ContainsFunc(tab.queue(k), func(l *recordLock) bool { return l.waiting }) {
		want := structOf(k, m, e)
		for _, s := range t.structs {
			if want.order = s.order; s == want && (t.request == nil || t.request.order != s.order) {
				l.order = s.order
				return tab.add(l)
			}
		}
	}
	l.order = tab.newStruct(t, k, m, e)
	return tab.add(l)
}

func structOf(k txnproto.Key, m lockmgr.Mode, e extent) lockStruct {
	if isSupremum(k) && e == gapOnly {
		e = nextKey
	}
	return lockStruct{index: uint8(k >> txnproto.RelationBits), mode: m, extent: e}
}

func (tab *lockTable) newStruct(t *txnState, k txnproto.Key, m lockmgr.Mode, e extent) uint64 {
	tab.structsCreated++
	s := structOf(k, m, e)
	s.order = tab.structsCreated
	t.structs = append(t.structs, s)
	return s.order
}

func (tab *lockTable) add(value recordLock) *recordLock {
	l := freelist.Record(&tab.freeLocks)
	*l = value
	id := tab.byKey.Ref(l.key)
	if *id == 0 {
		*id = freelist.Index(&tab.queues, &tab.freeQueues)
	}
	q := tab.queues[*id]
	at := len(q)
	for at > 0 && q[at-1].order > l.order {
		at--
	}
	tab.queues[*id] = slices.Insert(q, at, l)
	l.txn.locks = append(l.txn.locks, l)
	return l
}

// dequeue removes l from its record's queue. The caller removes it from txnState.locks.
func (tab *lockTable) dequeue(l *recordLock) {
	id := tab.byKey.Get(l.key)
	at := slices.Index(tab.queues[id], l)
	if tab.queues[id] = slices.Delete(tab.queues[id], at, at+1); len(tab.queues[id]) == 0 {
		tab.byKey.Delete(l.key)
		tab.freeQueues = append(tab.freeQueues, id)
	}
	tab.freeLocks = append(tab.freeLocks, l)
}

// drop removes a lock without granting any waiter.
func (tab *lockTable) drop(l *recordLock) {
	t := l.txn
	at := len(t.locks) - 1
	for t.locks[at] != l {
		at--
	}
	t.locks = slices.Delete(t.locks, at, at+1)
	tab.dequeue(l)
}

// locks lists the granted and then the waiting locks of each key, in key order.
func (tab *lockTable) locks() (locks []txnproto.LockState) {
	queues := slices.DeleteFunc(slices.Clone(tab.queues), func(q lockQueue) bool { return len(q) == 0 })
	slices.SortFunc(queues, func(a, b lockQueue) int { return cmp.Compare(a[0].key, b[0].key) })
	for _, q := range queues {
		var waiting []txnproto.LockState
		for _, l := range q {
			if entry := lockmgr.StateOf(l.modes(), l.key, l.txn.id, l.waiting); l.waiting {
				waiting = append(waiting, entry)
			} else if l.extent != insertIntention {
				locks = append(locks, entry)
			}
		}
		locks = append(locks, waiting...)
	}
	return locks
}

// modes returns the lock as a row mode and a gap mode.
func (l *recordLock) modes() lockmgr.Lock {
	var modes lockmgr.Lock
	if l.extent.hasRecord() {
		modes.Row = l.mode
	}
	if l.extent.hasGap() {
		modes.Gap = modeS
	} else if l.extent == insertIntention {
		modes.Gap = lockmgr.IX
	}
	return modes
}
