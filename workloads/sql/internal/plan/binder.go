package plan

import (
	"reflect"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/value"
)

// binder resolves the column references of one query level, and collects its aggregates.
type binder struct {
	*diag.Reporter
	db      *Environment
	lookup  *catalog.Resolver
	build   *expr.Builder
	exprs   *expr.Compiler
	queries *Compiler

	scope          *scope
	aggregates     *[]*expr.Aggregate // collects the select list's aggregates; nil where none are allowed
	inAggregate    bool               // an aggregate's argument or a grouping expression is being compiled
	ungrouped      bool               // a column has been used outside an aggregate
	firstUngrouped string             // the name of the first column used outside an aggregate
	unaggregated   []*expr.Expr       // all columns used outside an aggregate
}

// scope holds the relations that the expressions of one query level can refer to.
type scope struct {
	relations []*Relation
	outer     *scope
}

func (s *scope) hasRelation(name string) bool {
	return s != nil && (slices.ContainsFunc(s.relations, func(p *Relation) bool { return p.Name == name }) || s.outer.hasRelation(name))
}

func (c *binder) ColumnRef(n *nodes.ColumnRef) *expr.Expr {
	path := ast.Names(n.Fields)
	if len(path) != n.Fields.Len() {
		c.Unsupported("*", "* in this context")
	}
	name := path[len(path)-1]
	if len(path) == 1 && strings.HasPrefix(name, ":") {
		return c.exprs.Variable(name[1:])
	}
	qualifier := ""
	if len(path) > 1 {
		qualifier = path[len(path)-2]
	}
	for depth, s := 0, c.scope; s != nil; depth, s = depth+1, s.outer {
		at, column := -1, 0
		for i, p := range s.relations {
			if qualifier != "" && p.Name != qualifier {
				continue
			}
			switch found := p.Column(name); {
			case found < 0:
			case at >= 0, p.Query != nil && p.Query.Values != nil && slices.ContainsFunc(p.Columns[found+1:], func(other relationColumn) bool { return other.name == name }):
				c.Fail(diag.AmbiguousColumn, name, "column reference %q is ambiguous", name)
			default:
				at, column = i, found
			}
		}
		if at >= 0 {
			return c.column(s, depth, at, column)
		}
	}
	c.RefuseIf(qualifier == "" && c.scope.hasRelation(name), name, "a whole-row reference")
	c.RefuseIf(qualifier != "" && !c.scope.hasRelation(qualifier) && (qualifier == "old" || qualifier == "new"), qualifier, "OLD or NEW")
	if qualifier != "" && !c.scope.hasRelation(qualifier) {
		c.FailBecause(diag.MissingFrom, diag.UndefinedTable, qualifier, "missing FROM-clause entry for table %q", qualifier)
	}
	if qualifier != "" {
		c.Fail(diag.UndefinedColumn, name, "column %s.%s does not exist", qualifier, name)
	}
	c.Fail(diag.UndefinedColumn, name, "column %q does not exist", name)
	return nil
}

// column compiles a reference to a column of the query that is depth levels further out.
func (c *binder) column(s *scope, depth, at, column int) *expr.Expr {
	c.CountExpression() // * expands to many columns without passing through Compile
	p := s.relations[at]
	p.UsedColumns |= 1 << min(column, catalog.MaxUsedColumn)
	e := &expr.Expr{Name: p.Columns[column].name, Kind: p.Columns[column].Kind, Infallible: true}
	if p.Table != nil {
		e.Origin = &p.Table.Columns[column].Attribute
		e.Collation, e.Scale = expr.CollationOf(e.Origin), e.Origin.Type.Scale
		e.Is32Bit = e.Kind == value.Int && e.Origin.Type.Bits <= 32
	} else if from := p.Columns[column].from; from != nil {
		e.InheritType(from)
		e.Collation, e.HasGuardDigits, e.Scale = from.Collation, from.HasGuardDigits, from.DisplayScale()
	}
	if depth > 0 {
		e.Correlated, e.Infallible = true, false
		e.Eval = func(f *expr.Frame) value.Value {
			for range depth {
				f = f.Outer
			}
			return columnValue(f, at, column)
		}
		return e
	}
	if c.aggregates != nil && !c.inAggregate && !c.ungrouped {
		c.ungrouped, c.firstUngrouped = true, p.Name+"."+e.Name
	}
	if c.aggregates != nil && !c.inAggregate {
		c.unaggregated = append(c.unaggregated, e)
	}
	e.Relations = 1 << at
	e.FromSeries = p.Series != nil
	e.Eval = func(f *expr.Frame) value.Value { return columnValue(f, at, column) }
	return e
}

