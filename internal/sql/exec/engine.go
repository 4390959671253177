package exec

import (
	"interleave/internal/sql/catalog"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/plan"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// Engine is a server's access methods: the steps of execution that decide which operations a statement
// sends to the store, and in which order. An engine serves one statement. An implementation embeds
// Generic, and overrides the steps in which its server differs.
type Engine interface {
	lifecycle
	optimizer
	scanner
	modifier
	rowWriter
	observer
}

// lifecycle is the role of an engine at the boundaries of statements and operations.
type lifecycle interface {
	// HasTransactionSnapshot reports whether the first query takes a snapshot for the whole transaction,
	// even if it reads no table.
	HasTransactionSnapshot() bool
	// BeginStatement may wrap the accessor's store until the statement ends.
	BeginStatement()
	// EndStatement is called whether or not the statement has succeeded.
	EndStatement()
	// Annotate adds to an operation what the server's protocol needs to know, before the store gets it.
	Annotate(op *txnproto.Op)
	// RestartTransaction follows a rollback to a savepoint that precedes the transaction's first statement.
	// It reports whether it has released the transaction's snapshot and locks.
	RestartTransaction() bool
}

// optimizer is the role of an engine that makes the planning decisions that depend on run-time state.
type optimizer interface {
	// PlanQuery returns q, or a copy of it with other access paths.
	PlanQuery(q *plan.Query, f *expr.Frame) *plan.Query
	// ChoosePath returns p, or the sequential scan that replaces it.
	ChoosePath(p *plan.Path) *plan.Path
	// ScansSequentially reports whether a table is read without its indexes.
	ScansSequentially(t *catalog.Table) bool
	// ReordersLocks reports whether rows without a specified order are locked in another than the scan order.
	ReordersLocks() bool
	// UnionBuffer returns how many leading arms of a union are read completely before it yields a row,
	// and whether their rows are then sorted.
	UnionBuffer(u *plan.Union) (arms int, sorted bool)
}

// scanner is the role of an engine that reads the relation of one join step. Its Scan methods load each
// row into f and call next with the number of rows, or 1 if that is unknown. They report false if next
// has stopped them. wanted is the number of rows needed, or 0 for all.
type scanner interface {
	ScanTable(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool
	// ScanPath continues the generic ScanTable once that has chosen the access path.
	ScanPath(q *plan.Query, s *plan.Step, p *plan.Path, f *expr.Frame, wanted int, next func(rows int64) bool) bool
	ScanDerived(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool
	// ReadExtremes reports whether it has computed the aggregates of q from the ends of indexes, and
	// passed the result to yield.
	ReadExtremes(q *plan.Query, f *expr.Frame, yield func(*expr.Frame)) bool
	// SearchFlags returns the flags of a lookup in an index.
	SearchFlags(x *catalog.Index) txnproto.SQLFlags
	// LockRow locks a row that the statement has read, and returns its current version.
	LockRow(lock *plan.RowLock, was *expr.RowRef) txnproto.Row
}

// modifier is the role of an engine that runs whole writes.
type modifier interface {
	// Update and Delete return the rows of RETURNING and the number of rows affected.
	Update(m *plan.Write) ([][]value.Value, int)
	Delete(m *plan.Write) ([][]value.Value, int)
	// BeginInsert reports whether each row of INSERT … SELECT is inserted before the next one is read.
	BeginInsert(m *plan.Write) (streams bool)
	// InsertRow inserts a row or resolves its conflict, and returns the number of rows affected. Unless
	// that is 0, the row written is in f.
	InsertRow(m *plan.Write, f *expr.Frame, row []value.Value) int
}

// rowWriter is the role of an engine within the generic implementation of modifier.
type rowWriter interface {
	// TryInsert returns the key of the new row, or that of the row to which ON CONFLICT applies.
	TryInsert(t *catalog.Table, row []value.Value, on *plan.ConflictClause) (key txnproto.Key, inserted bool)
	// InsertKey runs the insert of one row or index entry.
	InsertKey(op txnproto.Op) *txnproto.Result
	// ChecksBeforeLocking reports whether an UPDATE computes and checks a new row before it locks the old one.
	ChecksBeforeLocking(m *plan.Write) bool
	// SkipsUpdate reports whether assigning to the columns of old, which gives row, writes nothing.
	SkipsUpdate(t *catalog.Table, assigned []int, old, row []value.Value) bool
	// UpdateFlags returns the flags of a write that keeps the primary key.
	UpdateFlags(t *catalog.Table, old, row []value.Value) txnproto.SQLFlags
	// ScanChildren yields the rows on the access path of a foreign key's child table, without locking them.
	ScanChildren(p *plan.Path, yield func(*txnproto.Row) bool)
	// SearchesReplacedParent reports whether NO ACTION always looks for another row with a deleted key.
	SearchesReplacedParent() bool
}

// observer is the role of an engine that keeps statistics and version chains.
type observer interface {
	// TableWritten precedes each write of a row, except to the initial rows.
	TableWritten(t *catalog.Table)
	// RowCounted follows the addition (n = 1) or removal (n = -1) of a row, also by a change of its key.
	RowCounted(t *catalog.Table, row []value.Value, n int)
	// RowInserted follows the insertion of a row by INSERT.
	RowInserted(t *catalog.Table, row []value.Value)
	// RowUpdated follows an update that keeps the primary key. Its arguments identify the two row versions.
	RowUpdated(old, current txnproto.Value)
	// RowMoved follows an update that changes the primary key.
	RowMoved(old expr.RowRef, to txnproto.Key)
	// LimitReached is called when a query stops at its LIMIT.
	LimitReached(q *plan.Query)
}
