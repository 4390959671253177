package plan

import (
	"reflect"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/ast"
	"interleave/internal/sql/catalog"
	"interleave/internal/sql/diag"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/value"
)

// binder resolves the column references of one query level, and collects its aggregates.
type binder struct {
	*diag.Reporter
	db      *Environment
	lookup  *catalog.Resolver
	build   *expr.Builder
	exprs   *expr.Compiler
	queries *Compiler

	scope        *scope
	aggregates   *[]*expr.Aggregate // of the select list being compiled, or nil where none are allowed
	inside       bool               // it is compiling the argument of an aggregate, or a grouping expression
	loose        bool               // a column has been used outside an aggregate
	looseName    string             // of the first such column
	unaggregated []*expr.Expression // all such columns
}

// scope is the names that expressions can use.
type scope struct {
	parts  []*Part
	around *scope
}

func (s *scope) hasPart(name string) bool {
	return s != nil && (slices.ContainsFunc(s.parts, func(p *Part) bool { return p.Name == name }) || s.around.hasPart(name))
}

func (c *binder) ColumnRef(n *nodes.ColumnRef) *expr.Expression {
	path := ast.Names(n.Fields)
	if len(path) != n.Fields.Len() {
		c.Beyond("*", "* in this context")
	}
	name := path[len(path)-1]
	if len(path) == 1 && strings.HasPrefix(name, ":") {
		return c.exprs.Variable(name[1:])
	}
	of := ""
	if len(path) > 1 {
		of = path[len(path)-2]
	}
	for depth, s := 0, c.scope; s != nil; depth, s = depth+1, s.around {
		at, column := -1, 0
		for i, p := range s.parts {
			if of != "" && p.Name != of {
				continue
			}
			switch found := p.Column(name); {
			case found < 0:
			case at >= 0:
				c.Fail(diag.AmbiguousColumn, name, "column reference %q is ambiguous", name)
			default:
				at, column = i, found
			}
		}
		if at >= 0 {
			return c.column(s, depth, at, column)
		}
	}
	c.RefuseIf(of == "" && c.scope.hasPart(name), name, "a whole-row reference")
	c.RefuseIf(of != "" && !c.scope.hasPart(of) && (of == "old" || of == "new"), of, "OLD or NEW")
	if of != "" && !c.scope.hasPart(of) {
		c.Fail(diag.UndefinedTable, of, MissingFrom+" %q", of)
	}
	if of != "" {
		c.Fail(diag.UndefinedColumn, name, "column %s.%s does not exist", of, name)
	}
	c.Fail(diag.UndefinedColumn, name, "column %q does not exist", name)
	return nil
}

const MissingFrom = "missing FROM-clause entry for table"

// column is the value of one column, depth queries further out.
func (c *binder) column(s *scope, depth, at, column int) *expr.Expression {
	c.CountExpression() // a * expands to many
	p := s.parts[at]
	p.Used |= 1 << min(column, catalog.MaxUsedColumn)
	e := &expr.Expression{Name: p.Columns[column].name, Kind: p.Columns[column].Kind, Certain: true}
	if p.Table != nil {
		e.Origin = &p.Table.Columns[column].Attribute
		e.Collation, e.Places = expr.CollationOf(e.Origin), e.Origin.Type.Scale
		e.Narrow = e.Kind == value.Int && e.Origin.Type.Bits <= 32
	} else if from := p.Columns[column].from; from != nil {
		e.InheritType(from)
		e.Collation, e.Quotient, e.Places = from.Collation, from.Quotient, from.Decimals()
	}
	if depth > 0 {
		e.Outside, e.Certain = true, false
		e.Eval = func(f *expr.Frame) value.Value {
			for range depth {
				f = f.Around
			}
			return columnValue(f, at, column)
		}
		return e
	}
	if c.aggregates != nil && !c.inside && !c.loose {
		c.loose, c.looseName = true, p.Name+"."+e.Name
	}
	if c.aggregates != nil && !c.inside {
		c.unaggregated = append(c.unaggregated, e)
	}
	e.Parts = 1 << at
	e.Follows = p.Series != nil
	e.Eval = func(f *expr.Frame) value.Value { return columnValue(f, at, column) }
	return e
}

func columnValue(f *expr.Frame, at, column int) value.Value {
	if row := f.Rows[at]; row != nil {
		return row[column]
	}
	return value.Value{} // the empty side of an outer join
}

func (c *binder) Aggregate(name string, n *nodes.FuncCall) *expr.Expression {
	switch {
	case c.aggregates == nil || c.inside:
		c.Fail(diag.GroupingError, name, "aggregate functions are not allowed here")
	case (!n.AggStar || name != "count") && n.Args.Len() != 1:
		c.Fail(diag.UndefinedFunction, name, "function %s does not exist with %d arguments", name, n.Args.Len())
	}
	a := &expr.Aggregate{Name: name, Distinct: n.AggDistinct, Decimal: c.exprs.DividesAsMySQL()}
	c.inside = true
	if !n.AggStar {
		a.Args = []*expr.Expression{c.build.AsNumber(c.exprs.Expression(n.Args.Items[0]))}
	}
	c.inside, a.Fold = false, c.build.Folder(a.Args...)
	at := len(*c.aggregates)
	*c.aggregates = append(*c.aggregates, a)
	e := &expr.Expression{Name: name, Kind: value.Int, Eval: func(f *expr.Frame) value.Value { return f.Sums[at] }}
	if name != "count" {
		e.Kind, e.Quotient, e.Places = a.Args[0].Kind, a.Args[0].Quotient, a.Args[0].Decimals()
		e.InheritType(a.Args[0])
		c.build.DeriveCollation(e, a.Args...)
		e.Widened = name == "sum" && a.Args[0].Origin != nil && a.Args[0].Origin.Type.Bits == 64
	}
	if name == "avg" && e.Kind == value.Int {
		e.Kind = value.Numeric
	}
	if name == "avg" && a.Decimal {
		e.Quotient, e.Places = true, e.Places+value.DivPrecisionIncrement
	}
	for _, x := range a.Args {
		e.Outside = e.Outside || x.Outside
	}
	return e
}

// inGroups makes an expression ready that may be one of the group by clause.
func (c *binder) inGroups(n nodes.Node, groups []nodes.Node) *expr.Expression {
	if slices.ContainsFunc(groups, func(g nodes.Node) bool { return reflect.DeepEqual(g, n) }) {
		c.inside = true
		defer func() { c.inside = false }()
		return c.exprs.Expression(n)
	}
	loose := c.loose
	e := c.exprs.Expression(n)
	if len(groups) > 0 && c.loose && !loose {
		c.Fail(diag.GroupingError, c.looseName, "column %q must appear in the GROUP BY clause as a plain column or be used in an aggregate function", c.looseName)
	}
	return e
}

func (c *binder) NextValue(call *nodes.FuncCall) *expr.Expression {
	q := c.lookup.SequenceArgument(call)
	return &expr.Expression{Name: "nextval", Kind: value.Int, Eval: func(f *expr.Frame) value.Value { return value.IntValue(f.Run.Draw(q)) }}
}

// Subquery implements nameResolver.
func (c *binder) Subquery(n *nodes.SubLink) *expr.Expression { return c.queries.subquery(n) }

// TypeOf implements nameResolver.
func (c *binder) TypeOf(n *nodes.TypeName) value.Type { return c.lookup.TypeOf(n) }

// GeneratesInitialRows implements nameResolver.
func (c *binder) GeneratesInitialRows() bool {
	return c.db.Declared.Loading && slices.ContainsFunc(c.scope.parts, func(p *Part) bool { return p.Series != nil })
}
