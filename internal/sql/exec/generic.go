package exec

import (
	"interleave/internal/sql/catalog"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/plan"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// GenericEngine is the engine for protocols that model no particular server. It uses only the plain
// operations that every protocol has.
type GenericEngine struct {
	Run    *Run
	DB     *Database
	Access *Accessor
	Reader *Reader
	Writer *Writer
	Keys   *KeyEnforcer
}

// PlanQuery uses an index for ORDER BY … LIMIT if it can.
func (g *GenericEngine) PlanQuery(q *plan.Query, f *expr.Frame) *plan.Query {
	if q.TopN == nil {
		return q
	}
	return g.Reader.planTopN(q, f)
}

// ChoosePath keeps p unless its table is scanned sequentially.
func (g *GenericEngine) ChoosePath(p *plan.Path) *plan.Path {
	if p.Sequential() || !g.Run.engine.ScansSequentially(p.Table) {
		return p
	}
	return &plan.Path{Table: p.Table, Index: &p.Table.Key}
}

// ScansSequentially reports whether the session has turned enable_indexscan off.
func (g *GenericEngine) ScansSequentially(*catalog.Table) bool {
	return g.Run.Session.Settings.Scans.Index == TurnedOff
}

// UnionBuffer sorts the arms from which duplicates are removed.
func (g *GenericEngine) UnionBuffer(u *plan.Union) (arms int, sorted bool) { return u.Distinct, true }

// ScanTable chooses an access path and calls ScanPath.
func (g *GenericEngine) ScanTable(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	return g.Reader.tableRows(q, s, f, wanted, next)
}

// ScanPath locks the rows that it looks up by a unique key, and reads the others without locks.
func (g *GenericEngine) ScanPath(q *plan.Query, s *plan.Step, p *plan.Path, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	return g.Reader.pathRows(q, s, p, f, wanted, next)
}

// ScanDerived runs the subquery as it is written.
func (g *GenericEngine) ScanDerived(q *plan.Query, s *plan.Step, f *expr.Frame, _ int, next func(rows int64) bool) bool {
	return g.Reader.queryRows(q, s, f, next)
}

// LockRow reads the row again with a lock.
func (g *GenericEngine) LockRow(lock *plan.Locking, was *expr.Found) txnproto.Row {
	return g.Access.Do(lock.Op(was.Key)).Row
}

// Update finds all target rows before it changes any.
func (g *GenericEngine) Update(m *plan.Changing) ([][]value.Value, int) { return g.Writer.update(m) }

// Delete finds all target rows before it deletes any.
func (g *GenericEngine) Delete(m *plan.Changing) ([][]value.Value, int) { return g.Writer.delete(m) }

// InsertRow affects at most one row.
func (g *GenericEngine) InsertRow(m *plan.Changing, f *expr.Frame, row []value.Value) int {
	if g.Writer.add(m, f, row) {
		return 1
	}
	return 0
}

// TryInsert writes the row and its index entries, and undoes them on a conflict.
func (g *GenericEngine) TryInsert(t *catalog.Table, row []value.Value, on *plan.Conflict) (key txnproto.Key, inserted bool) {
	return g.Writer.TryInsert(t, row, on)
}

// InsertKey passes the insert to the store.
func (g *GenericEngine) InsertKey(op txnproto.Op) *txnproto.Result { return g.Access.Try(op) }

// ChecksBeforeLocking reports whether the new row decides the lock mode; see Rules.WeakensKeyLocks.
func (g *GenericEngine) ChecksBeforeLocking(m *plan.Changing) bool {
	return g.Run.Rules.WeakensKeyLocks && m.AssignsKey() && len(m.Table.Referred) > 0
}

// ScanChildren reads the path in key order.
func (g *GenericEngine) ScanChildren(p *plan.Path, yield func(*txnproto.Row) bool) {
	g.Access.each(p, g.Run.NewFrame(1, nil), 0, nil, 0, yield)
}

// The generic engine omits the remaining steps.

func (*GenericEngine) HasTransactionSnapshot() bool { return false }

func (*GenericEngine) BeginStatement() {}

func (*GenericEngine) EndStatement() {}

func (*GenericEngine) Annotate(*txnproto.Op) {}

func (*GenericEngine) RestartTransaction() bool { return false }

func (*GenericEngine) ReordersLocks() bool { return false }

func (*GenericEngine) ReadExtremes(*plan.Query, *expr.Frame, func(*expr.Frame)) bool { return false }

func (*GenericEngine) SearchFlags(*catalog.Index) txnproto.SQLFlags { return 0 }

func (*GenericEngine) BeginInsert(*plan.Changing) bool { return false }

func (*GenericEngine) SkipsUpdate(*catalog.Table, []int, []value.Value, []value.Value) bool {
	return false
}

func (*GenericEngine) UpdateFlags(*catalog.Table, []value.Value, []value.Value) txnproto.SQLFlags {
	return 0
}

func (*GenericEngine) SearchesReplacedParent() bool { return false }

func (*GenericEngine) TableWritten(*catalog.Table) {}

func (*GenericEngine) RowCounted(*catalog.Table, []value.Value, int) {}

func (*GenericEngine) RowInserted(*catalog.Table, []value.Value) {}

func (*GenericEngine) RowUpdated(_, _ txnproto.Value) {}

func (*GenericEngine) RowMoved(expr.Found, txnproto.Key) {}

func (*GenericEngine) LimitReached(*plan.Query) {}
