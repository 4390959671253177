package plan

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/diag"
)

// CTE is a common table expression. It is evaluated at most once per statement, when first read.
type CTE struct {
	Node    *nodes.CommonTableExpr
	columns []relationColumn
	Query   *Query // set for a SELECT
	Change  *Write // set for a data-modifying statement
	Readers int
}

// with compiles a WITH clause, which may be nil, and makes its names visible.
func (c *Compiler) with(n *nodes.WithClause) {
	if n == nil {
		return
	}
	c.RefuseIf(c.info == nil, "with", "WITH in this context")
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
	e, inner := &CTE{Node: n}, c.nested(c.binder.scope.outer)
	inner.owner = n
	c.RefuseIf(n.SearchClause != nil || n.CycleClause != nil, n.Ctename, "WITH … SEARCH or CYCLE")
	var result *Query
	var columnNames []string
	if s, ok := n.Ctequery.(*nodes.SelectStmt); ok {
		reads := c.subqueryReads()
		e.Query, columnNames = inner.Query(s)
		c.info.Subqueries.markDerived(reads, false)
		c.RefuseIf(isCorrelated(e.Query), n.Ctename, "a WITH query that uses an outer query's columns")
		result = e.Query
	} else {
		c.RefuseIf(c.inner, n.Ctename, "a data-modifying WITH query below the top level")
		c.RefuseUnder(diag.InnoDB|diag.SQLite, n.Ctename, "a data-modifying WITH query")
		e.Change = inner.Writes.Compile(n.Ctequery)
		inner.Writes.CheckWrite(e.Change)
		c.info.Modifying = append(c.info.Modifying, e)
		result, columnNames = e.Change.Returning, e.Change.ColumnNames
	}
	e.columns = c.derivedColumns(n.Ctename, result, columnNames, n.Aliascolnames)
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
	p := &Relation{Name: n.Relname, Columns: e.columns, Query: &Query{Source: &RowSource{CTE: e}}, Derived: c.deriveCTE(e)}
	if e.Query != nil && e.Query.Limit == nil {
		p.Query.Union = e.Query.Union // lets noteUnions find the union
	}
	if n.Alias != nil {
		p.Name = n.Alias.Aliasname
	}
	return c.addRelation(p)
}
