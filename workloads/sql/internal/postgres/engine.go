package postgres

import (
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// engine reads and locks rows as PostgreSQL's executor does.
type engine struct {
	*exec.Generic
	server    *server
	unordered unorderedLocks
}

// serializable reports whether the transaction's isolation level is serializable.
func (en *engine) serializable() bool {
	l := en.Run.Session.Level(nil)
	return l == txnproto.Serializable || l == txnproto.DefaultLevel && en.server.serializable
}

// HasTransactionSnapshot reports whether the transaction is above read committed.
func (en *engine) HasTransactionSnapshot() bool {
	return en.DB.Protocol.PromisedTo(en.Run.Session.Level(nil), en.DB.Params) != "read-committed"
}

// BeginStatement takes the locks of the tables that the statement names.
func (en *engine) BeginStatement() {
	for _, l := range en.Run.Statement.Tables {
		en.Access.LockTable(l.Table, l.Mode)
	}
}

// Annotate marks an operation as coming from SQL, flags a write as that of a table row or of an index entry, and logs
// lock requests.
func (en *engine) Annotate(op *txnproto.Op) {
	op.SQL |= txnproto.FromSQL
	if op.Kind.Writes() {
		op.SQL |= en.DB.KeyFlags(op.Key)
	}
	en.noteLockRequest(op)
}

// PlanQuery plans q as the generic engine does. It adds a caveat if the server would answer a serializable query from
// one end of an index.
func (en *engine) PlanQuery(q *plan.Query, f *expr.Frame) *plan.Query {
	q = en.Generic.PlanQuery(q, f)
	en.Run.CaveatIf(q.ReadsIndexEnd && en.serializable(),
		"min, max and ORDER BY … DESC LIMIT read their whole range; PostgreSQL reads one end of the index and aborts less")
	return q
}

// ChoosePath chooses the path as the generic engine does. It also records an index search of a small table, because
// the server may scan that table instead.
func (en *engine) ChoosePath(p *plan.Path) *plan.Path {
	if !p.IsSequential() && !p.Table.Heap.Searched && en.mayScan() && !en.disablesIndexes() && isSmall(en.DB.Catalog, p.Table) {
		p.Table.Heap.Searched = true
	}
	return en.Generic.ChoosePath(p)
}

// ScansSequentially reports whether t is read without its indexes, because enable_indexscan is off or because the
// simulation uses a plan that scans t.
func (en *engine) ScansSequentially(t *catalog.Table) bool {
	return en.disablesIndexes() || en.prefersTableScan(t)
}

// disablesIndexes reports whether enable_indexscan is off, in the session or by default.
func (en *engine) disablesIndexes() bool {
	setting := en.Run.Session.Settings.Scans.Index
	return setting == exec.Off || setting == exec.Unset && en.server.sequential
}

// ReordersLocks reports whether the protocol has plan=adverse, or the statement is replayed with another lock order.
func (en *engine) ReordersLocks() bool {
	return en.DB.Plans.Adverse || en.Run.Replays(exec.OtherLockOrder)
}

// UnionBuffer buffers as the generic engine does. It adds a caveat if the server could push a condition down into the
// arms of the union.
func (en *engine) UnionBuffer(u *plan.Union) (arms int, sorted bool) {
	en.Run.CaveatIf(u.Filtered && en.serializable(),
		"a condition on a UNION in FROM is tested after its queries have run; PostgreSQL may read less and abort less: write it in each query")
	return en.Generic.UnionBuffer(u)
}

// ChecksBeforeLocking reports whether the UPDATE assigns a unique key or its table has check constraints.
func (en *engine) ChecksBeforeLocking(m *plan.Write) bool {
	en.unordered.assignsKey = m.AssignsKey()
	return m.AssignsKey() || len(m.Table.Checks) > 0
}

// UpdateFlags marks a serializable update that is not heap-only, and so adds an entry to every index.
func (en *engine) UpdateFlags(t *catalog.Table, old, row []value.Value) txnproto.SQLFlags {
	if en.serializable() && slices.ContainsFunc(t.Indexes, func(x *catalog.Index) bool { return x.Changes(en.DB.Catalog, old, row) }) {
		return txnproto.NewVersion
	}
	return 0
}

// ScanChildren reads the child rows in heap order.
func (en *engine) ScanChildren(p *plan.Path, yield func(*txnproto.Row) bool) {
	en.scanUnlocked(p, en.Run.NewFrame(1, nil), 0, true, yield)
}

// SearchesReplacedParent returns true at serializable, where the search takes a predicate lock.
func (en *engine) SearchesReplacedParent() bool { return en.serializable() }

// TableWritten records a serializable write for ScanCaveat.
func (en *engine) TableWritten(t *catalog.Table) {
	t.Heap.Written = t.Heap.Written || en.serializable()
}

// RowUpdated passes the record of the row's earlier primary keys on to its new version.
func (en *engine) RowUpdated(old, current txnproto.Value) { en.server.moves.recordUpdate(old, current) }

// RowMoved records the new key, so that a statement that waits for the row can follow it.
func (en *engine) RowMoved(old expr.RowRef, to txnproto.Key) {
	en.server.moves.recordMove(old, to, en.Access.ReadNewest(to).Value)
}
