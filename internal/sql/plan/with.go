package plan

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/diag"
)

// CTE is a common table expression. It is evaluated at most once per statement, when first read.
type CTE struct {
	Node    *nodes.CommonTableExpr
	columns []partColumn
	Query   *Query    // of a SELECT
	Change  *Changing // of a data-modifying statement
	Readers int
}

// with compiles a WITH clause, which may be nil, and makes its names visible.
func (c *Compiler) with(n *nodes.WithClause) {
	if n == nil {
		return
	}
	c.RefuseIf(c.prepared == nil, "with", "WITH in this context")
	outer := len(c.ctes)
	for _, item := range n.Ctes.Items {
		e := c.cte(item.(*nodes.CommonTableExpr))
		if slices.ContainsFunc(c.ctes[outer:], func(o *CTE) bool { return o.Node.Ctename == e.Node.Ctename }) {
			c.Fail("42712", e.Node.Ctename, "WITH query name %q specified more than once", e.Node.Ctename)
		}
		c.ctes = append(slices.Clip(c.ctes), e)
	}
}

func (c *Compiler) cte(n *nodes.CommonTableExpr) *CTE {
	e, inner := &CTE{Node: n}, c.nested(c.binder.scope.around)
	inner.owner = n
	c.RefuseIf(n.SearchClause != nil || n.CycleClause != nil, n.Ctename, "WITH … SEARCH or CYCLE")
	var result *Query
	var heads []string
	if s, ok := n.Ctequery.(*nodes.SelectStmt); ok {
		reads := c.subqueryReads()
		e.Query, heads = inner.Query(s)
		c.prepared.Subqueries.markDerived(reads, false)
		c.RefuseIf(reachesOut(e.Query), n.Ctename, "a WITH query that uses an outer query's columns")
		result = e.Query
	} else {
		c.RefuseIf(c.inner, n.Ctename, "a data-modifying WITH query below the top level")
		c.RefuseUnder(diag.OnInnoDB|diag.OnSQLite, n.Ctename, "a data-modifying WITH query")
		e.Change = inner.Writes.Change(n.Ctequery)
		inner.Writes.CheckChange(e.Change)
		c.prepared.Modifying = append(c.prepared.Modifying, e)
		result, heads = e.Change.Returning, e.Change.Heads
	}
	e.columns = c.derivedColumns(n.Ctename, result, heads, n.Aliascolnames)
	return e
}

// cteNamed returns the common table expression that a FROM item refers to, or nil.
func (c *Compiler) cteNamed(n *nodes.RangeVar) *CTE {
	for _, e := range slices.Backward(c.ctes) {
		if n.Schemaname == "" && e.Node.Ctename == n.Relname {
			return e
		}
	}
	return nil
}

func (c *Compiler) addCTE(e *CTE, n *nodes.RangeVar) int {
	c.RefuseIf(e.Change != nil && e.Change.Returning == nil, n.Relname, "reading a WITH query that has no RETURNING clause")
	e.Readers++
	p := &Part{Name: n.Relname, Columns: e.columns, Query: &Query{Source: &RowSource{CTE: e}}, Derived: c.deriveCTE(e)}
	if e.Query != nil && e.Query.Limit == nil {
		p.Query.Union = e.Query.Union // for noteUnions
	}
	if n.Alias != nil {
		p.Name = n.Alias.Aliasname
	}
	return c.addPart(p)
}
