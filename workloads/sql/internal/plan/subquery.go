package plan

import (
	"math/bits"
	"slices"
	"strconv"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// subquery compiles a subquery in an expression.
func (c *Compiler) subquery(n *nodes.SubLink) *expr.Expr {
	inner := c.nested(c.binder.scope)
	inner.owner = n
	q, columnNames := inner.Query(n.Subselect.(*nodes.SelectStmt))
	if q.Values == nil && len(q.Output) == 0 && nodes.SubLinkType(n.SubLinkType) != nodes.EXISTS_SUBLINK {
		c.Fail(diag.SyntaxError, "select", "subquery has too few columns")
	}
	if len(q.Output) > 1 && nodes.SubLinkType(n.SubLinkType) != nodes.EXISTS_SUBLINK {
		c.RefuseIf(n.Testexpr != nil, "in", "IN with a subquery of several columns")
		c.Fail(diag.SyntaxError, "(", "subquery must return only one column")
	}
	e := &expr.Expr{Name: "?column?", Correlated: isCorrelated(q)}
	if e.Correlated { // a correlated subquery may depend on any relation of the outer query
		e.Relations = 1<<len(c.binder.scope.relations) - 1
	}
	correlated := e.Correlated
	each := func(f *expr.Frame, wanted int, yield func(*expr.Frame, []value.Value) bool) {
		f.Env.(subqueryRunner).RunSubquery(n, q, correlated, f, wanted, yield)
	}
	switch nodes.SubLinkType(n.SubLinkType) {
	case nodes.EXISTS_SUBLINK:
		e.Kind, e.Name = value.Bool, "exists"
		e.Eval = func(f *expr.Frame) value.Value {
			found := false
			each(f, 1, func(*expr.Frame, []value.Value) bool {
				found = true
				return false
			})
			return value.NewBool(found)
		}
	case nodes.EXPR_SUBLINK:
		e.InheritType(q.Column(0))
		e.Name, e.HasGuardDigits, e.Scale = columnNames[0], q.Column(0).HasGuardDigits, q.Column(0).DisplayScale()
		c.noteScalarSubquery(e, n, q)
		c.build.DeriveCollation(e, q.Column(0))
		if q.kind(0) != value.Null {
			e.Kind = q.kind(0)
		}
		e.Eval = func(f *expr.Frame) value.Value {
			var v value.Value
			n := 0
			each(f, 0, func(_ *expr.Frame, row []value.Value) bool {
				if n++; n > 1 {
					diag.Raise(diag.CardinalityWrong, "more than one row returned by a subquery used as an expression")
				}
				v = row[0]
				return true
			})
			return v
		}
	case nodes.ANY_SUBLINK:
		if n.OperName != nil && ast.Names(n.OperName)[0] != "=" {
			c.Unsupported("any", "ANY with an operator other than =")
		}
		c.lockingIn = c.lockingIn || len(q.Locks) > 0
		x := c.Exprs.Compile(n.Testexpr)
		if x.Kind == value.Null {
			x = c.build.Comparands(x, q.Column(0))[0]
		}
		x = x.AsTimeOf(expr.WidestTime(x, q.Column(0)))
		by := c.build.Comparer(x, q.Column(0))
		if x.IsNumber() && c.build.ConvertsStrings(x, q.Column(0)) && c.binder.isIndexed(x) {
			c.Caveat(diag.InnoDB, ScanCaveat("IN and a subquery of strings", c.binder.scope.relations[bits.TrailingZeros64(x.Relations)].Table))
		}
		by.Predicate(e)
		e.Semijoin = q.Mergeable()
		e.Relations, e.Correlated = e.Relations|x.Relations, e.Correlated || x.Correlated
		e.Eval = func(f *expr.Frame) value.Value {
			v, r := x.Eval(f), value.NewBool(false)
			each(f, 0, func(_ *expr.Frame, row []value.Value) bool {
				switch {
				case v.IsNull() || row[0].IsNull():
					r = value.Value{}
				case by.Equal(f, v, x.TimeType().Convert(c.build.CheckComparand(x, row[0]))):
					r = value.NewBool(true)
					return false
				}
				return true
			})
			return r
		}
	default:
		c.Unsupported("", "this kind of subquery")
	}
	return e
}

// subqueryRunner runs the subqueries of expressions. The Env of a statement must implement it.
type subqueryRunner interface {
	// RunSubquery yields the rows of q, which was compiled from n. An uncorrelated subquery runs only
	// once per statement. wanted is the number of rows needed, or 0 for all.
	RunSubquery(n nodes.Node, q *Query, correlated bool, outer *expr.Frame, wanted int, yield func(*expr.Frame, []value.Value) bool)
}

// isCorrelated reports whether a query refers to columns of an outer query.
func isCorrelated(q *Query) bool {
	if q.Union != nil && slices.ContainsFunc(q.Union.Arms, isCorrelated) {
		return true
	}
	all := slices.Concat(q.Conditions, q.Output, q.Groups)
	all = append(append(all, q.Having, q.Limit, q.Offset), slices.Concat(q.Values...)...)
	for _, p := range q.Relations {
		if all = append(all, p.Series...); p.Query != nil && isCorrelated(p.Query) {
			return true
		}
	}
	for _, s := range q.Steps {
		all = append(all, s.On...)
	}
	for _, s := range q.Sort {
		all = append(all, s.By)
	}
	for _, a := range q.Aggregates {
		all = append(all, a.Args...)
	}
	return slices.ContainsFunc(all, func(e *expr.Expr) bool { return e != nil && e.Correlated })
}

// semiJoin rewrites the condition "column IN (uncorrelated subquery)" as a join with the subquery's distinct values,
// if an index on the column can look them up. It returns any other condition unchanged.
func (c *Compiler) semiJoin(joins []joinItem, condition nodes.Node) ([]joinItem, nodes.Node) {
	n, ok := condition.(*nodes.SubLink)
	if !ok || nodes.SubLinkType(n.SubLinkType) != nodes.ANY_SUBLINK || n.OperName != nil && ast.LastName(n.OperName) != "=" ||
		!c.DB.Rules.SemiJoins || len(c.binder.scope.relations) >= rowstore.MaxFromItems || slices.ContainsFunc(joins, func(j joinItem) bool { return j.outer }) {
		return joins, condition
	}
	if _, ok := n.Testexpr.(*nodes.ColumnRef); !ok {
		return joins, condition
	}
	column, inner := c.Exprs.Compile(n.Testexpr), c.nested(c.binder.scope)
	if !c.binder.isIndexed(column) {
		return joins, condition
	}
	inner.owner = n
	q, columnNames := inner.Query(n.Subselect.(*nodes.SelectStmt))
	if q.Union != nil && !c.DB.Rules.SemiJoinsUnions {
		return joins, condition
	}
	if len(columnNames) != 1 || isCorrelated(q) || q.kind(0) != column.Kind || q.Column(0).TextType() != column.TextType() ||
		column.Origin.FoldCase != (q.Column(0).Origin != nil && q.Column(0).Origin.FoldCase) {
		return joins, condition
	}
	c.lockingIn = c.lockingIn || len(q.Locks) > 0
	var fold value.Folder
	if column.Origin.FoldCase {
		fold = c.build.Semantics.Fold
	}
	values := &Query{Source: &RowSource{Node: n, Query: q, Fold: fold}}
	name := "subquery\x00" + strconv.Itoa(len(c.binder.scope.relations)) // the NUL byte prevents a clash with any name in a statement
	at := c.addRelation(&Relation{Name: name, Hidden: true, Query: values, Subquery: q, Columns: c.derivedColumns(name, q, []string{name}, nil)})
	return append(joins, joinItem{relation: at}), ast.Equality(n.Testexpr, ast.Qualified(name, name))
}

// isIndexed reports whether e is a column of this query that has a single-column index.
func (c *binder) isIndexed(e *expr.Expr) bool {
	if e.Relations == 0 {
		return false
	}
	t := c.scope.relations[bits.TrailingZeros64(e.Relations)].Table
	onColumn := func(x *catalog.Index) bool {
		return len(x.Columns) == 1 && &t.Columns[x.Columns[0]].Attribute == e.Origin
	}
	return t != nil && (onColumn(&t.Key) || slices.ContainsFunc(t.Indexes, onColumn))
}