func columnValue(f *expr.Frame, at, column int) value.Value {
	if row := f.Rows[at]; row != nil {
		return row[column]
	}
	return value.Value{} // the null side of an outer join
}

func (c *binder) Aggregate(name string, n *nodes.FuncCall) *expr.Expr {
	switch {
	case c.aggregates == nil || c.inAggregate:
		c.Fail(diag.GroupingError, name, "aggregate functions are not allowed here")
	case (!n.AggStar || name != "count") && n.Args.Len() != 1:
		c.Fail(diag.UndefinedFunction, name, "function %s does not exist with %d arguments", name, n.Args.Len())
	}
	a := &expr.Aggregate{Name: name, Distinct: n.AggDistinct, Decimal: c.exprs.UsesDecimalDivision()}
	c.inAggregate = true
	if !n.AggStar {
		a.Args = []*expr.Expr{c.build.AsNumber(c.exprs.Compile(n.Args.Items[0]))}
	}
	c.inAggregate, a.Fold = false, c.build.Folder(a.Args...)
	at := len(*c.aggregates)
	*c.aggregates = append(*c.aggregates, a)
	e := &expr.Expr{Name: name, Kind: value.Int, Eval: func(f *expr.Frame) value.Value { return f.Aggregates[at] }}
	if name != "count" {
		e.Kind, e.HasGuardDigits, e.Scale = a.Args[0].Kind, a.Args[0].HasGuardDigits, a.Args[0].DisplayScale()
		e.InheritType(a.Args[0])
		c.build.DeriveCollation(e, a.Args...)
		e.Widened = name == "sum" && a.Args[0].Origin != nil && a.Args[0].Origin.Type.Bits == 64
	}
	if name == "avg" && e.Kind == value.Int {
		e.Kind = value.Numeric
	}
	if name == "avg" && a.Decimal {
		e.HasGuardDigits, e.Scale = true, e.Scale+value.DivPrecisionIncrement
	}
	for _, x := range a.Args {
		e.Correlated = e.Correlated || x.Correlated
	}
	return e
}

// groupedExpr compiles an output expression, which may be one of the GROUP BY expressions.
func (c *binder) groupedExpr(n nodes.Node, groups []nodes.Node) *expr.Expr {
	if slices.ContainsFunc(groups, func(g nodes.Node) bool { return reflect.DeepEqual(g, n) }) {
		c.inAggregate = true
		defer func() { c.inAggregate = false }()
		return c.exprs.Compile(n)
	}
	loose := c.ungrouped
	e := c.exprs.Compile(n)
	if len(groups) > 0 && c.ungrouped && !loose {
		c.FailBecause(diag.UngroupedColumn, diag.GroupingError, c.firstUngrouped,
			"column %q must appear in the GROUP BY clause as a plain column or be used in an aggregate function", c.firstUngrouped)
	}
	return e
}

func (c *binder) NextValue(call *nodes.FuncCall) *expr.Expr {
	q := c.lookup.SequenceArgument(call)
	return &expr.Expr{Name: "nextval", Kind: value.Int, Eval: func(f *expr.Frame) value.Value { return value.NewInt(f.Env.Draw(q)) }}
}

// Subquery implements nameResolver.
func (c *binder) Subquery(n *nodes.SubLink) *expr.Expr { return c.queries.subquery(n) }

// TypeOf implements nameResolver.
func (c *binder) TypeOf(n *nodes.TypeName) value.Type { return c.lookup.TypeOf(n) }

// GeneratesInitialRows implements nameResolver.
func (c *binder) GeneratesInitialRows() bool {
	return c.db.Declared.Loading && slices.ContainsFunc(c.scope.relations, func(p *Relation) bool { return p.Series != nil })
}
