package exec

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/diag"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/plan"
	"interleave/internal/sql/storage"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// Reader runs queries.
type Reader struct {
	run    *Run
	db     *Database
	access *Accessor
	writer *Writer // for data-modifying WITH queries

	results map[nodes.Node]*CachedRows // of the uncorrelated subqueries and WITH queries
	part    nodes.Node                 // the WITH query or subquery that is running, or nil for the statement itself
}

func FoundAt(row *txnproto.Row, locked bool) expr.Found {
	return expr.Found{Key: row.Key, Word: row.Value, Locked: locked, Own: row.Own}
}

// Query yields the rows of a query's result, and what they were made of. wanted is how many rows
// will do; 0: all.
func (r *Reader) Query(q *plan.Query, around *expr.Frame, wanted int, yield func(*expr.Frame, []value.Value) bool) {
	if r.run.Session.readOnly {
		r.run.checkReadOnly(q)
	}
	if q.Source != nil {
		r.sourceRows(q.Source, yield)
		return
	}
	f := r.run.NewFrame(len(q.Parts), around)
	if q.Values != nil {
		for _, l := range q.Values {
			if !yield(f, expr.Evaluate(l, f)) {
				return
			}
		}
		return
	}
	q = r.run.engine.PlanQuery(q, f)
	skip, most := r.Bounds(q, f)
	if most == 0 {
		return
	}
	if q.Rescannable && r.run.Follows(RescannedSubquery) {
		most = -1 // as many rows as repeated runs could find
	}
	out := &output{q: q, skip: skip, most: most, yield: yield}
	reorders := q.Unordered && r.run.engine.ReordersLocks()
	keep := func() bool {
		out.keep(f)
		return true
	}
	switch {
	case q.Grouped:
		if !r.run.engine.ReadExtremes(q, f, out.keep) {
			r.groups(q, f, out.keep)
		}
		out.sort()
	case r.run.Follows(LimitInHeapOrder) && q.LimitsUnordered():
		r.join(q, f, 0, keep)
		out.sortByHeap()
	case len(q.Sort) > 0 && (!q.Sorted || r.run.engine.ScansSequentially(q.Steps[0].Path.Table) || !q.InOrder(f)):
		r.join(q, f, 0, keep)
		out.sort()
	default:
		if most > 0 && !q.Distinct {
			wanted = skip + most
		}
		if !reorders {
			r.join(q, f, wanted, func() bool { return out.add(r, f) })
			return
		}
		more := r.join(q, f, wanted, func() bool {
			return keep() && (len(out.lines) != wanted || out.flush(r, reorders))
		})
		if !more {
			return
		}
	}
	out.flush(r, reorders)
}

// Bounds are offset and limit; -1: there is no limit.
func (r *Reader) Bounds(q *plan.Query, f *expr.Frame) (skip, most int) {
	number := func(e *expr.Expression, what string) int {
		v := value.Convert(e.Eval(f), value.Int, "bigint")
		if v.Int() < 0 && e == q.Offset {
			diag.Raise("2201X", "OFFSET must not be negative")
		}
		if !v.IsNull() && v.Int() < 0 {
			diag.Raise(diag.InvalidLimit, "%s must not be negative", what)
		}
		return int(min(v.Int(), 1<<40))
	}
	most = -1
	if q.Limit != nil && !q.Limit.Eval(f).IsNull() {
		most = number(q.Limit, "LIMIT")
	}
	if q.Offset != nil {
		skip = number(q.Offset, "OFFSET")
	}
	return skip, most
}

// join calls yield with f filled in for each combination of rows that belong together. It
// reports false when yield has.
func (r *Reader) join(q *plan.Query, f *expr.Frame, wanted int, yield func() bool) bool {
	times := int64(1)
	if wanted > 0 && wanted <= storage.MaxExamined {
		times = 0 // it may stop early
	}
	return !expr.Holds(q.First, f) || r.JoinFrom(q, f, 0, wanted, times, yield)
}

