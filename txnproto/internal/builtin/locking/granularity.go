package locking

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// granularity is the level at which locks are taken.
type granularity uint8

const (
	granularityRow   granularity = iota // rows and gaps only
	granularityTable                    // the table only
	granularityAuto                     // rows and gaps, under an intention lock on the table
)

var escalations = counter("escalations", "lock escalations", txnproto.NoDirection)

// hierarchy is multiple-granularity locking (Gray, Lorie, Putzolu and Traiger 1976) on two levels: the
// rows of a shard form one table.
//
//  1. Locks are acquired top-down: IS on the table before S on a row, and IX before U or X.
//  2. S or SIX on the table implicitly locks every row in S, and X on the table locks every row in X.
//  3. Locks are released bottom-up.
//
// Lock escalation replaces a transaction's row and gap locks by one table lock.
type hierarchy struct {
	locks         *lockmgr.Manager
	granularity   granularity
	escalateAfter int   // the escalation threshold, in row and gap locks; 0: never
	retryAt       []int // by slot: the number of locks at which a failed escalation is retried
}

// lockRow locks row k in mode m, top-down. It returns false if t must wait or has failed.
func (h *hierarchy) lockRow(t *lockmgr.Txn, k txnproto.Key, m Mode) bool {
	if h.granularity == granularityRow {
		return h.locks.Lock(t, k, Lock{Row: m})
	}
	if !h.lockTable(t, m) {
		return false
	}
	if t.Op.Skip || h.covers(t, m) {
		return true
	}
	if !h.locks.Lock(t, k, Lock{Row: m}) {
		return false
	}
	h.escalateIfDue(t)
	return true
}

// lockTable takes the table lock that t needs to access rows in mode m (rule 1).
func (h *hierarchy) lockTable(t *lockmgr.Txn, m Mode) bool {
	switch h.granularity {
	case granularityRow:
		return true
	case granularityTable:
		return h.locks.Lock(t, lockmgr.TableKey, Lock{Row: m})
	case granularityAuto:
		intention := IX
		if m == S {
			intention = IS
		}
		return h.covers(t, m) || h.locks.Lock(t, lockmgr.TableKey, Lock{Row: intention})
	default:
		panic("locking: unknown granularity")
	}
}

// covers reports whether t's table lock implicitly locks every row in mode m (rule 2).
func (h *hierarchy) covers(t *lockmgr.Txn, m Mode) bool {
	return h.granularity != granularityRow && implies(h.tableMode(t), m)
}

func implies(table, row Mode) bool {
	switch table {
	case None, IS, IX:
		return false
	case S, SIX:
		return row == S
	case U:
		return row == S || row == U
	case X:
		return true
	default:
		panic("locking: unknown mode")
	}
}

func (h *hierarchy) tableMode(t *lockmgr.Txn) Mode {
	return h.locks.Table.Held(t, lockmgr.TableKey).Row
}

// finish releases all of t's locks (rule 3).
func (h *hierarchy) finish(t *lockmgr.Txn) {
	if h.granularity == granularityRow {
		h.locks.Release.All(t)
		return
	}
	h.locks.Release.InReverse(t)
	*txnproto.BySlot(&h.retryAt, t.Tx) = 0
}

// afterPartialRollback ensures that no row or gap lock is left without its intention lock (rule 1). A
// rollback to a savepoint keeps inherited gap locks, so they are released here if the rollback has
// released the table lock.
func (h *hierarchy) afterPartialRollback(t *lockmgr.Txn) {
	if h.granularity == granularityAuto && h.tableMode(t) == None {
		h.locks.Release.InReverse(t)
	}
}

// recoverTableLock takes the table lock of a prepared transaction after a leader change, and reports
// whether that covers its writes.
func (h *hierarchy) recoverTableLock(t *lockmgr.Txn) bool {
	switch h.granularity {
	case granularityRow:
	case granularityTable:
		h.locks.RecoverLock(t, lockmgr.TableKey, X)
	case granularityAuto:
		h.locks.RecoverLock(t, lockmgr.TableKey, IX)
	default:
		panic("locking: unknown granularity")
	}
	return h.granularity == granularityTable
}

// escalateIfDue escalates if t has reached the threshold, and reports whether it did. Escalation never
// waits. As in SQL Server, it is retried after another quarter of the threshold if there is a conflict.
func (h *hierarchy) escalateIfDue(t *lockmgr.Txn) bool {
	if h.escalateAfter == 0 || t.Inserting() {
		return false
	}
	retryAt, rowLocks := txnproto.BySlot(&h.retryAt, t.Tx), len(t.Keys)-1
	if rowLocks < max(h.escalateAfter, *retryAt) {
		return false
	}
	if !h.escalate(t) {
		*retryAt = rowLocks + max(h.escalateAfter/4, 1)
		return false
	}
	*retryAt = 0
	return true
}

// escalate replaces t's row and gap locks by S on the table, or by X if any of them is U or X. It
// returns false on a conflict. A rollback to a savepoint does not undo it.
func (h *hierarchy) escalate(t *lockmgr.Txn) bool {
	m, want := h.locks, Lock{Row: S}
	for _, k := range t.Keys {
		if held := m.Table.Held(t, k).Row; k != lockmgr.TableKey && (held == U || held == X) {
			want.Row = X
		}
	}
	if !m.Table.CanAcquire(t, lockmgr.TableKey, want) {
		return false
	}
	m.Table.Acquire(t, lockmgr.TableKey, want)
	m.Release.InReverse(t, lockmgr.TableKey)
	t.DiscardUndo()
	escalations.Add(m.Host.Stats(), 1)
	return true
}
