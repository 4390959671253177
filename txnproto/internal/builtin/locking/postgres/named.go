package postgres

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/deadlock"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// namedLocks acquires table and advisory locks, in the modes of lockmgr.NamedLocks.
type namedLocks struct {
	locks  *lockmgr.Manager
	grants [][]namedGrant // by slot, oldest first
}

// namedGrant is one mode in which a transaction holds a table or advisory lock. The lock table keeps
// only the combination of all its modes.
type namedGrant struct {
	key       txnproto.Key
	mode      txnproto.NamedLock
	savepoint int
}

// isNamed reports whether l is a table or advisory lock. lockmgr.NamedLocks encodes each of these with
// a gap mode, which PostgreSQL's row locks never have.
func isNamed(l lockmgr.Lock) bool { return l.Gap != lockmgr.None }

func (n *namedLocks) begin(tx *txnproto.Txn) {
	grants := txnproto.BySlot(&n.grants, tx)
	*grants = (*grants)[:0]
}

// lock requests the table or advisory lock of t's operation. It returns false if t must wait or has
// failed.
func (n *namedLocks) lock(t *lockmgr.Txn) (granted bool) {
	op := t.Op
	if r := n.locks.Table.Find(t, op.Key); r != nil {
		granted = n.addMode(r)
	} else {
		granted = n.locks.Lock(t, op.Key, lockmgr.NamedLocks[op.Named])
	}
	if granted {
		n.grants[t.Slot] = append(n.grants[t.Slot], namedGrant{op.Key, op.Named, t.Tx.Save})
	}
	return granted
}

// addMode requests another mode for holder r. As in ProcSleep (proc.c), the holder joins the queue
// ahead of the first waiter that it blocks. If that waiter blocks it too, the deadlock is reported
// without waiting for deadlock_timeout.
func (n *namedLocks) addMode(r *lockmgr.Request) bool {
	m, t, e, op := n.locks, r.Txn, r.Entry, r.Txn.Op
	held, want := r.Held, lockmgr.NamedLocks[op.Named]
	// In PostgreSQL 15, a NOWAIT request does not jump the queue, unless t already holds exactly this
	// mode.
	yields := op.Wait == txnproto.WaitNot && !e.WaitersAllow(want) &&
		!slices.ContainsFunc(n.grants[t.Slot], func(g namedGrant) bool { return g.key == op.Key && g.mode == op.Named })
	if lockmgr.Covers(held, want) && !yields {
		return true
	}
	if t.Tx.Save > 0 {
		t.RecordUndo(op.Key, held, want)
	}
	m.Table.Work.Checks++
	var ahead lockmgr.Group
	var after, blocked *lockmgr.Request // r goes between these
	for w := range e.Waiters() {
		if lockmgr.Conflict(w.Want, held) {
			blocked = w
			break
		}
		ahead.Add(w.Want)
		after = w
	}
	m.Table.NoteNewBlocker(r, held, want)
	if !yields && ahead.Allows(want) && e.Held.AllowsExcept(held, want) {
		e.SetHeld(r, lockmgr.JoinLocks(held, want))
		return true
	}
	m.Table.EnqueueAfter(r, want, after)
	if blocked != nil && op.Wait != txnproto.WaitNot && lockmgr.Conflict(want, blocked.Held) {
		deadlock.CountCycle(m.Host.Stats(), 2)
		m.Reject(r, txnproto.Deadlock)
		return false
	}
	return m.ResolveConflict(r)
}

// rollbackTo forgets the modes that t was granted since the savepoint.
func (n *namedLocks) rollbackTo(t *lockmgr.Txn, savepoint int) {
	grants := n.grants[t.Slot]
	for len(grants) > 0 && grants[len(grants)-1].savepoint >= savepoint {
		grants = grants[:len(grants)-1]
	}
	n.grants[t.Slot] = grants
}
