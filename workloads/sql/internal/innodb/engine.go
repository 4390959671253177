package innodb

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/indexop"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// engine locks, changes and checks one index record at a time, in the order in which InnoDB does.
type engine struct {
	*exec.Generic
	server    *server
	optimizer optimizer
	modifier  writer

	native      bool // the session's dialect is InnoDB
	locksRanges bool // locking reads use InnoDB's access paths; false while the schema loads

	updating      *plan.Query    // the search of an UPDATE
	target        *catalog.Table // the table that an UPDATE or DELETE changes
	rereadsTarget bool           // MariaDB: a subquery reads the target, so rows are changed after the search
	joinsTarget   bool           // MariaDB: such a subquery makes the UPDATE a multiple-table update
	locksReads    bool           // subqueries lock their rows at every isolation level
	hasView       bool           // below repeatable read: a consistent read has taken the statement's snapshot
}

// RestartTransaction rolls back InnoDB's whole transaction, with its locks and snapshot.
func (en *engine) RestartTransaction() bool {
	if !en.native {
		return false
	}
	restart := indexop.Access{Table: 1, Purpose: indexop.Restart}
	en.Access.Do(txnproto.Op{Kind: txnproto.Scan, End: catalog.MaxRanges << catalog.OffsetBits, Limit: 1, Newest: true, Index: restart})
	return true
}

// PlanQuery lets InnoDB's optimizer plan a locking read, and the generic engine plan any other read.
func (en *engine) PlanQuery(q *plan.Query, f *expr.Frame) *plan.Query {
	if q = en.planConversions(q, f); !en.locksRanges {
		return en.Generic.PlanQuery(q, f)
	}
	if q.TopN != nil && en.lockFor(q, q.Steps[0].Relation) == nil {
		q = en.Generic.PlanQuery(q, f)
	}
	return en.optimizer.planQuery(q, f)
}

// UnionBuffer never sorts. MySQL streams all arms, and MariaDB buffers them all.
func (en *engine) UnionBuffer(u *plan.Union) (arms int, sorted bool) {
	switch {
	case !en.locksRanges:
		return en.Generic.UnionBuffer(u)
	case en.server.mysql:
		return 0, false
	default:
		return len(u.Arms), false
	}
}

// ScanTable uses a cursor for a locking read, and the generic scan for a consistent read.
func (en *engine) ScanTable(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	if s = joinedStep(q, s, f); en.locksRanges {
		if lock := en.lockFor(q, s.Relation); lock != nil {
			return en.lockingScan(q, s, f, lock, wanted, next)
		}
	}
	return en.Generic.ScanTable(q, s, f, wanted, next)
}

func (en *engine) Update(m *plan.Write) ([][]value.Value, int) { return en.modifier.change(m) }

func (en *engine) Delete(m *plan.Write) ([][]value.Value, int) { return en.modifier.change(m) }

// BeginInsert reports that the rows of INSERT … SELECT are inserted as they are read, unless the query reads the
// target table. For INSERT … VALUES, it makes subqueries lock the rows that they read.
func (en *engine) BeginInsert(m *plan.Write) (streams bool) {
	en.checkServer(m)
	en.locksReads = en.locksReads || m.Rows != nil
	return !m.ReadsTarget
}

// InsertRow inserts a row and returns the number of rows affected, which includes the rows that REPLACE or ON
// DUPLICATE KEY UPDATE has replaced.
func (en *engine) InsertRow(m *plan.Write, f *expr.Frame, row []value.Value) int {
	w := &en.modifier
	if !w.insertRow(m, f, row) {
		return 0
	}
	affected := 1 + w.replaced
	w.replaced = 0
	return affected
}

// level returns the isolation level in effect.
func (en *engine) level() txnproto.Level {
	return cmp.Or(en.Run.Session.Level(nil), en.server.level, txnproto.RepeatableRead)
}

func (en *engine) locksGaps() bool { return en.level() >= txnproto.RepeatableRead }

// Annotate applies the statement's NOWAIT and its read view to an operation.
func (en *engine) Annotate(op *txnproto.Op) {
	if !en.locksRanges || en.Run.Statement == nil {
		return
	}
	locks := op.Index.Table != 0
	if locks && en.Run.Statement.NoWait && op.Wait == txnproto.WaitBlock && !en.server.mysql { // MariaDB sets the statement's timeout to 0
		op.Wait = txnproto.WaitNot
	}
	switch {
	case en.hasView:
		op.Index.Flags |= indexop.HasView
	case !locks && !op.Newest && (op.Kind == txnproto.Read || op.Kind == txnproto.Scan) && !en.Run.Statement.OnlyReads() && !en.locksGaps():
		en.hasView, op.Index.Flags = true, indexop.OpensView|indexop.HasView
	}
}

// describeAccess returns the description of an operation on an index, from which the lock manager derives its
// locks.
func describeAccess(x *catalog.Index, p indexop.Purpose, flags indexop.Flags) indexop.Access {
	if !x.Primary() {
		flags |= indexop.Secondary
	}
	return indexop.Access{Table: uint8(x.Table.Key.RangeID + 1), Purpose: p, Flags: flags}
}

// checkServer rejects a write that the server does not accept, and adds a caveat for its AUTO-INC lock.
func (en *engine) checkServer(m *plan.Write) {
	if !en.native {
		return
	}
	if en.checkSubqueries(m); m.Query == nil || m.Tag == "UPDATE" || m.Tag == "DELETE" {
		return
	}
	generates := slices.ContainsFunc(m.Table.Columns, func(c catalog.Column) bool { return c.AutoIncrement })
	en.Run.CaveatIf(!en.server.mysql && generates, "the AUTO-INC table lock that MariaDB holds during INSERT … SELECT is not modelled")
}
