package client

import (
	"fmt"

	"interleave/txnproto"
	"interleave/txnproto/wire"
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

// Of a session whose controllers let go of rows early:

// foretell looks, before the operation under way is sent, whether it is the attempt's
// last that needs a lock.
func (s *session) foretell() {
	p, ok := s.prog.(txnproto.Foreteller)
	if !ok {
		return
	}
	s.ahead = p.Ahead(s.ahead[:0])
	for _, i := range s.several.left {
		s.ahead = append(s.ahead, s.several.ops[i])
	}
	if s.past {
		if !s.growth.Covers(&s.op) {
			panic(fmt.Sprintf("client: %v attempts to %v key %d, which its program %T did not predeclare", s.tx.ID, s.op.Kind, s.op.Key, s.prog))
		}
		return
	}
	if s.op.Try {
		return // it may bring no lock, and the next one will tell
	}
	mark := s.growth.Mark()
	// Whether a read for update finds a row is not known yet.
	s.growth.Note(&s.op, false)
	s.past = s.growth.CoversAll(s.ahead)
	s.growth.Undo(mark)
	s.untold = s.past
}

// tellLockPoint writes into an operation's message what foretell has found. A scan over
// several shards is the last with its last part.
func (s *session) tellLockPoint(m *wire.Message) {
	if !s.past || s.op.Kind == txnproto.Scan && s.untold && s.nextCovered() >= 0 {
		return
	}
	m.LockPoint = true
	s.addAhead(m)
}

// addAhead adds the operations that may still come at m's shard.
func (s *session) addAhead(m *wire.Message) {
	for i := range s.ahead {
		if s.c.cluster.ShardOf(s.ahead[i].Key) == m.Shard {
			m.Ahead = append(m.Ahead, s.ahead[i])
		}
	}
}

// grown takes the answer to an operation of the program: the locks it has brought, and,
// when it was the last that needed one, the news for the other branches.
func (s *session) grown(r *txnproto.Row) {
	if !r.Skipped {
		s.growth.Note(&s.op, r.Exists)
	}
	if !s.untold {
		return
	}
	s.untold = false
	for i := range s.visited {
		b := &s.visited[i]
		if b.Shard == s.opShard {
			continue // it was told with the operation
		}
		m := s.msg(wire.MsgRelease, b.Shard, b.node)
		m.Slot, m.LockPoint = b.Slot, true
		s.addAhead(m)
		s.c.cluster.FromClient(s.id, m)
	}
}
