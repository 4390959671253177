package sql

import "interleave/txnproto"

// engine is a server's access methods: the steps of execution that decide which operations a statement
// sends to the store, and in which order. An engine serves one statement. An implementation embeds
// genericEngine, and overrides the steps in which its server differs.
type engine interface {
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
	PlanQuery(q *query, f *frame) *query
	// ChoosePath returns p, or the sequential scan that replaces it.
	ChoosePath(p *path) *path
	// ScansSequentially reports whether a table is read without its indexes.
	ScansSequentially(t *table) bool
	// ReordersLocks reports whether rows without a specified order are locked in another than the scan order.
	ReordersLocks() bool
	// UnionBuffer returns how many leading arms of a union are read completely before it yields a row,
	// and whether their rows are then sorted.
	UnionBuffer(u *union) (arms int, sorted bool)
}

// scanner is the role of an engine that reads the relation of one join step. Its Scan methods load each
// row into f and call next with the number of rows, or 1 if that is unknown. They report false if next
// has stopped them. wanted is the number of rows needed, or 0 for all.
type scanner interface {
	ScanTable(q *query, s *step, f *frame, wanted int, next func(rows int64) bool) bool
	// ScanPath continues the generic ScanTable once that has chosen the access path.
	ScanPath(q *query, s *step, p *path, f *frame, wanted int, next func(rows int64) bool) bool
	ScanDerived(q *query, s *step, f *frame, wanted int, next func(rows int64) bool) bool
	// ReadExtremes reports whether it has computed the aggregates of q from the ends of indexes, and
	// passed the result to yield.
	ReadExtremes(q *query, f *frame, yield func(*frame)) bool
	// SearchFlags returns the flags of a lookup in an index.
	SearchFlags(x *index) txnproto.SQLFlags
	// LockRow locks a row that the statement has read, and returns its current version.
	LockRow(lock *locking, was *found) txnproto.Row
}

// modifier is the role of an engine that runs whole writes.
type modifier interface {
	// Update and Delete return the rows of RETURNING and the number of rows affected.
	Update(m *changing) ([][]Value, int)
	Delete(m *changing) ([][]Value, int)
	// BeginInsert reports whether each row of INSERT … SELECT is inserted before the next one is read.
	BeginInsert(m *changing) (streams bool)
	// InsertRow inserts a row or resolves its conflict, and returns the number of rows affected. Unless
	// that is 0, the row written is in f.
	InsertRow(m *changing, f *frame, row []Value) int
}

// rowWriter is the role of an engine within the generic implementation of modifier.
type rowWriter interface {
	// TryInsert returns the key of the new row, or that of the row to which ON CONFLICT applies.
	TryInsert(t *table, row []Value, on *conflict) (key txnproto.Key, inserted bool)
	// InsertKey runs the insert of one row or index entry.
	InsertKey(op txnproto.Op) *txnproto.Result
	// ChecksBeforeLocking reports whether an UPDATE computes and checks a new row before it locks the old one.
	ChecksBeforeLocking(m *changing) bool
	// SkipsUpdate reports whether assigning to the columns of old, which gives row, writes nothing.
	SkipsUpdate(t *table, assigned []int, old, row []Value) bool
	// UpdateFlags returns the flags of a write that keeps the primary key.
	UpdateFlags(t *table, old, row []Value) txnproto.SQLFlags
	// ScanChildren yields the rows on the access path of a foreign key's child table, without locking them.
	ScanChildren(p *path, yield func(*txnproto.Row) bool)
	// SearchesReplacedParent reports whether NO ACTION always looks for another row with a deleted key.
	SearchesReplacedParent() bool
}

// observer is the role of an engine that keeps statistics and version chains.
type observer interface {
	// TableWritten precedes each write of a row, except to the initial rows.
	TableWritten(t *table)
	// RowCounted follows the addition (n = 1) or removal (n = -1) of a row, also by a change of its key.
	RowCounted(t *table, row []Value, n int)
	// RowInserted follows the insertion of a row by INSERT.
	RowInserted(t *table, row []Value)
	// RowUpdated follows an update that keeps the primary key. Its arguments identify the two row versions.
	RowUpdated(old, current txnproto.Value)
	// RowMoved follows an update that changes the primary key.
	RowMoved(old found, to txnproto.Key)
	// LimitReached is called when a query stops at its LIMIT.
	LimitReached(q *query)
}

// genericEngine is the engine for protocols that model no particular server. It uses only the plain
// operations that every protocol has.
type genericEngine struct {
	run    *run
	db     *execDatabase
	access *accessor
	reader *reader
	writer *writer
	keys   *keyEnforcer
}

