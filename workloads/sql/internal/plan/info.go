package plan

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/expr"
)

// Info is what planning records about a statement as a whole, including its subqueries.
type Info struct {
	Tables     []tableLock // the tables that the statement names, with their lock modes
	Scans      []TableScan
	Modifying  []*CTE // the data-modifying queries of the statement's WITH clause
	LocksRows  bool   // the statement has a locking clause
	NoWait     bool   // the statement has NOWAIT
	Subqueries subqueries
	Advisory   expr.AdvisoryCalls
}

// tableLock is the lock that a query or write takes on a table. Its mode is, from weakest to strongest, ACCESS SHARE,
// ROW SHARE or ROW EXCLUSIVE. A stronger mode conflicts with every mode that a weaker one conflicts with.
type tableLock struct {
	Table *catalog.Table
	Mode  txnproto.NamedLock
}

// noteTableLock records that the statement locks t.
func (c *Compiler) noteTableLock(t *catalog.Table, mode txnproto.NamedLock) {
	if c.info == nil {
		return
	}
	tables := &c.info.Tables
	if at := slices.IndexFunc(*tables, func(l tableLock) bool { return l.Table == t }); at >= 0 {
		(*tables)[at].Mode = max((*tables)[at].Mode, mode)
		return
	}
	*tables = append(*tables, tableLock{t, mode})
}

// TableScan records that a table is read by Owner, which is a WITH query, a subquery, or nil for the main
// statement. It is needed for Rules.HidesOwnWrites.
type TableScan struct {
	Table *catalog.Table
	Owner nodes.Node
}

func (c *Compiler) noteScan(t *catalog.Table) {
	if c.info != nil && c.DB.Rules.HidesOwnWrites {
		c.info.Scans = append(c.info.Scans, TableScan{t, c.owner})
	}
}

// subqueries describes the subqueries of a statement, for an engine whose plans depend on them.
type subqueries struct {
	Reads   []SubqueryRead
	Scalars []scalarSubquery // the uncorrelated scalar subqueries
}

// SubqueryRead is a table in the FROM clause of a subquery.
type SubqueryRead struct {
	Table        *catalog.Table
	Aliased      bool
	Derived      bool // the table is read inside a derived table
	Materialized bool // that derived table cannot be merged
}

type scalarSubquery struct {
	Node  nodes.Node
	Query *Query
}

func (c *Compiler) noteSubqueryRead(t *catalog.Table, n *nodes.RangeVar) {
	if _, inside := c.owner.(*nodes.SubLink); inside && c.info != nil {
		aliased := n.Alias != nil && n.Alias.Aliasname != t.Name
		c.info.Subqueries.Reads = append(c.info.Subqueries.Reads, SubqueryRead{Table: t, Aliased: aliased})
	}
}

func (c *Compiler) subqueryReads() int {
	if c.info == nil {
		return 0
	}
	return len(c.info.Subqueries.Reads)
}

// markDerived marks s.Reads[from:] as being inside a derived table.
func (s *subqueries) markDerived(from int, materialized bool) {
	for i := from; i < len(s.Reads); i++ {
		s.Reads[i].Derived, s.Reads[i].Materialized = true, s.Reads[i].Materialized || materialized
	}
}

func (c *Compiler) noteScalarSubquery(e *expr.Expr, n nodes.Node, q *Query) {
	if e.Subquery = q; !e.Correlated && c.info != nil {
		c.info.Subqueries.Scalars = append(c.info.Subqueries.Scalars, scalarSubquery{n, q})
	}
}
