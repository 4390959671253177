package sql

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"
)

// cte is a common table expression. It is evaluated at most once per statement, when first read.
type cte struct {
	node    *nodes.CommonTableExpr
	columns []partColumn
	query   *query    // of a SELECT
	change  *changing // of a data-modifying statement
	readers int
}

// with compiles a WITH clause, which may be nil, and makes its names visible.
func (c *queryCompiler) with(n *nodes.WithClause) {
	if n == nil {
		return
	}
	c.refuseIf(c.prepared == nil, "with", "WITH in this context")
	outer := len(c.ctes)
	for _, item := range n.Ctes.Items {
		e := c.cte(item.(*nodes.CommonTableExpr))
		if slices.ContainsFunc(c.ctes[outer:], func(o *cte) bool { return o.node.Ctename == e.node.Ctename }) {
			c.fail("42712", e.node.Ctename, "WITH query name %q specified more than once", e.node.Ctename)
		}
		c.ctes = append(slices.Clip(c.ctes), e)
	}
}

func (c *queryCompiler) cte(n *nodes.CommonTableExpr) *cte {
	e, inner := &cte{node: n}, c.nested(c.binder.scope.around)
	inner.owner = n
	c.refuseIf(n.SearchClause != nil || n.CycleClause != nil, n.Ctename, "WITH … SEARCH or CYCLE")
	var result *query
	var heads []string
	if s, ok := n.Ctequery.(*nodes.SelectStmt); ok {
		reads := c.subqueryReads()
		e.query, heads = inner.query(s)
		c.prepared.subqueries.markDerived(reads, false)
		c.refuseIf(reachesOut(e.query), n.Ctename, "a WITH query that uses an outer query's columns")
		result = e.query
	} else {
		c.refuseIf(c.inner, n.Ctename, "a data-modifying WITH query below the top level")
		c.refuseUnder(onInnoDB|onSQLite, n.Ctename, "a data-modifying WITH query")
		e.change = inner.writes.change(n.Ctequery)
		inner.writes.checkChange(e.change)
		c.prepared.modifying = append(c.prepared.modifying, e)
		result, heads = e.change.returning, e.change.heads
	}
	e.columns = c.derivedColumns(n.Ctename, result, heads, n.Aliascolnames)
	return e
}

// cteNamed returns the common table expression that a FROM item refers to, or nil.
func (c *queryCompiler) cteNamed(n *nodes.RangeVar) *cte {
	for _, e := range slices.Backward(c.ctes) {
		if n.Schemaname == "" && e.node.Ctename == n.Relname {
			return e
		}
	}
	return nil
}

func (c *queryCompiler) addCTE(e *cte, n *nodes.RangeVar) int {
	c.refuseIf(e.change != nil && e.change.returning == nil, n.Relname, "reading a WITH query that has no RETURNING clause")
	e.readers++
	p := &part{name: n.Relname, columns: e.columns, query: &query{source: &rowSource{cte: e}}, derived: c.deriveCTE(e)}
	if e.query != nil && e.query.limit == nil {
		p.query.union = e.query.union // for noteUnions
	}
	if n.Alias != nil {
		p.name = n.Alias.Aliasname
	}
	return c.addPart(p)
}

// cteRows yields the rows of a WITH query. Like PostgreSQL, a query evaluates, and so locks, only those that it needs.
func (r *reader) cteRows(e *cte, yield func(*frame, []Value) bool) {
	result := r.cached(e.node)
	if !result.started && e.query != nil && e.readers == 1 && !r.run.writes {
		result.started, result.complete = true, true
		r.query(e.query, nil, 0, func(f *frame, row []Value) bool {
			result.add(f, row)
			result.complete = yield(f, row)
			return result.complete
		})
		return
	}
	r.evaluateCTE(e).each(r.run, yield)
}

// evaluateCTE returns all rows of a WITH query. After a partial evaluation it starts again: the snapshot is the same,
// and the statement already holds its locks.
func (r *reader) evaluateCTE(e *cte) *cachedRows {
	result := r.cached(e.node)
	if result.complete {
		return result
	}
	if e.change != nil {
		defer r.enter(r.enter(e.node))
		result.rows, _ = r.writer.apply(e.change)
		result.complete = true
		return result
	}
	*result = cachedRows{started: true}
	return r.once(e.node, e.query, 0)
}

// finishWith runs the data-modifying queries that nothing has read, the last first, as PostgreSQL does.
func (r *reader) finishWith(st *execStatement) {
	for _, e := range slices.Backward(st.modifying) {
		r.evaluateCTE(e)
	}
}
