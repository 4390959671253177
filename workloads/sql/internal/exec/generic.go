package exec

import (
	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// Generic is the engine for protocols that model no particular server. It uses only the plain
// operations that every protocol has.
type Generic struct {
	Run    *Run
	DB     *Database
	Access *Accessor
	Reader *Reader
	Writer *Writer
	Keys   *KeyEnforcer
}

// PlanQuery uses an index for ORDER BY … LIMIT if it can.
func (g *Generic) PlanQuery(q *plan.Query, f *expr.Frame) *plan.Query {
	if q.TopN == nil {
		return q
	}
	return g.Reader.planTopN(q, f)
}

// ChoosePath keeps p unless its table is scanned sequentially.
func (g *Generic) ChoosePath(p *plan.Path) *plan.Path {
	if p.IsSequential() || !g.Run.engine.ScansSequentially(p.Table) {
		return p
	}
	return &plan.Path{Table: p.Table, Index: &p.Table.Key}
}

// ScansSequentially reports whether the session has turned enable_indexscan off.
func (g *Generic) ScansSequentially(*catalog.Table) bool {
	return g.Run.Session.Settings.Scans.Index == Off
}

// UnionBuffer buffers and sorts the rows of the arms from which duplicates are removed.
func (g *Generic) UnionBuffer(u *plan.Union) (arms int, sorted bool) { return u.Distinct, true }

// ScanTable chooses an access path and calls ScanPath.
func (g *Generic) ScanTable(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	return g.Reader.tableRows(q, s, f, wanted, next)
}

// ScanPath locks the rows that it looks up by a unique key, and reads the others without locks.
func (g *Generic) ScanPath(q *plan.Query, s *plan.Step, p *plan.Path, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	return g.Reader.pathRows(q, s, p, f, wanted, next)
}

// ScanDerived runs the subquery as it is written.
func (g *Generic) ScanDerived(q *plan.Query, s *plan.Step, f *expr.Frame, _ int, next func(rows int64) bool) bool {
	return g.Reader.queryRows(q, s, f, next)
}

// LockRow reads the row again with a lock.
func (g *Generic) LockRow(lock *plan.RowLock, was *expr.RowRef) txnproto.Row {
	return g.Access.Do(lock.Op(was.Key)).Row
}

// Update finds all target rows before it changes any.
func (g *Generic) Update(m *plan.Write) ([][]value.Value, int) { return g.Writer.update(m) }

// Delete finds all target rows before it deletes any.
func (g *Generic) Delete(m *plan.Write) ([][]value.Value, int) { return g.Writer.delete(m) }

// InsertRow affects at most one row.
func (g *Generic) InsertRow(m *plan.Write, f *expr.Frame, row []value.Value) int {
	if g.Writer.insertRow(m, f, row) {
		return 1
	}
	return 0
}

// TryInsert writes the row and its index entries, and undoes them on a conflict.
func (g *Generic) TryInsert(t *catalog.Table, row []value.Value, on *plan.ConflictClause) (key txnproto.Key, inserted bool) {
	return g.Writer.TryInsert(t, row, on)
}

// InsertKey passes the insert to the store.
func (g *Generic) InsertKey(op txnproto.Op) *txnproto.Result { return g.Access.Try(op) }

// ChecksBeforeLocking reports whether the new row decides the lock mode; see Rules.WeakensKeyLocks.
func (g *Generic) ChecksBeforeLocking(m *plan.Write) bool {
	return g.Run.Rules.WeakensKeyLocks && m.AssignsKey() && len(m.Table.ReferencedBy) > 0
}

// EnforcesForeignKeys returns true.
func (*Generic) EnforcesForeignKeys() bool { return true }

// ScanChildren reads the path in key order.
func (g *Generic) ScanChildren(p *plan.Path, yield func(*txnproto.Row) bool) {
	g.Access.scanPath(p, g.Run.NewFrame(1, nil), 0, nil, 0, yield)
}

// HasTransactionSnapshot returns false, because the first read takes the snapshot.
func (*Generic) HasTransactionSnapshot() bool { return false }

// BeginStatement does nothing.
func (*Generic) BeginStatement() {}

// EndStatement does nothing.
func (*Generic) EndStatement() {}

// Annotate adds nothing.
func (*Generic) Annotate(*txnproto.Op) {}

// RestartTransaction returns false: the transaction keeps its snapshot and locks.
func (*Generic) RestartTransaction() bool { return false }

// ReordersLocks returns false: rows are locked in scan order.
func (*Generic) ReordersLocks() bool { return false }

// ReadExtremes leaves all aggregates to the Reader.
func (*Generic) ReadExtremes(*plan.Query, *expr.Frame, func(*expr.Frame)) bool { return false }

// SearchFlags returns no flags.
func (*Generic) SearchFlags(*catalog.Index) txnproto.SQLFlags { return 0 }

// BeginInsert returns false: all rows of the query are read before any is inserted.
func (*Generic) BeginInsert(*plan.Write) bool { return false }

// SkipsUpdate returns false: every update writes its row.
func (*Generic) SkipsUpdate(*catalog.Table, []int, []value.Value, []value.Value) bool { return false }

// UpdateFlags returns no flags.
func (*Generic) UpdateFlags(*catalog.Table, []value.Value, []value.Value) txnproto.SQLFlags { return 0 }

// SearchesReplacedParent returns false: NO ACTION searches for another parent only if the key may have been reused.
func (*Generic) SearchesReplacedParent() bool { return false }

// TableWritten does nothing.
func (*Generic) TableWritten(*catalog.Table) {}

// RowCounted does nothing.
func (*Generic) RowCounted(*catalog.Table, []value.Value, int) {}

// RowInserted does nothing.
func (*Generic) RowInserted(*catalog.Table, []value.Value) {}

// RowUpdated does nothing.
func (*Generic) RowUpdated(_, _ txnproto.Value) {}

// RowMoved does nothing.
func (*Generic) RowMoved(expr.RowRef, txnproto.Key) {}

// LimitReached does nothing.
func (*Generic) LimitReached(*plan.Query) {}
