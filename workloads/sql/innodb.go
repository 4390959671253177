package sql

import (
	"slices"

	"interleave/internal/sql/indexop"
	"interleave/txnproto"
)

// InnoDB's access methods. Statements are compiled and evaluated as in every dialect, but they
// lock, change and check one index record at a time, in the order in which the server does. Which
// locks each operation takes is decided by the lock manager (locking.NextKeys).
//
//	innodbscan.go      locking reads, and the searches of UPDATE and DELETE
//	innodbplan.go      access paths; innodbbackward.go reads an index from its end
//	innodbfractions.go searches for a fraction in an integer column
//	innodbextremes.go  MIN and MAX
//	innodbsubquery.go  subqueries; innodbderived.go has those in FROM
//	innodbwrite.go     inserts, updates and deletes, index by index
//	innodbkeys.go      foreign keys

// innodbState is the part of a running statement that only InnoDB needs.
type innodbState struct {
	updating      *query     // the search of an UPDATE
	cascading     *reference // its parent is not yet written
	target        *table     // of an UPDATE or DELETE
	rereadsTarget bool       // MariaDB: a subquery reads it, so rows are changed after the search
	joinsTarget   bool       // so it runs the UPDATE as a multiple-table one
	locksReads    bool       // its subqueries lock at every isolation level
	hasView       bool       // below repeatable read: a consistent read has taken the statement's snapshot
	reserved      reservedIDs
	replaced      int // counts as affected, beyond one for each row of an INSERT
}

// innodb reports whether InnoDB's access methods apply. They also load its schema.
func (r *running) innodb() bool {
	return r.Dialect.LocksRanges || r.db.dialect == InnoDB && !r.simulated()
}

func (r *running) mysql() bool {
	s := &r.db.system
	return s.protocol != nil && InnoDB.isSystem(s.protocol.Name) && s.params.Choice("server") != "mariadb"
}

func (r *running) mysql9() bool {
	return r.mysql() && r.db.system.params.Choice("server") == "mysql"
}

// checksKeysFirst reports whether foreign keys are enforced above the storage engine, before a row
// is written, as they are since MySQL 9.6.
func (r *running) checksKeysFirst() bool { return r.mysql9() }

// checksSnapshot reports whether innodb_snapshot_isolation is on, which disables semi-consistent reads.
func (r *running) checksSnapshot() bool {
	s := &r.db.system
	return s.protocol != nil && InnoDB.isSystem(s.protocol.Name) && s.params.Bool("innodb_snapshot_isolation") && !r.mysql()
}

// restartEngine follows a rollback to a savepoint that was set before the transaction's first
// statement. The server then rolls back InnoDB's whole transaction, with its locks and snapshot.
func (r *running) restartEngine() {
	restart := indexop.Access{Table: 1, Purpose: indexop.Restart}
	r.do(txnproto.Op{Kind: txnproto.Scan, End: mostRanges << placeBits, Limit: 1, Newest: true, Index: restart})
}

// innodbLevel is the isolation level in effect.
func (r *running) innodbLevel() txnproto.Level {
	s := &r.db.system
	if l := r.Level(nil); l != txnproto.DefaultLevel {
		return l
	}
	if s.protocol != nil && InnoDB.isSystem(s.protocol.Name) {
		switch s.params.Choice("transaction_isolation") {
		case "read-uncommitted":
			return txnproto.ReadUncommitted
		case "read-committed":
			return txnproto.ReadCommitted
		case "serializable":
			return txnproto.Serializable
		}
	}
	return txnproto.RepeatableRead
}

func (r *running) locksGaps() bool { return r.innodbLevel() >= txnproto.RepeatableRead }

// applyStatementState adds to an operation what depends on the rest of a locking statement.
func (r *running) applyStatementState(op *txnproto.Op) {
	locks := op.Index.Table != 0
	if locks && r.statement.noWait && op.Wait == txnproto.WaitBlock && !r.mysql() { // MariaDB sets the statement's timeout to 0
		op.Wait = txnproto.WaitNot
	}
	switch {
	case r.hasView:
		op.Index.Flags |= indexop.HasView
	case !locks && !op.Newest && (op.Kind == txnproto.Read || op.Kind == txnproto.Scan) && !r.statement.OnlyReads() && !r.locksGaps():
		r.hasView, op.Index.Flags = true, indexop.OpensView|indexop.HasView
	}
}

// access describes an operation on the index.
func (x *index) access(p indexop.Purpose, flags indexop.Flags) indexop.Access {
	if !x.primary() {
		flags |= indexop.Secondary
	}
	return indexop.Access{Table: uint8(x.table.key.number + 1), Purpose: p, Flags: flags}
}

// indexForeignKeys adds an index for each foreign key that has none. It counts as part of CREATE
// TABLE, so a row's entry in it is written before those in indexes that were added later.
func (d *Database) indexForeignKeys() {
	c := d.newCompiler(&Statement{})
	for _, t := range d.tables {
		for _, f := range t.refers {
			if f.deferred {
				raise(NotSupported, "foreign key %q is INITIALLY DEFERRED: InnoDB has only immediate constraints", f.name)
			}
			if f.childIndex() == nil {
				x := &index{name: f.name, columns: f.columns}
				c.addIndex(t, x)
				last := len(t.indexes) - 1
				t.indexes = slices.Insert(t.indexes[:last], min(t.declaredIndexes, last), x)
				t.declaredIndexes++
			}
		}
	}
}

// allIndexes yields the clustered index and then the others, in the order in which InnoDB writes them.
func (t *table) allIndexes(yield func(*index) bool) {
	if yield(&t.key) {
		slices.Values(t.indexes)(yield)
	}
}

// childIndex returns the first index that starts with the columns of a foreign key, or nil.
func (f *reference) childIndex() *index {
	for x := range f.from.allIndexes {
		if x.where == nil && len(x.columns) >= len(f.columns) && slices.Equal(x.columns[:len(f.columns)], f.columns) {
			return x
		}
	}
	return nil
}
