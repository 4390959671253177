package exec

import (
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Run is the context of a running statement, which all components of its executor share.
type Run struct {
	Session   *Session
	DB        *Database
	Statement *Statement      // nil outside Session.Run
	Rules     *Rules          // the execution rules of the session's dialect
	semantics *expr.Semantics // the semantics of the session's dialect
	engine    Engine
	env       expr.Env

	Simulated     bool      // the statement is in a simulated transaction, not in the schema or a final check
	Writes        bool      // the statement is or contains a write
	Examined      int64     // the number of rows examined so far
	result        RowBuffer // the memory used by the result rows
	Site          LockSite  // the query, insert or cascade now locking rows in a plan-dependent order, or nil
	FirstInsertID int64     // the first value that AUTO_INCREMENT has generated, or 0
}

// NewFrame returns an empty frame for a query with the given number of relations.
func (r *Run) NewFrame(relations int, outer *expr.Frame) *expr.Frame {
	return expr.NewFrame(r.env, relations, outer)
}

// CheckExamined ends a statement that examines, or is about to examine, too many rows.
func (r *Run) CheckExamined(rows int64) {
	rowstore.CheckExamined(rows, r.Session.RowLimit)
}

// checkReadOnly rejects a locking read in a read-only transaction. InnoDB allows shared locks.
func (r *Run) checkReadOnly(q *plan.Query) {
	for at := range q.Relations {
		if l := q.Locks[at]; l != nil && (!r.Rules.ReadOnlySharesLocks || l.Strength == txnproto.ForUpdate) {
			diag.Raise(diag.ReadOnlyTransaction, "cannot execute a locking SELECT in a read-only transaction")
		}
	}
}

// CaveatIf adds a caveat to the database's RuntimeCaveats if the condition holds in a simulated transaction.
func (r *Run) CaveatIf(condition bool, text string) {
	if condition && r.Simulated && !slices.Contains(r.DB.Caveats, text) {
		r.DB.Caveats = append(r.DB.Caveats, text)
	}
}

// NoteUnchanged records an update that left a row as it was. See UpdatedWithoutChange.
func (r *Run) NoteUnchanged(key txnproto.Key) {
	if r.Simulated && len(r.DB.unchanged) < maxUnchanged {
		r.DB.unchanged = append(r.DB.unchanged, key)
	}
}

// LockSite is a query, an INSERT … SELECT or a foreign-key cascade that locks rows in an order that depends on the
// plan.
type LockSite interface {
	// OrderingAdvice tells the user how to make the order deterministic.
	OrderingAdvice() string
}

// lockAt calls lock with r.Site set to site, so that the locks that it requests are attributed to site.
func (r *Run) lockAt(site LockSite, lock func()) {
	outer := r.Site
	r.Site = site
	lock()
	r.Site = outer
}

// RowBuffer estimates the memory of rows that a statement buffers.
type RowBuffer struct{ rowstore.Usage }

// hold counts a row that the statement keeps in memory.
func (u *RowBuffer) hold(f *expr.Frame, row []value.Value) {
	if !f.Env.(*environment).run.Session.Unlimited {
		u.Add("the statement's rows", 64+rowstore.RowBytes(row, 32), f.MinRows)
	}
}

// HoldFrame returns a copy of f, and counts its memory. extra is the number of additional values to count with it.
func (u *RowBuffer) HoldFrame(f *expr.Frame, extra int) *expr.Frame {
	bytes := int64(256 + 32*extra)
	for _, row := range f.Rows {
		bytes += rowstore.RowBytes(row, 32)
	}
	u.Add("the statement's rows", bytes, f.MinRows)
	return f.Clone()
}
