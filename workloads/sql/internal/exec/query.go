package exec

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Reader runs queries.
type Reader struct {
	run    *Run
	db     *Database
	access *Accessor
	writer *Writer // for data-modifying WITH queries

	results map[nodes.Node]*CachedRows // the cached results of uncorrelated subqueries and WITH queries
	current nodes.Node                 // the WITH query or subquery that is running, or nil for the statement itself
}

// RefTo returns a reference to the stored version of a row.
func RefTo(row *txnproto.Row, locked bool) expr.RowRef {
	return expr.RowRef{Key: row.Key, Version: row.Value, Locked: locked, Own: row.Own}
}

// Query yields each result row of q, with the frame that it was computed from. wanted is the number of rows
// needed, or 0 for all.
func (r *Reader) Query(q *plan.Query, outer *expr.Frame, wanted int, yield func(*expr.Frame, []value.Value) bool) {
	if r.run.Session.readOnly {
		r.run.checkReadOnly(q)
	}
	if q.Source != nil {
		r.sourceRows(q.Source, yield)
		return
	}
	f := r.run.NewFrame(len(q.Relations), outer)
	if q.Values != nil {
		for _, l := range q.Values {
			if !yield(f, expr.Evaluate(l, f)) {
				return
			}
		}
		return
	}
	q = r.run.engine.PlanQuery(q, f)
	offset, limit := r.OffsetAndLimit(q, f)
	if limit == 0 {
		return
	}
	if q.Rescannable && r.run.Replays(RescannedSubquery) {
		limit = -1 // without the limit, the subquery finds as many rows as repeated runs could
	}
	out := &resultSink{q: q, skip: offset, remaining: limit, yield: yield}
	reorders := q.UnorderedLocks && r.run.engine.ReordersLocks()
	keep := func() bool {
		out.buffer(f)
		return true
	}
	switch {
	case q.Grouped:
		if !r.run.engine.ReadExtremes(q, f, out.buffer) {
			r.groups(q, f, out.buffer)
		}
		out.sort()
	case r.run.Replays(LimitInHeapOrder) && q.LimitsUnordered():
		r.join(q, f, 0, keep)
		out.sortByHeap()
	case len(q.Sort) > 0 && (!q.Sorted || r.run.engine.ScansSequentially(q.Steps[0].Path.Table) || !q.InOrder(f)):
		r.join(q, f, 0, keep)
		out.sort()
	default:
		if limit > 0 && !q.Distinct {
			wanted = offset + limit
		}
		if !reorders {
			r.join(q, f, wanted, func() bool { return out.add(r, f) })
			return
		}
		more := r.join(q, f, wanted, func() bool {
			return keep() && (len(out.rows) != wanted || out.flush(r, reorders))
		})
		if !more {
			return
		}
	}
	out.flush(r, reorders)
}

// OffsetAndLimit evaluates OFFSET and LIMIT. The limit is -1 if there is none.
func (r *Reader) OffsetAndLimit(q *plan.Query, f *expr.Frame) (offset, limit int) {
	number := func(e *expr.Expr, what string) int {
		v := value.Convert(e.Eval(f), value.Int, "bigint")
		if v.Int() < 0 && e == q.Offset {
			diag.Raise("2201X", "OFFSET must not be negative")
		}
		if !v.IsNull() && v.Int() < 0 {
			diag.Raise(diag.InvalidLimit, "%s must not be negative", what)
		}
		return int(min(v.Int(), 1<<40))
	}
	limit = -1
	if q.Limit != nil && !q.Limit.Eval(f).IsNull() {
		limit = number(q.Limit, "LIMIT")
	}
	if q.Offset != nil {
		offset = number(q.Offset, "OFFSET")
	}
	return offset, limit
}

// join runs a nested-loop join. It loads each matching combination of rows into f and calls yield. It reports
// false if yield has stopped it.
func (r *Reader) join(q *plan.Query, f *expr.Frame, wanted int, yield func() bool) bool {
	times := int64(1)
	if wanted > 0 && wanted <= rowstore.MaxExamined {
		times = 0 // the join may stop early, so its size is unknown
	}
	return !expr.AllTrue(q.ConstantConditions, f) || r.JoinFrom(q, f, 0, wanted, times, yield)
}

