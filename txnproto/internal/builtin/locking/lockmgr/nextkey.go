package lockmgr

import (
	"fmt"

	"interleave/txnproto"
)

// NextKeyLocking prevents phantoms. It follows ARIES/KVL (Mohan 1990), with separate modes for a row
// and for the gap before it (Lomet 1993), so that an insert does not block readers of the next row.
//
//   - A scan of [lo, hi) takes S on each present key in the range and on the gap before it, and S on
//     the gap before the first key at or after hi.
//   - An insert takes IX, an insert intention lock, on the gap that it goes into. IX conflicts with a
//     scan's S, but not with other inserts. It is an instant-duration lock: once the new key is
//     present, its X lock blocks scans.
//
// Invariant: a transaction that has scanned an absent key holds S on the gap that contains it.
//
// Keys can appear and disappear during a wait, so both operations look up the next key again when
// they resume. KeySpace maintains the locks that are already held.
type NextKeyLocking struct{ Locks *Manager }

// LockRange takes the next-key locks of t's scan, starting at t.Cursor, and locks each row in the mode
// rows. It returns false if t must wait or has failed. After each row it calls covered, if not nil, and
// stops if that reports that a table lock now covers the range.
func (n NextKeyLocking) LockRange(t *Txn, rows Mode, covered func(*Txn) bool) bool {
	m, end := n.Locks, t.Op.End
	if t.Op.Key >= end {
		return true
	}
	for {
		k := m.Keys.nextPresent(t.Cursor)
		if k >= end {
			return m.Lock(t, k, Lock{Gap: S})
		}
		if !m.Lock(t, k, Lock{Row: rows, Gap: S}) {
			return false
		}
		t.Cursor = k + 1
		if covered != nil && covered(t) {
			return true
		}
	}
}

// HasScannedGap reports whether k is absent, and t holds S on the gap that contains it.
func (n NextKeyLocking) HasScannedGap(t *Txn, k txnproto.Key) bool {
	m := n.Locks
	return !m.Keys.Present(k) && blocksInserts(m.Table.Held(t, m.Keys.successor(k)))
}

// LockGapForWrite handles the gap of t's write. If the key is absent, the write is an insert: it needs
// an insert intention lock on the gap, and then splits the gap. LockGapForWrite returns false if t must
// wait or has failed. REQUIRES: t has locked the row.
func (n NextKeyLocking) LockGapForWrite(t *Txn) bool {
	if t.Inserting() {
		return n.resumeInsert(t)
	}
	m, k := n.Locks, t.Op.Key
	if m.Keys.Present(k) {
		// The key must remain a gap boundary until its lock is released. Unless it is pinned, it could
		// vanish earlier: when this delete is applied to the store, or when another transaction's
		// uncommitted insert of it is rolled back.
		if t.Op.Kind == txnproto.Delete || m.Keys.Dirty != nil && m.Keys.Dirty.Has(k) {
			m.Keys.pin(t, k)
		}
		return true
	}
	next := m.Keys.successor(k)
	if m.Table.CanAcquire(t, next, Lock{Gap: IX}) {
		m.Keys.insert(t, k, next)
		return true
	}
	r := m.Table.Acquire(t, next, Lock{Gap: IX})
	if r == nil {
		panic("locking: a conflicting insert intention lock was granted to " + t.ID.String())
	}
	if m.ResolveConflict(r) {
		return true
	}
	if t.Wait.Request == r {
		t.insertIntention = r
	}
	return false
}

// resumeInsert continues an insert whose insert intention lock has been granted after a wait, and
// releases that lock. The insert starts over if its key now lies in another gap, or another transaction
// has inherited S on this one.
func (n NextKeyLocking) resumeInsert(t *Txn) bool {
	m, k, r := n.Locks, t.Op.Key, t.insertIntention
	e, next := r.Entry, m.Keys.successor(k)
	valid := e.Key == next && e.Held.AllowsExcept(r.Held, Lock{Gap: IX})
	if valid {
		m.Keys.insert(t, k, next)
	}
	t.insertIntention = nil
	n.dropInsertIntention(r)
	done := valid || n.LockGapForWrite(t)
	m.Table.afterRelease(e)
	return done
}

// dropInsertIntention removes IX from r's gap mode. The caller must call Table.afterRelease.
func (n NextKeyLocking) dropInsertIntention(r *Request) {
	rest := r.Held
	switch rest.Gap {
	case IX:
		rest.Gap = None
	case SIX: // the transaction has also scanned the gap
		rest.Gap = S
	default:
		panic(fmt.Sprintf("locking: %v holds %v on key %d, without an insert intention", r.Txn.ID, r.Held, r.Entry.Key))
	}
	if rest != (Lock{}) {
		r.Entry.SetHeld(r, rest)
		return
	}
	r.Txn.forget(r.Entry.Key)
	n.Locks.Table.remove(r)
}

// RecoverWrites locks the write set of a prepared transaction after a leader change.
func (n NextKeyLocking) RecoverWrites(t *Txn, mode Mode) {
	m := n.Locks
	for i := range t.Tx.Puts {
		p := &t.Tx.Puts[i]
		if m.RecoverLock(t, p.Key, mode); p.Deleted || !m.Keys.Present(p.Key) {
			m.Keys.pin(t, p.Key)
		}
	}
}
