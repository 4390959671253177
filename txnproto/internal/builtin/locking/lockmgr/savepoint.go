package lockmgr

import "interleave/txnproto"

// Savepoints
//
// A rollback to a savepoint releases the locks acquired since, and downgrades those upgraded since
// (Gray and Reuter 1993, ch. 7; PostgreSQL does the same for a subtransaction). This does not violate
// the two-phase rule, because the operations that needed them are no longer part of the transaction.

// lockUndo records the lock that a transaction held before it acquired a stronger one.
type lockUndo struct {
	key       txnproto.Key
	savepoint int // the latest savepoint when the stronger lock was requested
	before    Lock
}

// RecordUndo records the lock that t holds on k before it requests want, so that a rollback to a
// savepoint can restore it.
func (t *Txn) RecordUndo(k txnproto.Key, held, want Lock) {
	if !Covers(held, want) {
		t.ensureColdState()
		t.undo = append(t.undo, lockUndo{k, t.Tx.Save, held})
	}
}

// DiscardUndo makes t's current locks survive any rollback to a savepoint.
func (t *Txn) DiscardUndo() {
	if t.coldState != nil {
		t.undo = t.undo[:0]
	}
}

// keepOnRollback makes t's lock l on k survive any rollback to a savepoint.
func (t *Txn) keepOnRollback(k txnproto.Key, l Lock) {
	for i := range t.undo {
		if u := &t.undo[i]; u.key == k {
			u.before = JoinLocks(u.before, l)
		}
	}
}

// ToSavepoint restores the locks that t held when it set the given savepoint.
func (rel *Release) ToSavepoint(t *Txn, savepoint int) {
	t.ensureColdState()
	for n := len(t.undo); n > 0 && t.undo[n-1].savepoint >= savepoint; n-- {
		u := t.undo[n-1]
		t.undo = t.undo[:n-1]
		rel.Downgrade(t, u.key, u.before)
	}
}