// JoinFrom is join from one step on. The step is known to be reached that many times in all, or 0
// if that is unknown; an oversized join thus fails at its first row.
func (r *Reader) JoinFrom(q *plan.Query, f *expr.Frame, depth, wanted int, times int64, yield func() bool) bool {
	if depth == len(q.Steps) {
		if !q.Grouped && !q.Distinct && q.Limit == nil && q.Offset == nil && q.Locks == nil {
			f.Expected = times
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
		if !expr.Holds(s.On, f) {
			return true
		}
		matched = true
		return !expr.Holds(s.Filters, f) || r.JoinFrom(q, f, depth+1, wanted, total, yield)
	}
	if !r.partRows(q, s, f, wanted, next) {
		return false
	}
	f.Rows[s.Part] = nil
	if s.Outer && !matched && expr.Holds(s.Filters, f) {
		return r.JoinFrom(q, f, depth+1, wanted, 0, yield)
	}
	return true
}

// partRows calls next with each row of a part that may belong to the others. Its argument is the
// number of these rows, or 1 if that is unknown.
func (r *Reader) partRows(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	p := q.Parts[s.Part]
	switch {
	case q.Union != nil:
		return r.unionRows(q.Union, f.Around, wanted, func(row []value.Value) bool {
			f.Rows[s.Part] = row
			return next(1)
		})
	case p.Series != nil:
		from, to, by := p.Series[0].Eval(f), p.Series[1].Eval(f), value.IntValue(1)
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
			f.Rows[s.Part] = []value.Value{value.IntValue(from.Int() + i*by.Int())}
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

// queryRows is partRows for a subquery in FROM.
func (r *Reader) queryRows(q *plan.Query, s *plan.Step, f *expr.Frame, next func(rows int64) bool) bool {
	more := true
	r.Query(q.Parts[s.Part].Query, f.Around, 0, func(inner *expr.Frame, row []value.Value) bool {
		f.Rows[s.Part] = row
		more = next(max(inner.Expected, 1))
		return more
	})
	return more
}

// tableRows is partRows for a table. It chooses the access path, and has the engine scan that.
func (r *Reader) tableRows(q *plan.Query, s *plan.Step, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	if r.usesArms(s, wanted) {
		return r.armRows(s, f, next)
	}
	p := r.run.engine.ChoosePath(s.Path)
	r.run.NoteAccess(p)
	return r.run.engine.ScanPath(q, s, p, f, wanted, next)
}

// pathRows reads the rows on an access path. It locks those that it looks up by a unique key, and leaves
// the others to secure.
func (r *Reader) pathRows(q *plan.Query, s *plan.Step, p *plan.Path, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	lock := q.Locks[s.Part]
	locked := lock != nil && p.Exact() && !(r.run.Session.Options.ReadsFirst && len(s.Filters) > len(p.Equal))
	var flags txnproto.SQLFlags
	if !locked {
		if lock != nil && lock.Wait == txnproto.WaitSkip && q.Limit != nil {
			flags = txnproto.Candidate
		}
		lock = nil
	}
	var rows int64
	return r.access.each(p, f, wanted, lock, flags, func(row *txnproto.Row) bool {
		f.Found[s.Part] = FoundAt(row, locked)
		f.Rows[s.Part] = r.db.ColumnsOf(p.Table, row)
		if rows == 0 && p.Unbounded() {
			rows = r.access.Scanned
		}
		return next(max(rows, 1))
	})
}

// secure locks the rows of f that are to be locked, and reports whether they still belong to
// the result: another transaction may have changed them before.
func (r *Reader) secure(q *plan.Query, f *expr.Frame) bool {
	changed := false
	for at, p := range q.Parts {
		lock := q.Locks[at]
		if lock == nil || f.Rows[at] == nil || f.Found[at].Locked {
			continue
		}
		was := &f.Found[at]
		row := r.lockInQuery(q, lock, was)
		if row.Skipped || !row.Exists {
			return false
		}
		if row.Value != was.Word {
			f.Rows[at], changed = r.db.ColumnsOf(p.Table, &row), true
		}
		*was = FoundAt(&row, true)
	}
	return !changed || expr.Holds(q.All, f)
}

// groups calls yield for each group of rows, in the order of their first.
func (r *Reader) groups(q *plan.Query, f *expr.Frame, yield func(*expr.Frame)) {
	type group struct {
		frame  *expr.Frame
		totals []expr.Total
	}
	var all []*group
	var held HeldRows
	by := map[string]*group{}
	add := func() *group {
		g := &group{held.HoldFrame(f, 2*len(q.Aggregates)), make([]expr.Total, len(q.Aggregates))}
		all = append(all, g)
		return g
	}
	r.join(q, f, 0, func() bool {
		k := value.Joined(expr.Evaluate(q.Groups, f))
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
		g.frame.Sums = make([]value.Value, len(q.Aggregates))
		for i, a := range q.Aggregates {
			g.frame.Sums[i] = a.Result(&g.totals[i])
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
	r.Once(s.Node, s.Query, 0).distinct(s.Fold).Each(r.run, yield)
}

// lockInQuery is lockFound for a row of q.
func (r *Reader) lockInQuery(q *plan.Query, lock *plan.Locking, was *expr.Found) (row txnproto.Row) {
	if !q.Unordered {
		return r.run.engine.LockRow(lock, was)
	}
	r.run.lockAt(q, func() { row = r.run.engine.LockRow(lock, was) })
	return row
}

// outputOf evaluates the select list of q, which may take advisory locks.
func (r *Reader) outputOf(q *plan.Query, f *expr.Frame) (row []value.Value) {
	if !q.Advisory || !q.Unordered {
		return expr.Evaluate(q.Output, f)
	}
	r.run.lockAt(q, func() { row = expr.Evaluate(q.Output, f) })
	return row
}

// planTopN returns q with the path of q.topN, if that can be used at present.
func (r *Reader) planTopN(q *plan.Query, f *expr.Frame) *plan.Query {
	top := q.TopN
	if r.run.engine.ScansSequentially(top.Path.Table) ||
		top.Columns&top.Path.Index.Nulls != 0 || top.Path.Backward && !r.access.scansBackward() {
		return q
	}
	planned := *q
	planned.Steps, planned.Sorted, planned.NeedsIndexEnd = slices.Clone(q.Steps), true, false
	if planned.Steps[0].Path = top.Path; !planned.InOrder(f) {
		return q
	}
	return &planned
}

// usesArms reports whether a step searches its arms instead of scanning the table. A scan that can
// stop early is kept.
func (r *Reader) usesArms(s *plan.Step, wanted int) bool {
	if s.Arms == nil || r.run.Session.Txn.Hidden != nil || r.run.engine.ScansSequentially(s.Path.Table) {
		return false
	}
	r.run.CaveatIf(wanted > 0, plan.ScanCaveat("OR", s.Path.Table))
	return wanted == 0 && s.Path.Index.Primary() && !s.Path.Backward
}

// armRows is partRows for such a step. Like a bitmap scan, it reads each row once, in key order, and
// does not lock it.
func (r *Reader) armRows(s *plan.Step, f *expr.Frame, next func(rows int64) bool) bool {
	t := s.Path.Table
	var rows []storage.KeyRange
	flags := r.run.engine.SearchFlags(&t.Key) & txnproto.TableRow
	for _, p := range s.Arms {
		r.run.NoteAccess(r.run.engine.ChoosePath(p))
		r.access.EachInterval(p, f, 0, func(keys storage.KeyRange, _ int) bool {
			if p.Index.Primary() {
				rows, flags = append(rows, keys), r.run.engine.SearchFlags(p.Index)
				return true
			}
			return r.access.Rows(keys, 0, nil, r.run.engine.SearchFlags(p.Index), func(entry *txnproto.Row) bool {
				rows = append(rows, storage.KeyRange{First: txnproto.Key(entry.Value), End: txnproto.Key(entry.Value) + 1})
				return true
			})
		})
	}
	return !slices.ContainsFunc(storage.Disjoint(rows), func(keys storage.KeyRange) bool {
		return !r.access.Rows(keys, 0, nil, flags, func(row *txnproto.Row) bool {
			f.Found[s.Part], f.Rows[s.Part] = FoundAt(row, false), r.db.ColumnsOf(t, row)
			return next(1)
		})
	})
}
