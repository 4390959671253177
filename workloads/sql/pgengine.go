package sql

import (
	"slices"

	"interleave/txnproto"
)

// pgEngine reads and locks rows as PostgreSQL's executor does.
type pgEngine struct {
	*genericEngine
	server    *pgServer
	unordered unorderedLocks
}

// serializable reports whether the transaction's isolation level is serializable.
func (en *pgEngine) serializable() bool {
	l := en.run.session.Level(nil)
	return l == txnproto.Serializable || l == txnproto.DefaultLevel && en.server.serializable
}

// HasTransactionSnapshot reports whether the transaction is above read committed.
func (en *pgEngine) HasTransactionSnapshot() bool {
	return en.db.protocol.PromisedTo(en.run.session.Level(nil), en.db.params) != "read-committed"
}

// BeginStatement takes the statement's table locks, if any LOCK TABLE could conflict with them.
func (en *pgEngine) BeginStatement() {
	if st := en.run.statement; en.db.locks.weakest != nil && len(st.tables) > 0 {
		en.lockStatementTables(st)
	}
}

// Annotate marks an operation as SQL, tells a row from an index entry in a write, and logs lock requests.
func (en *pgEngine) Annotate(op *txnproto.Op) {
	op.SQL |= txnproto.FromSQL
	if op.Kind.Writes() {
		op.SQL |= en.db.contents(op.Key)
	}
	en.noteLockRequest(op)
}

// PlanQuery adds a caveat if the server would answer a serializable query from one end of an index.
func (en *pgEngine) PlanQuery(q *query, f *frame) *query {
	q = en.genericEngine.PlanQuery(q, f)
	en.run.caveatIf(q.needsIndexEnd && en.serializable(),
		"min, max and ORDER BY … DESC LIMIT read their whole range; PostgreSQL reads one end of the index and aborts less")
	return q
}

// ChoosePath records an index search of a small table, which the server may scan instead.
func (en *pgEngine) ChoosePath(p *path) *path {
	if !p.sequential() && !p.table.heap.searched && en.mayScan() && !en.disablesIndexes() && en.db.isSmall(p.table) {
		p.table.heap.searched = true
	}
	return en.genericEngine.ChoosePath(p)
}

// ScansSequentially follows enable_indexscan, and the plan that the simulation was told to use.
func (en *pgEngine) ScansSequentially(t *table) bool {
	return en.disablesIndexes() || en.prefersTableScan(t)
}

// disablesIndexes reports whether enable_indexscan is off, in the session or by default.
func (en *pgEngine) disablesIndexes() bool {
	setting := en.run.session.settings.scans.index
	return setting == turnedOff || setting == byDefault && en.server.sequential
}

// ReordersLocks reports whether the plan is adverse, or is a replay with another lock order.
func (en *pgEngine) ReordersLocks() bool {
	return en.db.plans.adverse || en.run.follows(otherLockOrder)
}

// UnionBuffer adds a caveat if the server could push a condition down into the arms of the union.
func (en *pgEngine) UnionBuffer(u *union) (arms int, sorted bool) {
	en.run.caveatIf(u.filtered && en.serializable(),
		"a condition on a UNION in FROM is tested after its queries have run; PostgreSQL may read less and abort less: write it in each query")
	return en.genericEngine.UnionBuffer(u)
}

// ChecksBeforeLocking reports whether the UPDATE assigns a unique key or its table has check constraints.
func (en *pgEngine) ChecksBeforeLocking(m *changing) bool {
	en.unordered.assignsKey = m.assignsKey()
	return m.assignsKey() || len(m.table.checks) > 0
}

// UpdateFlags marks a serializable update that is not heap-only, and so adds an entry to every index.
func (en *pgEngine) UpdateFlags(t *table, old, row []Value) txnproto.SQLFlags {
	if en.serializable() && slices.ContainsFunc(t.indexes, func(x *index) bool { return x.changes(en.db.catalogDB, old, row) }) {
		return txnproto.NewVersion
	}
	return 0
}

// ScanChildren reads the child rows in heap order.
func (en *pgEngine) ScanChildren(p *path, yield func(*txnproto.Row) bool) {
	en.scanPostgres(p, en.run.newFrame(1, nil), 0, true, yield)
}

// SearchesReplacedParent holds at serializable, where the search takes a predicate lock.
func (en *pgEngine) SearchesReplacedParent() bool { return en.serializable() }

// TableWritten records a serializable write for ScanCaveat.
func (en *pgEngine) TableWritten(t *table) { t.heap.written = t.heap.written || en.serializable() }

// RowUpdated passes the row's history of keys on to its new version.
func (en *pgEngine) RowUpdated(old, current txnproto.Value) { en.server.moves.updated(old, current) }

// RowMoved records the new key, so that a statement that waits for the row can follow it.
func (en *pgEngine) RowMoved(old found, to txnproto.Key) {
	en.server.moves.moved(old, to, en.access.readNewest(to).Value)
}
