package expr

import (
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/ast"
	"interleave/internal/sql/diag"
	"interleave/internal/sql/value"
)

// Compiler translates the syntax trees of expressions. It belongs to one query level.
type Compiler struct {
	*diag.Reporter
	Build *Builder
	Names nameResolver
}

// nameResolver compiles the nodes that depend on the enclosing query or on the catalog.
type nameResolver interface {
	ColumnRef(n *nodes.ColumnRef) *Expression
	Aggregate(name string, n *nodes.FuncCall) *Expression
	Subquery(n *nodes.SubLink) *Expression
	// NextValue compiles a call of nextval.
	NextValue(n *nodes.FuncCall) *Expression
	TypeOf(n *nodes.TypeName) value.Type
	// GeneratesInitialRows reports whether the query is part of the schema and reads generate_series.
	GeneratesInitialRows() bool
}

// Expression makes a tree ready.
func (c *Compiler) Expression(n nodes.Node) *Expression {
	c.CountExpression()
	switch n := n.(type) {
	case *nodes.A_Const:
		return c.Constant(n)
	case *nodes.ColumnRef:
		return c.Names.ColumnRef(n)
	case *nodes.A_Expr:
		return c.operator(n)
	case *nodes.BoolExpr:
		return c.logic(n)
	case *nodes.NullTest:
		return c.nullTest(n)
	case *nodes.BooleanTest:
		return c.booleanTest(n)
	case *nodes.TypeCast:
		return c.cast(n)
	case *nodes.FuncCall:
		return c.function(n)
	case *nodes.CaseExpr:
		return c.caseOf(n)
	case *nodes.CoalesceExpr:
		return c.Build.coalesce("coalesce", c.List(n.Args))
	case *nodes.MinMaxExpr:
		return c.extreme(n)
	case *nodes.SQLValueFunction:
		return c.valueFunction(n)
	case *nodes.SubLink:
		return c.Names.Subquery(n)
	case *nodes.SetToDefault:
		c.Beyond("default", "DEFAULT in this context")
	case *nodes.A_ArrayExpr, *nodes.A_Indirection:
		c.Beyond("[", "an array or field selection")
	case *nodes.RowExpr:
		c.Beyond("", "a row constructor in this context")
	case nil:
		panic("sql: missing expression")
	}
	c.Beyond("", "this kind of expression ("+strings.TrimPrefix(ast.NodeName(n), "*nodes.")+")")
	return nil
}

// List makes all trees of a list ready.
func (c *Compiler) List(l *nodes.List) []*Expression {
	all := make([]*Expression, l.Len())
	for i := range all {
		all[i] = c.Expression(l.Items[i])
	}
	return all
}

func (c *Compiler) Constant(n *nodes.A_Const) *Expression {
	if n.Isnull {
		e := Fixed(value.Value{})
		e.Null = true
		return e
	}
	switch v := n.Val.(type) {
	case *nodes.Integer:
		e := Fixed(value.IntValue(v.Ival))
		e.Narrow = v.Ival == int64(int32(v.Ival))
		return e
	case *nodes.Float:
		if i, err := strconv.ParseInt(v.Fval, 10, 64); err == nil {
			return Fixed(value.IntValue(i))
		}
		if x, ok := value.ParseNumeric(v.Fval); ok {
			c.Caveat(diag.OnSQLite, PrecisionCaveat)
			return fraction(x)
		}
		x, err := strconv.ParseFloat(v.Fval, 64)
		if err != nil {
			c.Fail(diag.OutOfRange, v.Fval, "%s is out of range", v.Fval)
		}
		c.Caveat(diag.OnSQLite, PrecisionCaveat)
		return fraction(value.FloatValue(x))
	case *nodes.Boolean:
		return Fixed(value.BoolValue(v.Boolval))
	case *nodes.String:
		e := Fixed(value.TextValue(v.Str))
		e.Literal = true
		return e
	default:
		c.Beyond("", "a bit string")
		return nil
	}
}

// Variable is one of the script's.
func (c *Compiler) Variable(name string) *Expression {
	return &Expression{Name: "?column?", Foldable: true, Eval: func(f *Frame) value.Value {
		v, ok := f.Run.Variable(name)
		if !ok {
			diag.Raise(diag.UndefinedParameter, "variable :%s has not been set", name)
		}
		return v
	}}
}

func (c *Compiler) cast(n *nodes.TypeCast) *Expression {
	x := c.Expression(n.Arg)
	if ast.LastName(n.TypeName.Names) == "interval" && n.TypeName.ArrayBounds.Len() == 0 {
		return c.intervalCast(x, n.TypeName)
	}
	t := c.Names.TypeOf(n.TypeName)
	c.RefuseIf(t.Name == "year", "year", "a cast to YEAR")
	if t.Kind == value.Text {
		x = x.Shown()
	}
	c.Build.checkConversion(&Attribute{Name: "cast", Type: t}, x)
	e := c.Build.over([]*Expression{x}, t.Name, func(f *Frame) value.Value { return cast(&t, f, x.Eval(f)) })
	e.Kind, e.Narrow, e.Places = t.Kind, t.Kind == value.Int && t.Bits <= 32, t.Scale
	if t.Kind == value.Text && t.Name != "text" {
		e.Origin = &Attribute{Type: t}
	}
	e.Certain = e.Certain && (t.Kind == value.Text && t.Most == 0 || t.Kind == x.Kind && t.Bits == 64)
	e.Certain = e.Certain && (t.Time.Kind == value.NotTime || x.Parts == 0)
	if x.Name != "?column?" {
		e.Name = x.Name
	}
	return e
}

func (c *Compiler) caseOf(n *nodes.CaseExpr) *Expression {
	type branch struct{ cond, result *Expression }
	var branches []branch
	var all, results []*Expression
	var of *Expression
	if n.Arg != nil {
		of = c.Expression(n.Arg)
	}
	for _, w := range n.Args.Items {
		when := w.(*nodes.CaseWhen)
		b := branch{result: c.Expression(when.Result)}
		if of != nil {
			b.cond = c.Build.comparison("=", of, c.Expression(when.Expr))
		} else {
			b.cond = c.Condition(when.Expr)
		}
		branches = append(branches, b)
		all, results = append(all, b.cond, b.result), append(results, b.result)
	}
	otherwise := Fixed(value.Value{})
	if n.Defresult != nil {
		otherwise = c.Expression(n.Defresult)
	}
	all, results = append(all, otherwise), append(results, otherwise)
	e := c.Build.over(all, "case", func(f *Frame) value.Value {
		for _, b := range branches {
			if b.cond.Eval(f).IsTrue() {
				return b.result.Eval(f)
			}
		}
		return otherwise.Eval(f)
	})
	e.Certain = false
	return c.Build.unify(e, results)
}

func (c *Compiler) extreme(n *nodes.MinMaxExpr) *Expression {
	args := Typed(c.List(n.Args)...)
	want, name, fold := 1, "greatest", c.Build.Folder(args...)
	if n.Op == nodes.IS_LEAST {
		want, name = -1, "least"
	}
	e := c.Build.over(args, name, func(f *Frame) value.Value {
		var best value.Value
		for _, a := range args {
			v := a.Eval(f)
			if v.IsNull() && f.semantics().StrictExtremes {
				return v
			}
			if !v.IsNull() && (best.IsNull() || value.Order(fold.Apply(v), fold.Apply(best)) == want) {
				best = v
			}
		}
		return best
	})
	e.Certain = false
	c.Build.checkComparison(name, args...)
	return c.Build.unify(e, args)
}