// JoinFrom runs the join, starting at q.Steps[depth]. times is the total number of times that this step will run, or
// 0 if that is unknown. With that number, a join that will exceed the row limit can fail at its first row.
func (r *Reader) JoinFrom(q *plan.Query, f *expr.Frame, depth, wanted int, times int64, yield func() bool) bool {
	if depth == len(q.Steps) {
		if !q.Grouped && !q.Distinct && q.Limit == nil && q.Offset == nil && q.Locks == nil {
			f.MinRows = times
		}
		return yield()
	}
	s := &q.Steps[depth]
	if len(q.Steps) > 1 && depth > 0 {
		wanted = 0
	}
	matched := false
	next := func(rows int64) bool {
		r.run.Examined++
		total := times * rows
		r.run.CheckExamined(max(r.run.Examined, total))
		if len(s.On)+len(s.Filters) > 0 {
			total = min(total, 1)
		}
		if !expr.AllTrue(s.On, f) {
			return true
		}
		matched = true
		return !expr.AllTrue(s.Filters, f) || r.JoinFrom(q, f, depth+1, wanted, total, yield)
	}
	if !r.relationRows(q, s, f, wanted, next) {
		return false
	}
	f.Rows[s.Relation] = nil
	if s.Outer && !matched && expr.AllTrue(s.Filters, f) {
		return r.JoinFrom(q, f, depth+1, wanted, 0, yield)
	}
	return true
}

// relationRows loads each candidate row of a step's relation into f, and calls next with the number of such
// rows, or 1 if that is unknown.
func (r *Reader) relationRows(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	p := q.Relations[s.Relation]
	switch {
	case q.Union != nil:
		return r.unionRows(q.Union, f.Outer, wanted, func(row []value.Value) bool {
			f.Rows[s.Relation] = row
			return next(1)
		})
	case p.Series != nil:
		from, to, by := p.Series[0].Eval(f), p.Series[1].Eval(f), value.NewInt(1)
		if len(p.Series) > 2 {
			by = p.Series[2].Eval(f)
		}
		if from.IsNull() || to.IsNull() || by.IsNull() {
			return true
		}
		if by.Int() == 0 {
			diag.Raise(diag.InvalidParameter, "step size cannot equal zero")
		}
		rows := plan.SeriesLength(from.Int(), to.Int(), by.Int())
		for i := range rows {
			f.Rows[s.Relation] = []value.Value{value.NewInt(from.Int() + i*by.Int())}
			if !next(rows) {
				return false
			}
		}
		return true
	case p.Derived != nil:
		return r.run.engine.ScanDerived(q, s, f, wanted, next)
	case p.Query != nil:
		return r.queryRows(q, s, f, next)
	default:
		return r.run.engine.ScanTable(q, s, f, wanted, next)
	}
}

// queryRows implements relationRows for a subquery in FROM.
func (r *Reader) queryRows(q *plan.Query, s *plan.Step, f *expr.Frame, next func(rows int64) bool) bool {
	more := true
	r.Query(q.Relations[s.Relation].Query, f.Outer, 0, func(inner *expr.Frame, row []value.Value) bool {
		f.Rows[s.Relation] = row
		more = next(max(inner.MinRows, 1))
		return more
	})
	return more
}

// tableRows implements relationRows for a table. It chooses the access path, and lets the engine scan it.
func (r *Reader) tableRows(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	if r.usesArms(s, wanted) {
		return r.armRows(s, f, next)
	}
	p := r.run.engine.ChoosePath(s.Path)
	r.run.NoteAccess(p)
	return r.run.engine.ScanPath(q, s, p, f, wanted, next)
}

// pathRows reads the rows on an access path. For a locking query, it locks the rows that it looks up by a unique key.
// lockRows locks the other rows later.
func (r *Reader) pathRows(q *plan.Query, s *plan.Step, p *plan.Path, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	lock := q.Locks[s.Relation]
	locked := lock != nil && p.IsUniqueLookup()
	var flags txnproto.SQLFlags
	if !locked {
		if lock != nil && lock.Wait == txnproto.WaitSkip && q.Limit != nil {
			flags = txnproto.Candidate
		}
		lock = nil
	}
	var rows int64
	return r.access.scanPath(p, f, wanted, lock, flags, func(row *txnproto.Row) bool {
		f.Refs[s.Relation] = RefTo(row, locked)
		f.Rows[s.Relation] = r.db.ReadRow(p.Table, row)
		if rows == 0 && p.IsUnbounded() {
			rows = r.access.Scanned
		}
		return next(max(rows, 1))
	})
}

// lockRows locks the rows of f that the query must lock. Another transaction may have changed them meanwhile,
// so it reports whether they still satisfy the conditions.
func (r *Reader) lockRows(q *plan.Query, f *expr.Frame) bool {
	changed := false
	for at, p := range q.Relations {
		lock := q.Locks[at]
		if lock == nil || f.Rows[at] == nil || f.Refs[at].Locked {
			continue
		}
		was := &f.Refs[at]
		row := r.lockInQuery(q, lock, was)
		if row.Skipped || !row.Exists {
			return false
		}
		if row.Value != was.Version {
			f.Rows[at], changed = r.db.ReadRow(p.Table, &row), true
		}
		*was = RefTo(&row, true)
	}
	return !changed || expr.AllTrue(q.Conditions, f)
}

