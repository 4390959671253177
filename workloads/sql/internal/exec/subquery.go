package exec

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// CachedRows is the result of an uncorrelated subquery or a WITH query. Evaluating it again could
// give other rows, because a locking clause reads the latest versions.
type CachedRows struct {
	Rows                      [][]value.Value
	held                      RowBuffer
	started, Complete, sorted bool
}

// Cached returns the statement's cache entry for a query. The cache is keyed by the query's syntax node, not by its
// plan, because the planner compiles a condition more than once.
func (r *Reader) Cached(n nodes.Node) *CachedRows {
	if r.results[n] == nil {
		if r.results == nil {
			r.results = map[nodes.Node]*CachedRows{}
		}
		r.results[n] = &CachedRows{}
	}
	return r.results[n]
}

// RunOnce evaluates q the first time that the statement needs it, and caches the result. wanted is the number
// of rows needed, or 0 for all.
func (r *Reader) RunOnce(n nodes.Node, q *plan.Query, wanted int) *CachedRows {
	result := r.Cached(n)
	if !result.Complete {
		defer r.enter(r.enter(n))
		r.Query(q, nil, wanted, func(f *expr.Frame, row []value.Value) bool {
			result.Add(f, row)
			return len(result.Rows) != wanted
		})
		result.Complete = true
	}
	return result
}

// Add appends a row, and counts its memory.
func (c *CachedRows) Add(f *expr.Frame, row []value.Value) {
	c.held.hold(f, row)
	c.Rows = append(c.Rows, row)
}

// Each yields the rows, and counts them as examined.
func (c *CachedRows) Each(r *Run, yield func(*expr.Frame, []value.Value) bool) {
	f := &expr.Frame{Env: r.env}
	for _, row := range c.Rows {
		r.Examined++
		r.CheckExamined(r.Examined)
		if !yield(f, row) {
			return
		}
	}
}

// distinct sorts a single-column result, and removes its nulls and duplicates.
func (c *CachedRows) distinct(fold value.Folder) *CachedRows {
	if !c.sorted {
		c.Rows = slices.DeleteFunc(c.Rows, func(row []value.Value) bool { return row[0].IsNull() })
		slices.SortFunc(c.Rows, func(a, b []value.Value) int { return value.Compare(fold.Fold(a[0]), fold.Fold(b[0])) })
		c.Rows, c.sorted = slices.CompactFunc(c.Rows, func(a, b []value.Value) bool { return fold.Equal(a[0], b[0]) }), true
	}
	return c
}

// cteRows yields the rows of a WITH query. As in PostgreSQL, a read-only statement evaluates, and so locks,
// only the rows that it needs.
func (r *Reader) cteRows(e *plan.CTE, yield func(*expr.Frame, []value.Value) bool) {
	result := r.Cached(e.Node)
	if !result.started && e.Query != nil && e.Readers == 1 && !r.run.Writes {
		result.started, result.Complete = true, true
		r.Query(e.Query, nil, 0, func(f *expr.Frame, row []value.Value) bool {
			result.Add(f, row)
			result.Complete = yield(f, row)
			return result.Complete
		})
		return
	}
	r.EvaluateCTE(e).Each(r.run, yield)
}

// EvaluateCTE returns all rows of a WITH query. If the query was evaluated only partially, it runs again from the
// start. That is safe because the snapshot is the same, and the statement already holds the locks of the first run.
func (r *Reader) EvaluateCTE(e *plan.CTE) *CachedRows {
	result := r.Cached(e.Node)
	if result.Complete {
		return result
	}
	if e.Change != nil {
		defer r.enter(r.enter(e.Node))
		result.Rows, _ = r.writer.apply(e.Change)
		result.Complete = true
		return result
	}
	*result = CachedRows{started: true}
	return r.RunOnce(e.Node, e.Query, 0)
}

// finishWith runs the data-modifying WITH queries that nothing has read, in reverse order, as PostgreSQL does.
func (r *Reader) finishWith(st *Statement) {
	for _, e := range slices.Backward(st.Modifying) {
		r.EvaluateCTE(e)
	}
}
