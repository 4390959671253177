package lockmgr

import (
	"slices"

	"interleave/txnproto"
)

// Release releases locks, and grants them to the waiters. Call Manager.Settle or Manager.End afterwards.
type Release struct {
	// KeepGaps disables gap lock inheritance when a key is removed. PostgreSQL's model sets it, because
	// it uses gap modes to encode table and advisory locks (NamedLocks), whose keys have no gaps.
	KeepGaps bool

	table *Table
	keys  *KeySpace
}

// All releases t's locks in order of acquisition.
func (rel *Release) All(t *Txn) {
	for _, k := range t.Keys {
		rel.release(t, k)
	}
	t.Keys = t.Keys[:0]
}

// InReverse releases t's locks in reverse order of acquisition, except for those on the keys in keep.
func (rel *Release) InReverse(t *Txn, keep ...txnproto.Key) {
	for _, k := range slices.Backward(t.Keys) {
		if !slices.Contains(keep, k) {
			rel.release(t, k)
		}
	}
	t.Keys = append(t.Keys[:0], keep...)
}

// If calls done for each key that t has locked, and then releases the lock if it returned true.
func (rel *Release) If(t *Txn, done func(txnproto.Key) bool) {
	kept := t.Keys[:0]
	for _, k := range t.Keys {
		if done(k) {
			rel.release(t, k)
		} else {
			kept = append(kept, k)
		}
	}
	t.Keys = kept
}

// Downgrade weakens t's lock on k to l, or releases it if l is zero.
func (rel *Release) Downgrade(t *Txn, k txnproto.Key, l Lock) {
	r := rel.table.Find(t, k)
	switch {
	case r == nil || r.Held == l: // nothing to undo: t does not hold a stronger lock
	case l == Lock{}:
		t.forget(k)
		rel.release(t, k)
	default:
		e := r.Entry
		e.SetHeld(r, l)
		if r.pinsKey && l.Row != X {
			rel.keys.unpin(r)
			rel.keys.mergeGap(e)
		}
		rel.table.grantWaiters(e)
	}
}

// release releases t's lock on k. The caller removes k from t.Keys.
func (rel *Release) release(t *Txn, k txnproto.Key) {
	if isThin(rel.table.index.Get(k)) {
		rel.table.unlock(k)
		return
	}
	r := rel.table.Find(t, k)
	e, wrote := r.Entry, r.Held.Row == X || r.pinsKey
	if r.pinsKey {
		rel.keys.unpin(r)
	}
	rel.table.remove(r)
	if wrote && !rel.KeepGaps { // a committed delete or an aborted insert may have removed the key
		rel.keys.mergeGap(e)
	}
	rel.table.afterRelease(e)
}
