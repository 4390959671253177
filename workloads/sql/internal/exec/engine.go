package exec

import (
	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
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

// lifecycle is the part of Engine that is called at the boundaries of statements and operations.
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
	// RestartTransaction is called after a rollback to a savepoint that precedes the transaction's first statement.
	// It reports whether the engine has released the transaction's snapshot and locks.
	RestartTransaction() bool
}

// optimizer is the part of Engine that makes the planning decisions that depend on run-time state.
type optimizer interface {
	// PlanQuery returns q, or a copy of it with other access paths.
	PlanQuery(q *plan.Query, f *expr.Frame) *plan.Query
	// ChoosePath returns p, or the sequential scan that replaces it.
	ChoosePath(p *plan.Path) *plan.Path
	// ScansSequentially reports whether a table is read without its indexes.
	ScansSequentially(t *catalog.Table) bool
	// ReordersLocks reports whether a statement with an unspecified lock order should deviate from scan order.
	ReordersLocks() bool
	// UnionBuffer returns how many leading arms of a union are read completely before it yields a row,
	// and whether their rows are then sorted.
	UnionBuffer(u *plan.Union) (arms int, sorted bool)
}

// scanner is the part of Engine that reads the relation of one join step. Its Scan methods load each row into f and
// call next with the total number of rows in the scan, or 1 if that is unknown. They return false if next has stopped
// the scan. wanted is the number of rows needed, or 0 for all.
type scanner interface {
	ScanTable(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool
	// ScanPath reads the rows on access path p. Generic.ScanTable calls it after choosing p.
	ScanPath(q *plan.Query, s *plan.Step, p *plan.Path, f *expr.Frame, wanted int, next func(rows int64) bool) bool
	ScanDerived(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool
	// ReadExtremes tries to compute the MIN and MAX aggregates of q from the ends of indexes, and to pass the result
	// to yield. It reports whether it has done so.
	ReadExtremes(q *plan.Query, f *expr.Frame, yield func(*expr.Frame)) bool
	// SearchFlags returns the flags of a lookup in an index.
	SearchFlags(x *catalog.Index) txnproto.SQLFlags
	// LockRow locks a row that the statement has read, and returns its current version.
	LockRow(lock *plan.RowLock, was *expr.RowRef) txnproto.Row
}

// modifier is the part of Engine that runs INSERT, UPDATE and DELETE.
type modifier interface {
	// Update and Delete return the rows of RETURNING and the number of rows affected.
	Update(m *plan.Write) ([][]value.Value, int)
	Delete(m *plan.Write) ([][]value.Value, int)
	// BeginInsert reports whether each row of INSERT … SELECT is inserted before the next one is read.
	BeginInsert(m *plan.Write) (streams bool)
	// InsertRow inserts a row or resolves its conflict, and returns the number of rows affected. If any row was
	// affected, f holds the row that was written.
	InsertRow(m *plan.Write, f *expr.Frame, row []value.Value) int
}

// rowWriter is the part of Engine that the generic INSERT, UPDATE and DELETE call for individual rows.
type rowWriter interface {
	// TryInsert tries to insert a row. It returns the key of the new row and true, or the key of the existing row to
	// which ON CONFLICT applies and false.
	TryInsert(t *catalog.Table, row []value.Value, on *plan.ConflictClause) (key txnproto.Key, inserted bool)
	// InsertKey runs the insert of one row or index entry.
	InsertKey(op txnproto.Op) *txnproto.Result
	// ChecksBeforeLocking reports whether an UPDATE computes and checks a new row before it locks the old one.
	ChecksBeforeLocking(m *plan.Write) bool
	// SkipsUpdate reports whether an update of the assigned columns, which turns old into row, needs no write.
	SkipsUpdate(t *catalog.Table, assigned []int, old, row []value.Value) bool
	// UpdateFlags returns the flags of a write that keeps the primary key.
	UpdateFlags(t *catalog.Table, old, row []value.Value) txnproto.SQLFlags
	// EnforcesForeignKeys is called for each write that concerns a foreign key, and reports whether to check or propagate it.
	EnforcesForeignKeys() bool
	// ScanChildren yields the rows on the access path of a foreign key's child table, without locking them.
	ScanChildren(p *plan.Path, yield func(*txnproto.Row) bool)
	// SearchesReplacedParent reports whether a NO ACTION check always searches for another parent row that now has
	// the deleted parent's key.
	SearchesReplacedParent() bool
}

// observer is the part of Engine that is notified of events, to keep statistics and version chains.
type observer interface {
	// TableWritten is called before each write of a row, except while the initial rows are loaded.
	TableWritten(t *catalog.Table)
	// RowCounted is called after a row is added (n = 1) or removed (n = -1). A change of the primary key does both.
	RowCounted(t *catalog.Table, row []value.Value, n int)
	// RowInserted is called after INSERT has inserted a row.
	RowInserted(t *catalog.Table, row []value.Value)
	// RowUpdated is called after an update that keeps the primary key. Its arguments identify the two row versions.
	RowUpdated(old, current txnproto.Value)
	// RowMoved is called after an update that changes the primary key.
	RowMoved(old expr.RowRef, to txnproto.Key)
	// LimitReached is called when a query stops at its LIMIT.
	LimitReached(q *plan.Query)
}
