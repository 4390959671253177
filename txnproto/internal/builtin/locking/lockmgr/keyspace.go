package lockmgr

import (
	"interleave/txnproto"
	"interleave/txnproto/locking/lockmode"
)

// KeySpace knows which keys are present, and so where the gaps are. A key is present if it has a
// committed row, or an uncommitted insert or delete. Each gap is locked under the present key at its
// upper end, and the last gap under Supremum.
//
// When a key appears or disappears, KeySpace moves gap locks to preserve the invariant of
// NextKeyLocking:
//   - A new key splits a gap. The holders of S on the gap get S on both parts.
//   - A removed key merges its gap with the next. The holders of S on its gap inherit S on the next.
type KeySpace struct {
	// Dirty, if set, holds uncommitted writes whose locks were released. They count as applied.
	Dirty Overlay

	host        txnproto.Host
	table       *Table
	uncommitted KeySet // keys that are being inserted or deleted under a lock
}

// Overlay is a set of writes on top of a store.
type Overlay interface {
	// Has reports whether the overlay has a write of k.
	Has(k txnproto.Key) bool
	// Present and NextKey are those of s with the writes applied.
	Present(s txnproto.Store, k txnproto.Key) bool
	NextKey(s txnproto.Store, k txnproto.Key) (txnproto.Key, bool)
}

// Present reports whether k is present.
func (ks *KeySpace) Present(k txnproto.Key) bool {
	if ks.uncommitted.Len() > 0 {
		if _, ok := ks.uncommitted.Get(k); ok {
			return true
		}
	}
	if ks.Dirty != nil {
		return ks.Dirty.Present(ks.host.Store(), k)
	}
	return ks.host.Store().Present(k)
}

// Uncommitted returns the number of keys that are being inserted or deleted.
func (ks *KeySpace) Uncommitted() int { return ks.uncommitted.Len() }

// FindsRow reports whether op reads a present key or, if it is a scan, a stored row.
func (ks *KeySpace) FindsRow(op *txnproto.Op) bool {
	if op.Kind != txnproto.Scan {
		return ks.Present(op.Key)
	}
	first, ok := ks.nextStored(op.Key)
	return ok && first < op.End
}

// nextStored returns the smallest key >= k with a row in the store or the overlay.
func (ks *KeySpace) nextStored(k txnproto.Key) (txnproto.Key, bool) {
	if ks.Dirty != nil {
		return ks.Dirty.NextKey(ks.host.Store(), k)
	}
	return ks.host.Store().NextKey(k)
}

// nextPresent returns the smallest present key >= k, or Supremum.
func (ks *KeySpace) nextPresent(k txnproto.Key) txnproto.Key {
	next := Supremum
	if stored, ok := ks.nextStored(k); ok {
		next = stored
	}
	if ks.uncommitted.Len() > 0 {
		if uncommitted, _, ok := ks.uncommitted.Ceil(k); ok {
			next = min(next, uncommitted)
		}
	}
	return next
}

// successor returns the smallest present key > k, or Supremum. If k is absent, it lies in that key's gap.
func (ks *KeySpace) successor(k txnproto.Key) txnproto.Key {
	if k == Supremum {
		return Supremum
	}
	return ks.nextPresent(k + 1)
}

// pin makes k count as present, and so as a gap boundary, until t releases its write lock on k.
// Uncommitted inserts and deletes need that.
func (ks *KeySpace) pin(t *Txn, k txnproto.Key) {
	if r := ks.table.Find(t, k); !r.pinsKey {
		r.pinsKey = true
		ks.uncommitted.Add(k)
	}
}

// unpin ends r's pin. Another holder of WriterShared takes it over: it has relied on the key's presence,
// and its write may be the one that lasts.
func (ks *KeySpace) unpin(r *Request) {
	r.pinsKey = false
	for h := range r.Entry.Holders() {
		if h != r && h.Held.Row == WriterShared {
			h.pinsKey = true
			return
		}
	}
	ks.uncommitted.Delete(r.Entry.Key)
}

// insert makes the new key k present, which splits the gap before next. If t holds S on that gap, it
// also gets S on the gap before k. No other transaction can hold S there, since that would have blocked
// the insert. REQUIRES: t holds a write lock on k.
func (ks *KeySpace) insert(t *Txn, k, next txnproto.Key) {
	ks.pin(t, k)
	if blocksInserts(ks.table.Held(t, next)) {
		ks.inheritGap(t, k)
	}
}

// Removed is called when undoing a dirty write has removed key k. It merges the gap before k with the
// next gap, which inherits its gap locks.
func (ks *KeySpace) Removed(k txnproto.Key) {
	if e := ks.table.entry(k); e != nil {
		ks.mergeGap(e)
	}
}

// Restored is called when undoing a dirty delete has brought key k back. It splits the gap that
// contains k, and the gap before k inherits its gap locks.
func (ks *KeySpace) Restored(k txnproto.Key) {
	if e := ks.table.entry(ks.successor(k)); e != nil {
		ks.copyGapLocks(e, k)
	}
}

// mergeGap makes the next gap inherit the gap locks of e, if e's key is absent.
func (ks *KeySpace) mergeGap(e *Entry) {
	if e.Held.gapModes != 0 && !ks.Present(e.Key) {
		ks.copyGapLocks(e, ks.successor(e.Key))
	}
}

func (ks *KeySpace) copyGapLocks(from *Entry, to txnproto.Key) {
	for r := range from.Holders() {
		if blocksInserts(r.Held) {
			ks.inheritGap(r.Txn, to)
		}
	}
	// A waiter that has inherited a lock is now an upgrade, which may be grantable.
	if e := ks.table.entry(to); e != nil {
		ks.table.grantWaiters(e)
	}
}

// inheritGap gives t S on the gap before k. No rollback to a savepoint releases this lock, because the
// lock that it is inherited from may be older than the savepoint.
func (ks *KeySpace) inheritGap(t *Txn, k txnproto.Key) {
	ks.table.Force(t, k, Lock{Gap: S})
	t.keepOnRollback(k, Lock{Gap: S})
}

func blocksInserts(l Lock) bool { return !lockmode.Compatible(l.Gap, IX) }