// PlanQuery uses an index for ORDER BY … LIMIT if it can.
func (g *genericEngine) PlanQuery(q *query, f *frame) *query {
	if q.topN == nil {
		return q
	}
	return g.reader.planTopN(q, f)
}

// ChoosePath keeps p unless its table is scanned sequentially.
func (g *genericEngine) ChoosePath(p *path) *path {
	if p.sequential() || !g.run.engine.ScansSequentially(p.table) {
		return p
	}
	return &path{table: p.table, index: &p.table.key}
}

// ScansSequentially reports whether the session has turned enable_indexscan off.
func (g *genericEngine) ScansSequentially(*table) bool {
	return g.run.session.settings.scans.index == turnedOff
}

// UnionBuffer sorts the arms from which duplicates are removed.
func (g *genericEngine) UnionBuffer(u *union) (arms int, sorted bool) { return u.distinct, true }

// ScanTable chooses an access path and calls ScanPath.
func (g *genericEngine) ScanTable(q *query, s *step, f *frame, wanted int, next func(rows int64) bool) bool {
	return g.reader.tableRows(q, s, f, wanted, next)
}

// ScanPath locks the rows that it looks up by a unique key, and reads the others without locks.
func (g *genericEngine) ScanPath(q *query, s *step, p *path, f *frame, wanted int, next func(rows int64) bool) bool {
	return g.reader.pathRows(q, s, p, f, wanted, next)
}

// ScanDerived runs the subquery as it is written.
func (g *genericEngine) ScanDerived(q *query, s *step, f *frame, _ int, next func(rows int64) bool) bool {
	return g.reader.queryRows(q, s, f, next)
}

// LockRow reads the row again with a lock.
func (g *genericEngine) LockRow(lock *locking, was *found) txnproto.Row {
	return g.access.do(lock.op(was.key)).Row
}

// Update finds all target rows before it changes any.
func (g *genericEngine) Update(m *changing) ([][]Value, int) { return g.writer.update(m) }

// Delete finds all target rows before it deletes any.
func (g *genericEngine) Delete(m *changing) ([][]Value, int) { return g.writer.delete(m) }

// InsertRow affects at most one row.
func (g *genericEngine) InsertRow(m *changing, f *frame, row []Value) int {
	if g.writer.add(m, f, row) {
		return 1
	}
	return 0
}

// TryInsert writes the row and its index entries, and undoes them on a conflict.
func (g *genericEngine) TryInsert(t *table, row []Value, on *conflict) (key txnproto.Key, inserted bool) {
	return g.writer.tryInsert(t, row, on)
}

// InsertKey passes the insert to the store.
func (g *genericEngine) InsertKey(op txnproto.Op) *txnproto.Result { return g.access.try(op) }

// ChecksBeforeLocking reports whether the new row decides the lock mode; see execRules.WeakensKeyLocks.
func (g *genericEngine) ChecksBeforeLocking(m *changing) bool {
	return g.run.rules.WeakensKeyLocks && m.assignsKey() && len(m.table.referred) > 0
}

// ScanChildren reads the path in key order.
func (g *genericEngine) ScanChildren(p *path, yield func(*txnproto.Row) bool) {
	g.access.each(p, g.run.newFrame(1, nil), 0, nil, 0, yield)
}

// The generic engine omits the remaining steps.

func (*genericEngine) HasTransactionSnapshot() bool                           { return false }
func (*genericEngine) BeginStatement()                                        {}
func (*genericEngine) EndStatement()                                          {}
func (*genericEngine) Annotate(*txnproto.Op)                                  {}
func (*genericEngine) RestartTransaction() bool                               { return false }
func (*genericEngine) ReordersLocks() bool                                    { return false }
func (*genericEngine) ReadExtremes(*query, *frame, func(*frame)) bool         { return false }
func (*genericEngine) SearchFlags(*index) txnproto.SQLFlags                   { return 0 }
func (*genericEngine) BeginInsert(*changing) bool                             { return false }
func (*genericEngine) SkipsUpdate(*table, []int, []Value, []Value) bool       { return false }
func (*genericEngine) UpdateFlags(*table, []Value, []Value) txnproto.SQLFlags { return 0 }
func (*genericEngine) SearchesReplacedParent() bool                           { return false }
func (*genericEngine) TableWritten(*table)                                    {}
func (*genericEngine) RowCounted(*table, []Value, int)                        {}
func (*genericEngine) RowInserted(*table, []Value)                            {}
func (*genericEngine) RowUpdated(_, _ txnproto.Value)                         {}
func (*genericEngine) RowMoved(found, txnproto.Key)                           {}
func (*genericEngine) LimitReached(*query)                                    {}
