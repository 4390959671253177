package sql

import (
	"interleave/internal/sql/indexop"
	"interleave/txnproto"
)

// innodbEngine locks, changes and checks one index record at a time, in the order in which InnoDB does.
type innodbEngine struct {
	*genericEngine
	server    *innodbServer
	optimizer innodbOptimizer
	modifier  innodbWriter

	native      bool // the session's dialect is this one
	locksRanges bool // locking reads use InnoDB's access paths; false while the schema loads

	updating      *query // the search of an UPDATE
	target        *table // of an UPDATE or DELETE
	rereadsTarget bool   // MariaDB: a subquery reads the target, so rows are changed after the search
	joinsTarget   bool   // MariaDB: that makes an UPDATE run as a multiple-table one
	locksReads    bool   // subqueries lock their rows at every isolation level
	hasView       bool   // below repeatable read: a consistent read has taken the statement's snapshot
}

// innodbOptimizer chooses the access paths of locking reads, by the current contents of their tables.
type innodbOptimizer struct {
	run    *run
	db     *execDatabase
	access *accessor
	reader *reader
	server *innodbServer
	engine *innodbEngine
}

// innodbWriter inserts, updates and deletes rows index by index, and enforces foreign keys as it does so.
type innodbWriter struct {
	run    *run
	db     *execDatabase
	access *accessor
	reader *reader
	writer *writer
	keys   *keyEnforcer
	server *innodbServer
	engine *innodbEngine

	cascading *reference // the foreign key being cascaded, whose parent is not yet written
	reserved  reservedIDs
	replaced  int // rows that count as affected in addition to the one being inserted
}

// RestartTransaction rolls back InnoDB's whole transaction, with its locks and snapshot.
func (en *innodbEngine) RestartTransaction() bool {
	if !en.native {
		return false
	}
	restart := indexop.Access{Table: 1, Purpose: indexop.Restart}
	en.access.do(txnproto.Op{Kind: txnproto.Scan, End: mostRanges << placeBits, Limit: 1, Newest: true, Index: restart})
	return true
}

// PlanQuery leaves a locking read to the optimizer.
func (en *innodbEngine) PlanQuery(q *query, f *frame) *query {
	if !en.locksRanges {
		return en.genericEngine.PlanQuery(q, f)
	}
	if q.topN != nil && en.innodbLock(q, q.steps[0].part) == nil {
		q = en.genericEngine.PlanQuery(q, f)
	}
	return en.optimizer.innodbPlan(q, f)
}

// UnionBuffer never sorts. MySQL streams all arms, and MariaDB buffers them all.
func (en *innodbEngine) UnionBuffer(u *union) (arms int, sorted bool) {
	switch {
	case !en.locksRanges:
		return en.genericEngine.UnionBuffer(u)
	case en.server.mysql:
		return 0, false
	default:
		return len(u.arms), false
	}
}

// ScanTable uses a cursor for a locking read, and the generic scan for a consistent read.
func (en *innodbEngine) ScanTable(q *query, s *step, f *frame, wanted int, next func(rows int64) bool) bool {
	if en.locksRanges {
		if lock := en.innodbLock(q, s.part); lock != nil {
			return en.innodbRows(q, s, f, lock, wanted, next)
		}
	}
	return en.genericEngine.ScanTable(q, s, f, wanted, next)
}

func (en *innodbEngine) Update(m *changing) ([][]Value, int) { return en.modifier.innodbChange(m) }
func (en *innodbEngine) Delete(m *changing) ([][]Value, int) { return en.modifier.innodbChange(m) }

// BeginInsert streams the rows of a query unless that reads the target. Subqueries in VALUES lock their rows.
func (en *innodbEngine) BeginInsert(m *changing) (streams bool) {
	en.checkServer(m)
	en.locksReads = en.locksReads || m.rows != nil
	return !m.readsTarget
}

// InsertRow also counts the rows that REPLACE or ON DUPLICATE KEY UPDATE has replaced.
func (en *innodbEngine) InsertRow(m *changing, f *frame, row []Value) int {
	w := &en.modifier
	if !w.innodbAdd(m, f, row) {
		return 0
	}
	affected := 1 + w.replaced
	w.replaced = 0
	return affected
}
