package plan

import (
	"slices"
	"strconv"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/sqltext"
)

// Query compiles a SELECT. It also returns the names of the result columns.
func (c *Compiler) Query(n *nodes.SelectStmt) (*Query, []string) {
	if c.with(n.WithClause); n.Op == nodes.SETOP_UNION {
		return c.union(n)
	}
	q := &Query{}
	if n.ValuesLists != nil {
		var columnNames []string
		for i, l := range n.ValuesLists.Items {
			q.Values = append(q.Values, c.Exprs.CompileList(l.(*nodes.List)))
			if len(q.Values[i]) != len(q.Values[0]) {
				c.Fail(diag.SyntaxError, "values", "VALUES lists must all be the same length")
			}
		}
		c.build.CheckValues(q.Values)
		for i := range q.Values[0] {
			columnNames = append(columnNames, "column"+strconv.Itoa(i+1))
		}
		return q, columnNames
	}
	c.planner.plan(q, c.from(n.FromClause), n.WhereClause)
	groupNodes := c.groupByExprs(n)
	for _, g := range groupNodes {
		q.Groups = append(q.Groups, c.build.FoldedKey(c.Exprs.Compile(g).WithoutGuardDigits()))
	}
	q.Grouped = len(q.Groups) > 0
	c.binder.aggregates = &q.Aggregates
	advisoryCalls := c.build.Advisory.Calls()
	columnNames := c.targets(q, n.TargetList, groupNodes)
	q.Advisory = c.build.Advisory.Calls() > advisoryCalls
	if n.HavingClause != nil {
		q.Having, q.Grouped = c.Exprs.Condition(n.HavingClause), true
	}
	c.orderBy(q, n, columnNames, groupNodes)
	c.binder.aggregates = nil
	q.Grouped = q.Grouped || len(q.Aggregates) > 0
	if q.Grouped && c.binder.ungrouped && len(q.Groups) == 0 {
		c.FailBecause(diag.UngroupedColumn, diag.GroupingError, c.binder.firstUngrouped,
			"column %q must appear in the GROUP BY clause or be used in an aggregate function", c.binder.firstUngrouped)
	}
	if n.DistinctClause != nil {
		q.Distinct = true
		q.RoundQuotients()
		for _, e := range q.Output {
			q.folders = append(q.folders, c.build.Folder(e))
		}
	}
	c.limitClause(q, n)
	c.lockingClause(q, n)
	c.checkQuery(q)
	return q, columnNames
}

func (c *Compiler) limitClause(q *Query, n *nodes.SelectStmt) {
	if n.LimitCount != nil {
		q.Limit = c.Exprs.Compile(n.LimitCount)
	}
	if n.LimitOffset != nil {
		q.Offset = c.Exprs.Compile(n.LimitOffset)
	}
}

// groupByExprs returns the expressions of GROUP BY, with references to the select list resolved.
func (c *Compiler) groupByExprs(n *nodes.SelectStmt) []nodes.Node {
	if n.GroupClause == nil {
		return nil
	}
	var all []nodes.Node
	for _, g := range n.GroupClause.Items {
		all = append(all, c.resolveSelectItem(n, g, true))
	}
	return all
}

// resolveSelectItem returns the select-list expression that g refers to by position or alias, or g itself.
// With columnsFirst, a table's column takes precedence over an alias.
func (c *Compiler) resolveSelectItem(n *nodes.SelectStmt, g nodes.Node, columnsFirst bool) nodes.Node {
	if k, ok := g.(*nodes.A_Const); ok {
		if i, ok := k.Val.(*nodes.Integer); ok {
			if i.Ival < 1 || int(i.Ival) > n.TargetList.Len() {
				c.Fail("42P10", strconv.FormatInt(i.Ival, 10), "position %d is not in select list", i.Ival)
			}
			return n.TargetList.Items[i.Ival-1].(*nodes.ResTarget).Val
		}
	}
	ref, ok := g.(*nodes.ColumnRef)
	if !ok || ref.Fields.Len() != 1 {
		return g
	}
	name := ast.Names(ref.Fields)
	if len(name) == 0 || columnsFirst && slices.ContainsFunc(c.binder.scope.relations, func(p *Relation) bool { return p.Column(name[0]) >= 0 }) {
		return g
	}
	for _, t := range ast.Items(n.TargetList) {
		if t := t.(*nodes.ResTarget); t.Name == name[0] {
			return t.Val
		}
	}
	return g
}

