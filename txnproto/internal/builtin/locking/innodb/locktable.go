package innodb

import (
	"cmp"
	"slices"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
	"interleave/txnproto/keymap"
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
	queue   *lockQueue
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
	byKey      keymap.Map   // key -> index in queues
	queues     []*lockQueue // queues[0] stays empty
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

func (tab *lockTable) queue(k txnproto.Key) *lockQueue { return tab.queues[tab.byKey.Get(k)] }

// uncommittedWrite returns the write of k by a running transaction, or nil.
func (tab *lockTable) uncommittedWrite(k txnproto.Key) *txnproto.Put {
	for _, l := range tab.queue(k).granted {
		if l.mode == modeX {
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
func (tab *lockTable) firstBlocker(q *lockQueue, r *recordLock) *txnState {
	if tab.mysql {
		for _, l := range slices.Backward(q.granted) {
			if l.blocks(r) {
				return l.txn
			}
		}
		if r.waiting {
			return nil
		}
	}
	for _, l := range q.locks {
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
func (tab *lockTable) bypasses(q *lockQueue, r, l *recordLock) bool {
	return tab.mysql && l.waiting && l.mode == modeX && r.mode == modeX && r.extent != insertIntention && q.held(r.txn, modeS, recordOnly) != nil
}

// appendBlockers appends the transactions whose locks, or earlier requests, conflict with t's request.
func (tab *lockTable) appendBlockers(all []txnproto.TxnID, t *txnState) []txnproto.TxnID {
	q, r := t.request.queue, t.request
	// On a hot row, a new writer waits for the holder at the head and for all other waiters.
	if holder := q.locks[0]; q.onlyWritersWait() && len(q.granted) == 1 && r == q.locks[len(q.locks)-1] &&
		holder.txn.request == nil && holder.blocks(r) {
		return append(append(all, holder.txn.id), q.waiters[:len(q.waiters)-1]...)
	}
	tab.visit++
	for _, l := range q.locks {
		if l.txn.visited != tab.visit && l.blocks(r) && (!l.waiting || l.order < r.order && !tab.bypasses(q, r, l)) {
			all, l.txn.visited = append(all, l.txn.id), tab.visit
		}
	}
	return all
}

// convertImplicit makes the implicit lock on k explicit, because t is about to request a lock on k.
// Under MariaDB, an implicit lock that belongs to t itself stays implicit, and the result is true.
func (tab *lockTable) convertImplicit(t *txnState, k txnproto.Key) (own bool) {
	for _, l := range tab.queue(k).granted {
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
	if len(tab.queue(k).waiters) == 0 {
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
	if tab.queues[*id] == nil {
		tab.queues[*id] = &lockQueue{}
	}
	l.queue = tab.queues[*id]
	l.queue.add(l)
	l.txn.locks = append(l.txn.locks, l)
	return l
}

// dequeue removes l from its record's queue. The caller removes it from txnState.locks.
func (tab *lockTable) dequeue(l *recordLock) {
	l.queue.remove(l)
	if len(l.queue.locks) == 0 {
		tab.freeQueues = append(tab.freeQueues, tab.byKey.Get(l.key))
		tab.byKey.Delete(l.key)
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
	queues := slices.DeleteFunc(slices.Clone(tab.queues), func(q *lockQueue) bool { return len(q.locks) == 0 })
	slices.SortFunc(queues, func(a, b *lockQueue) int { return cmp.Compare(a.locks[0].key, b.locks[0].key) })
	for _, q := range queues {
		var waiting []txnproto.LockState
		for _, l := range q.locks {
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
