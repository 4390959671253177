package client

import (
	"fmt"

	"interleave/txnproto"
)

// Growth tracks the locks that an attempt acquires in its growing phase, in order to detect its lock point: the
// moment after which it needs no further lock. The lock point is reached when every remaining operation is on a
// row that is already locked in a sufficient mode. A scheduler that does not know the lock point must keep all
// locks until the commit request (Bernstein, Hadzilacos and Goodman 1987, chapter 3).
//
// The lock point is not reached while a scan remains, because a scan's locks depend on the rows that exist when it
// runs. Nor is it reached while a rollback to a savepoint remains, because the program may do anything after the
// rollback.
type Growth struct{ held []heldRow }

// heldRow is a shared or exclusive lock on a row.
type heldRow struct {
	key       txnproto.Key
	exclusive bool
}

// Reset forgets all locks.
func (g *Growth) Reset() { g.held = g.held[:0] }

// Mark returns the current position in the list of locks, for Undo.
func (g *Growth) Mark() int { return len(g.held) }

// Undo forgets the locks acquired since the call of Mark that returned the given position.
func (g *Growth) Undo(mark int) { g.held = g.held[:mark] }

// Note records the lock of a granted operation. The argument present is true if the row exists. A read for update of
// an absent row counts only as a shared lock. A later write would insert that row, and an insert also needs a lock
// on the gap.
func (g *Growth) Note(op *txnproto.Op, present bool) {
	switch op.Kind {
	case txnproto.Read, txnproto.LockShared:
		g.held = append(g.held, heldRow{op.Key, false})
	case txnproto.ReadForUpdate, txnproto.LockExclusive:
		g.held = append(g.held, heldRow{op.Key, present})
	case txnproto.Write, txnproto.Modify, txnproto.Insert, txnproto.Delete:
		g.held = append(g.held, heldRow{op.Key, true})
	case txnproto.Scan, txnproto.RollbackTo, txnproto.Sequence, txnproto.Reconnoitre, txnproto.Begin:
	default:
		panic(fmt.Sprintf("client: unknown operation %d", op.Kind))
	}
}

// Covers reports whether the locks held are sufficient for op.
func (g *Growth) Covers(op *txnproto.Op) bool {
	exclusive := false
	switch op.Kind {
	case txnproto.Read, txnproto.LockShared:
	case txnproto.ReadForUpdate, txnproto.LockExclusive, txnproto.Write, txnproto.Modify, txnproto.Insert, txnproto.Delete:
		exclusive = true
	case txnproto.Scan, txnproto.RollbackTo, txnproto.Sequence, txnproto.Reconnoitre, txnproto.Begin:
		return false
	default:
		panic(fmt.Sprintf("client: unknown operation %d", op.Kind))
	}
	for i := len(g.held) - 1; i >= 0; i-- {
		if h := &g.held[i]; h.key == op.Key && (h.exclusive || !exclusive) {
			return true
		}
	}
	return false
}

// CoversAll reports whether the locks held are sufficient for all of ops.
func (g *Growth) CoversAll(ops []txnproto.Op) bool {
	for i := range ops {
		if !g.Covers(&ops[i]) {
			return false
		}
	}
	return true
}