// targets compiles a select list or a RETURNING list, and returns the column names.
func (c *Compiler) targets(q *Query, l *nodes.List, groups []nodes.Node) []string {
	var columnNames []string
	if l == nil {
		return nil
	}
	for _, n := range l.Items {
		t := n.(*nodes.ResTarget)
		if ref, ok := t.Val.(*nodes.ColumnRef); ok {
			if _, all := ref.Fields.Items[ref.Fields.Len()-1].(*nodes.A_Star); all {
				of := ast.Names(ref.Fields)
				found := false
				for at, p := range c.binder.scope.relations {
					if p.Hidden || len(of) > 0 && of[0] != p.Name {
						continue
					}
					found = true
					for i := range p.Columns {
						q.Output = append(q.Output, c.binder.column(c.binder.scope, 0, at, i))
						columnNames = append(columnNames, p.Columns[i].name)
					}
				}
				if !found {
					c.Fail(diag.SyntaxError, "*", "* does not match any table in the FROM clause")
				}
				continue
			}
		}
		e := c.binder.groupedExpr(t.Val, groups)
		q.Output = append(q.Output, e)
		if t.Name != "" {
			columnNames = append(columnNames, t.Name)
		} else {
			columnNames = append(columnNames, e.Name)
		}
	}
	return columnNames
}

// orderBy compiles an ORDER BY clause.
func (c *Compiler) orderBy(q *Query, n *nodes.SelectStmt, columnNames []string, groups []nodes.Node) {
	if n.SortClause == nil {
		return
	}
	for _, i := range n.SortClause.Items {
		by := i.(*nodes.SortBy)
		q.Sort = append(q.Sort, c.sortKey(by, c.binder.groupedExpr(c.resolveSelectItem(n, by.Node, false), groups)))
	}
	if len(q.Steps) == 0 || q.Grouped || len(q.Aggregates) > 0 {
		return
	}
	for i, item := range n.SortClause.Items {
		if _, ok := c.resolveSelectItem(n, item.(*nodes.SortBy).Node, false).(*nodes.ColumnRef); !ok || q.Sort[i].By.Origin == nil {
			return
		}
	}
	q.useIndexOrder(n.LimitCount != nil)
	if n.LimitCount != nil && !q.Sorted {
		q.findTopN()
	}
}

func (c *Compiler) sortKey(by *nodes.SortBy, key *expr.Expr) SortKey {
	s := SortKey{By: c.build.FoldedKey(key.WithoutGuardDigits()), Descending: by.SortbyDir == nodes.SORTBY_DESC}
	s.NullsFirst = s.Descending != c.build.Semantics.NullsSortFirst
	switch by.SortbyNulls {
	case nodes.SORTBY_NULLS_FIRST:
		s.NullsFirst = true
	case nodes.SORTBY_NULLS_LAST:
		s.NullsFirst = false
	default:
	}
	return s
}

// lockingClause compiles FOR UPDATE and the other locking clauses.
func (c *Compiler) lockingClause(q *Query, n *nodes.SelectStmt) {
	if n.LockingClause == nil {
		return
	}
	if (q.Grouped || q.Distinct) && !c.DB.Rules.LocksAggregates {
		c.FailBecause(diag.LockWithAggregate, diag.NotSupported, "for", sqltext.LockWithAggregate)
	}
	q.Locks = map[int]*RowLock{}
	if c.info != nil {
		c.info.LocksRows = true
	}
	for _, i := range n.LockingClause.Items {
		l := i.(*nodes.LockingClause)
		lock := &RowLock{Strength: txnproto.Strength(l.Strength)}
		switch nodes.LockWaitPolicy(l.WaitPolicy) {
		case nodes.LockWaitSkip:
			lock.Wait = txnproto.WaitSkip
		case nodes.LockWaitError:
			lock.Wait = txnproto.WaitNot
			if c.info != nil {
				c.info.NoWait = true
			}
		default:
		}
		if l.LockedRels == nil {
			for at, p := range q.Relations {
				if p.Table != nil {
					q.Locks[at] = lock
					c.noteTableLock(p.Table, txnproto.RowShare)
				}
			}
			continue
		}
		for _, r := range l.LockedRels.Items {
			name := r.(*nodes.RangeVar).Relname
			at := slices.IndexFunc(q.Relations, func(p *Relation) bool { return p.Name == name })
			c.RefuseIf(at >= 0 && q.Relations[at].Query != nil, name, "a locking clause on a WITH query")
			if at < 0 || q.Relations[at].Table == nil {
				c.Fail(diag.UndefinedTable, name, "relation %q in FOR UPDATE clause not found in FROM clause", name)
			}
			q.Locks[at] = lock
			c.noteTableLock(q.Relations[at].Table, txnproto.RowShare)
		}
	}
}