// groups aggregates the rows, and calls yield for each group in order of first appearance.
func (r *Reader) groups(q *plan.Query, f *expr.Frame, yield func(*expr.Frame)) {
	type group struct {
		frame  *expr.Frame
		totals []expr.Accumulator
	}
	var all []*group
	var held RowBuffer
	by := map[string]*group{}
	add := func() *group {
		g := &group{held.HoldFrame(f, 2*len(q.Aggregates)), make([]expr.Accumulator, len(q.Aggregates))}
		all = append(all, g)
		return g
	}
	r.join(q, f, 0, func() bool {
		k := value.RowKey(expr.Evaluate(q.Groups, f))
		g := by[k]
		if g == nil {
			g = add()
			by[k] = g
		}
		for i, a := range q.Aggregates {
			a.Add(&g.totals[i], f)
		}
		return true
	})
	if len(all) == 0 && len(q.Groups) == 0 {
		add()
	}
	for _, g := range all {
		g.frame.Aggregates = make([]value.Value, len(q.Aggregates))
		for i, a := range q.Aggregates {
			g.frame.Aggregates[i] = a.Result(&g.totals[i])
		}
		if q.Having == nil || q.Having.Eval(g.frame).IsTrue() {
			yield(g.frame)
		}
	}
}

// sourceRows yields the rows of a result that the statement computes only once.
func (r *Reader) sourceRows(s *plan.RowSource, yield func(*expr.Frame, []value.Value) bool) {
	if s.CTE != nil {
		r.cteRows(s.CTE, yield)
		return
	}
	r.RunOnce(s.Node, s.Query, 0).distinct(s.Fold).Each(r.run, yield)
}

// lockInQuery locks a row that q has found. If q's lock order depends on the plan, Run.Site is q during the request.
func (r *Reader) lockInQuery(q *plan.Query, lock *plan.RowLock, was *expr.RowRef) (row txnproto.Row) {
	if !q.UnorderedLocks {
		return r.run.engine.LockRow(lock, was)
	}
	r.run.lockAt(q, func() { row = r.run.engine.LockRow(lock, was) })
	return row
}

// project evaluates the select list of q, which may take advisory locks.
func (r *Reader) project(q *plan.Query, f *expr.Frame) (row []value.Value) {
	if !q.Advisory || !q.UnorderedLocks {
		return expr.Evaluate(q.Output, f)
	}
	r.run.lockAt(q, func() { row = expr.Evaluate(q.Output, f) })
	return row
}

// planTopN returns a copy of q that uses the path q.TopN if that is currently possible, and otherwise q.
func (r *Reader) planTopN(q *plan.Query, f *expr.Frame) *plan.Query {
	top := q.TopN
	if r.run.engine.ScansSequentially(top.Path.Table) ||
		top.Columns&top.Path.Index.Nulls != 0 || top.Path.Backward && !r.access.scansBackward() {
		return q
	}
	planned := *q
	planned.Steps, planned.Sorted, planned.ReadsIndexEnd = slices.Clone(q.Steps), true, false
	if planned.Steps[0].Path = top.Path; !planned.InOrder(f) {
		return q
	}
	return &planned
}

// usesArms reports whether a step should answer an OR condition with one index search per operand (Step.Arms) instead
// of a sequential scan. The scan is kept if it can stop early.
func (r *Reader) usesArms(s *plan.Step, wanted int) bool {
	if s.Arms == nil || r.run.Session.Txn.Hidden != nil || r.run.engine.ScansSequentially(s.Path.Table) {
		return false
	}
	r.run.CaveatIf(wanted > 0, plan.ScanCaveat("OR", s.Path.Table))
	return wanted == 0 && s.Path.Index.Primary() && !s.Path.Backward
}

// armRows implements relationRows with a step's index searches for OR. Like a bitmap scan, it reads each row
// once, in key order, and does not lock it.
func (r *Reader) armRows(s *plan.Step, f *expr.Frame, next func(rows int64) bool) bool {
	t := s.Path.Table
	var rows []rowstore.KeyRange
	flags := r.run.engine.SearchFlags(&t.Key) & txnproto.TableRow
	for _, p := range s.Arms {
		r.run.NoteAccess(r.run.engine.ChoosePath(p))
		r.access.EachRange(p, f, 0, func(keys rowstore.KeyRange, _ int) bool {
			if p.Index.Primary() {
				rows, flags = append(rows, keys), r.run.engine.SearchFlags(p.Index)
				return true
			}
			return r.access.ReadRange(keys, 0, nil, r.run.engine.SearchFlags(p.Index), func(entry *txnproto.Row) bool {
				rows = append(rows, rowstore.KeyRange{First: txnproto.Key(entry.Value), End: txnproto.Key(entry.Value) + 1})
				return true
			})
		})
	}
	return !slices.ContainsFunc(rowstore.Disjoint(rows), func(keys rowstore.KeyRange) bool {
		return !r.access.ReadRange(keys, 0, nil, flags, func(row *txnproto.Row) bool {
			f.Refs[s.Relation], f.Rows[s.Relation] = RefTo(row, false), r.db.ReadRow(t, row)
			return next(1)
		})
	})
}
