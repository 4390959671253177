package postgres

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
	"interleave/txnproto/internal/builtin/snapshot/ssi"
)

// serializable is PostgreSQL's SSI. It differs from the protocol ssi in dooming a pivot as soon as its
// dangerous structure is complete. For SQL statements, it also:
//
//   - takes predicate locks on pages and relations;
//   - counts a transaction as read-only only if it is declared so, or has committed without ever writing;
//   - fails only the statement, so that savepoints survive.
type serializable struct {
	SSI        *ssi.Tracker
	engine     *mvcc.Engine
	predicates predicateLocks
	txns       []serializableTxn // by ssi.ID
	readers    []ssi.ID          // scratch
}

type serializableTxn struct {
	sql   bool // it runs SQL statements
	wrote bool // a statement has written, even if that was rolled back
}

func (s *serializable) init(e *mvcc.Engine) {
	s.engine, s.SSI = e, ssi.New(e, s)
	s.predicates = newPredicateLocks(e.Host, s.SSI)
}

// byID returns the element of list for a transaction, and grows the list if necessary.
func byID[T any](list *[]T, id ssi.ID) *T {
	for int(id) >= len(*list) {
		*list = append(*list, *new(T))
	}
	return &(*list)[id]
}

// track is called before each operation of a serializable transaction.
func (s *serializable) track(tx *txnproto.Txn, op *txnproto.Op) {
	if id := s.SSI.Track(tx); fromSQL(op) {
		byID(&s.txns, id).sql = true
		s.SSI.AssumeWrites(id)
	}
}

// read takes the predicate locks for the read of a SQL statement, adds its rw-antidependencies, and
// checks for a dangerous structure. REQUIRES: none of its rows has a prepared writer.
func (s *serializable) read(b *mvcc.Branch) txnproto.Answer {
	op, id := b.Op, s.SSI.Of(b.Tx)
	if op.SQL.Has(txnproto.NewVersion) {
		s.predicates.writeIndex(id, op.Key)
		return s.checkPivot(b)
	}
	snapshot := txnproto.Timestamp(op.Snapshot)
	if op.Newest && op.SQL&^txnproto.OmitPurged == txnproto.FromSQL {
		// The statement read the latest version of this row, not the version in its snapshot.
		snapshot = s.engine.Host.NewestTS()
	}
	s.SSI.SetReadSnapshot(id, snapshot)
	s.predicates.lockRead(id, b)
	if op.Kind == txnproto.Scan || b.Tx.Put(op.Key) == nil {
		if v := s.SSI.RecordRead(b.Tx, op); !v.IsGranted() {
			return failStatement(op, v)
		}
	}
	if !s.hasVersions(mvcc.Keys(op)) { // a doomed transaction fails only when it reads a row
		return txnproto.Granted
	}
	return s.checkPivot(b)
}

// hasVersions reports whether [lo, hi) has a committed row, or one written by a serializable
// transaction.
func (s *serializable) hasVersions(lo, hi txnproto.Key) bool {
	store := s.engine.Host.Store()
	if s.SSI.HasWriter(lo, hi) || store.Present(lo) {
		return true
	}
	if lo+1 == hi {
		return false
	}
	k, ok := store.NextKey(lo)
	return ok && k < hi
}

// write adds the rw-antidependencies of a write that holds its row lock, and checks for a dangerous
// structure.
func (s *serializable) write(b *mvcc.Branch) txnproto.Answer {
	op, id := b.Op, s.SSI.Of(b.Tx)
	if op.SQL.Has(txnproto.TableRow) {
		s.predicates.writeHeap(id, b)
	}
	if op.Kind == txnproto.Insert || op.SQL.Has(txnproto.NewVersion) {
		s.predicates.writeIndex(id, op.Key)
	}
	v, reader := s.SSI.RecordWrite(b.Tx, op.Key)
	if v.IsWaiting() {
		return s.engine.AwaitPrepared(b, reader, op.Key)
	}
	if !v.IsGranted() {
		return failStatement(op, v)
	}
	own := byID(&s.txns, id)
	own.wrote = own.sql
	return s.checkPivot(b)
}

// insertIntoHeap adds the rw-antidependencies of inserting a row into the heap, and checks for a
// dangerous structure. It runs before the insert's unique check.
func (s *serializable) insertIntoHeap(b *mvcc.Branch) txnproto.Answer {
	id := s.SSI.Of(b.Tx)
	s.predicates.writeHeap(id, b)
	byID(&s.txns, id).wrote = true
	return s.checkPivot(b)
}

// failedInsert adds the conflicts that an insert of a duplicate key would have had.
func (s *serializable) failedInsert(b *mvcc.Branch) txnproto.Answer {
	if id := s.SSI.Of(b.Tx); fromSQL(b.Op) {
		s.predicates.writeIndex(id, b.Op.Key)
	} else {
		s.SSI.AddInConflicts(id, b.Op.Key, 0)
	}
	return s.checkPivot(b)
}

func (s *serializable) checkPivot(b *mvcc.Branch) txnproto.Answer {
	return failStatement(b.Op, s.SSI.CheckPivot(b.Tx))
}

// failStatement turns an abort into a statement-level error, if op belongs to a SQL statement.
func failStatement(op *txnproto.Op, v txnproto.Answer) txnproto.Answer {
	if reason, aborted := v.Aborted(); aborted && fromSQL(op) {
		return txnproto.Refuse(reason)
	}
	return v
}

// OnMissedWrite dooms writer if its new inConflict completes a dangerous structure.
func (s *serializable) OnMissedWrite(writer ssi.ID) { s.SSI.DoomIfPivot(writer) }

// OnCommit marks for abort (dooms) each reader that becomes the pivot of a dangerous structure now that
// its writer id has committed. The order matters, because a doomed transaction is ignored in later
// checks. PostgreSQL starts with the oldest rw-antidependency.
func (s *serializable) OnCommit(id ssi.ID) {
	own := byID(&s.txns, id)
	if own.wrote {
		s.SSI.CountAsWriter(id)
	}
	s.readers = s.SSI.AppendReaders(s.readers[:0], id)
	if own.sql {
		slices.Reverse(s.readers)
	}
	for _, reader := range s.readers {
		s.SSI.DoomIfPivot(reader)
	}
}

// OnForget releases the transaction's predicate locks.
func (s *serializable) OnForget(id ssi.ID) {
	*byID(&s.txns, id) = serializableTxn{}
	s.predicates.release(id)
}
