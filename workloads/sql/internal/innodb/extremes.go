package innodb

import (
	"slices"

	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// extremePath returns the path whose first or last row has the value of a MIN or MAX aggregate, or nil.
//
// The optimizer replaces MIN or MAX by one index lookup if the conditions consist only of equalities on the index's
// preceding columns and bounds on the aggregated column (opt_sum_query in MySQL's sql/opt_sum.cc). The lookup locks
// the nearest record before it tests the conditions. If the range is empty, it therefore locks the neighbouring
// record, at every isolation level.
func extremePath(q *plan.Query, a *expr.Aggregate) (best *plan.Path) {
	if !a.IsExtreme() || len(q.Groups) > 0 || len(q.Steps) != 1 || q.Residual ||
		slices.ContainsFunc(q.Bounds, func(b plan.Bound) bool { return len(b.Values) != 1 || !b.IsConstant() }) {
		return nil
	}
	for _, p := range q.Steps[0].Candidates {
		if endsWith(p, a.Args[0], q.Bounds) && (best == nil || keyClass(p.Index) < keyClass(best.Index)) {
			best = p
		}
	}
	return best
}

// endsWith reports whether p applies all the bounds, and the last column that it uses is e.
func endsWith(p *plan.Path, e *expr.Expr, bounds []plan.Bound) bool {
	columns, n := p.Index.Columns, len(p.Equal)
	if !p.Index.Ordered() || p.Index.Where != nil {
		return false
	}
	last := slices.IndexFunc(columns, func(at int) bool { return e.Origin == &p.Table.Columns[at].Attribute })
	switch {
	case last >= 0 && (n == last || n == last+1):
		columns = columns[:last+1]
	case last >= 0 || n < len(columns) || len(p.Table.ShortIDs) > 0 || !p.SortedBy([]plan.SortKey{{By: e, NullsFirst: true}}, 0):
		return false
	default: // equal entries are in primary-key order
	}
	return !slices.ContainsFunc(bounds, func(b plan.Bound) bool { return !slices.Contains(columns, b.Column) })
}

// ReadExtremes computes the MIN and MAX aggregates of a locking read by index lookups. If the lookups determine the
// whole result, it passes the result to yield and returns true.
func (en *engine) ReadExtremes(q *plan.Query, f *expr.Frame, yield func(*expr.Frame)) (done bool) {
	if !en.locksRanges || len(q.Aggregates) == 0 || len(q.Steps) != 1 || !en.Run.Simulated || en.lockFor(q, 0) == nil {
		return false
	}
	sums, done := make([]value.Value, len(q.Aggregates)), true
	for i, a := range q.Aggregates {
		p := extremePath(q, a)
		if p == nil {
			done = false
			continue
		}
		if !expr.AllTrue(q.ConstantConditions, f) || !en.readEnd(q, p, a, f) {
			for i, a := range q.Aggregates {
				sums[i] = a.Result(&expr.Accumulator{})
			}
			done = true
			break
		}
		sums[i] = a.Args[0].Eval(f)
	}
	if f.Aggregates = sums; done && (q.Having == nil || q.Having.Eval(f).IsTrue()) {
		yield(f)
	}
	return done
}

// readEnd loads the row that has the value of aggregate a into f, and reports whether there is one.
func (en *engine) readEnd(q *plan.Query, p *plan.Path, a *expr.Aggregate, f *expr.Frame) (found bool) {
	s := &plan.Step{Path: p}
	c := &cursor{engine: en, Path: p, lock: en.lockFor(q, 0), step: s, frame: f, wanted: 1}
	c.extreme, c.keepsLocks, c.onlyTable, c.selects = true, true, true, true
	c.next = func(int64) bool {
		found = expr.AllTrue(q.Conditions, f)
		return !found
	}
	if a.Name == "max" {
		c.read(true)
		return found
	}
	column, n := a.Args[0].Origin, len(p.Equal)
	if column.NotNull || p.Low != nil || n == len(p.Index.Columns) || column != &p.Table.Columns[p.Index.Columns[n]].Attribute {
		c.read(false)
		return found
	}
	// Nulls sort first. MIN skips them, and searches for a null only if there is no other value.
	nulls := &plan.Path{Table: p.Table, Index: p.Index, Equal: append(slices.Clip(p.Equal), []*expr.Expr{plan.NullKey})}
	for _, keys := range nulls.KeyRanges(f) {
		c.skipTo = keys.End
	}
	if c.read(false); !found {
		c.Path, c.skipTo, c.extreme = nulls, 0, false
		c.read(false)
	}
	return found
}
