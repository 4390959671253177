package client

import (
	"fmt"

	"interleave/txnproto"
)

// Growth is what a session knows of the locks that its attempt holds: enough to say when
// it has reached its lock point, from which on it needs no other (Bernstein,
// Hadzilacos, Goodman 1987, ch. 3: a scheduler that does not learn of it must wait for the
// commit request). That is when every operation that may still come is on a row that
// an earlier one has locked as strongly.
//
// A scan that may still come is in the way of it, since what it locks depends on the rows
// that are there by then; and so is a rollback to a savepoint, after which the program
// may do anything. A program that foretells nothing is at its lock point when it asks to commit.
type Growth struct{ held []heldRow }

// heldRow is a row that is locked, exclusively or shared.
type heldRow struct {
	key       txnproto.Key
	exclusive bool
}

// Reset forgets everything.
func (g *Growth) Reset() { g.held = g.held[:0] }

// Mark returns where the growth stands; Undo goes back there: locks taken since are given up.
func (g *Growth) Mark() int { return len(g.held) }

// Undo goes back to a mark.
func (g *Growth) Undo(mark int) { g.held = g.held[:mark] }

// Note takes an operation that is granted. present says that a row was found there: of an
// absent row nobody holds what it takes to write it, which is the gap around.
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

// Covers reports whether op needs no lock that is not held.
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

// CoversAll reports whether none of ops needs a lock that is not held.
func (g *Growth) CoversAll(ops []txnproto.Op) bool {
	for i := range ops {
		if !g.Covers(&ops[i]) {
			return false
		}
	}
	return true
}
