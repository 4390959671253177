package expr

import (
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// Compiler translates the syntax trees of expressions. It belongs to one query level.
type Compiler struct {
	*diag.Reporter
	Build *Builder
	Names nameResolver
}

// nameResolver compiles the nodes that depend on the enclosing query or on the catalog.
type nameResolver interface {
	ColumnRef(n *nodes.ColumnRef) *Expr
	Aggregate(name string, n *nodes.FuncCall) *Expr
	Subquery(n *nodes.SubLink) *Expr
	// NextValue compiles a call of nextval.
	NextValue(n *nodes.FuncCall) *Expr
	TypeOf(n *nodes.TypeName) value.Type
	// GeneratesInitialRows reports whether the query is part of the schema and reads generate_series.
	GeneratesInitialRows() bool
}

// Compile compiles the syntax tree of an expression.
func (c *Compiler) Compile(n nodes.Node) *Expr {
	c.CountExpression()
	switch n := n.(type) {
	case *nodes.A_Const:
		return c.Constant(n)
	case *nodes.ColumnRef:
		return c.Names.ColumnRef(n)
	case *nodes.A_Expr:
		return c.operator(n)
	case *nodes.BoolExpr:
		return c.boolExpr(n)
	case *nodes.NullTest:
		return c.nullTest(n)
	case *nodes.BooleanTest:
		return c.booleanTest(n)
	case *nodes.TypeCast:
		return c.cast(n)
	case *nodes.FuncCall:
		return c.function(n)
	case *nodes.CaseExpr:
		return c.caseExpr(n)
	case *nodes.CoalesceExpr:
		return c.Build.coalesce("coalesce", c.CompileList(n.Args))
	case *nodes.MinMaxExpr:
		return c.minMax(n)
	case *nodes.SQLValueFunction:
		return c.valueFunction(n)
	case *nodes.SubLink:
		return c.Names.Subquery(n)
	case *nodes.SetToDefault:
		c.Unsupported("default", "DEFAULT in this context")
	case *nodes.A_ArrayExpr, *nodes.A_Indirection:
		c.Unsupported("[", "an array or field selection")
	case *nodes.RowExpr:
		c.Unsupported("", "a row constructor in this context")
	case nil:
		panic("sql: missing expression")
	}
	c.Unsupported("", "this kind of expression ("+strings.TrimPrefix(ast.NodeName(n), "*nodes.")+")")
	return nil
}

// CompileList compiles a list of expressions.
func (c *Compiler) CompileList(l *nodes.List) []*Expr {
	all := make([]*Expr, l.Len())
	for i := range all {
		all[i] = c.Compile(l.Items[i])
	}
	return all
}

// Constant compiles a literal.
func (c *Compiler) Constant(n *nodes.A_Const) *Expr {
	if n.Isnull {
		e := LiteralValue(value.Value{})
		e.IsNullLiteral = true
		return e
	}
	switch v := n.Val.(type) {
	case *nodes.Integer:
		e := LiteralValue(value.NewInt(v.Ival))
		e.Is32Bit = v.Ival == int64(int32(v.Ival))
		return e
	case *nodes.Float:
		if i, err := strconv.ParseInt(v.Fval, 10, 64); err == nil {
			return LiteralValue(value.NewInt(i))
		}
		if x, ok := value.ParseNumeric(v.Fval); ok {
			c.Caveat(diag.SQLite, PrecisionCaveat)
			return fractionLiteral(x)
		}
		x, err := strconv.ParseFloat(v.Fval, 64)
		if err != nil {
			c.Fail(diag.OutOfRange, v.Fval, "%s is out of range", v.Fval)
		}
		c.Caveat(diag.SQLite, PrecisionCaveat)
		return fractionLiteral(value.NewFloat(x))
	case *nodes.Boolean:
		return LiteralValue(value.NewBool(v.Boolval))
	case *nodes.String:
		e := LiteralValue(value.NewText(v.Str))
		e.Literal = true
		return e
	default:
		c.Unsupported("", "a bit string")
		return nil
	}
}

// Variable compiles a reference to a script variable.
func (c *Compiler) Variable(name string) *Expr {
	return &Expr{Name: "?column?", Foldable: true, Eval: func(f *Frame) value.Value {
		v, ok := f.Env.Variable(name)
		if !ok {
			diag.Raise(diag.UndefinedParameter, "variable :%s has not been set", name)
		}
		return v
	}}
}

func (c *Compiler) cast(n *nodes.TypeCast) *Expr {
	x := c.Compile(n.Arg)
	if ast.LastName(n.TypeName.Names) == "interval" && n.TypeName.ArrayBounds.Len() == 0 {
		return c.intervalCast(x, n.TypeName)
	}
	t := c.Names.TypeOf(n.TypeName)
	c.RefuseIf(t.Name == "year", "year", "a cast to YEAR")
	if t.Kind == value.Text {
		x = x.WithoutGuardDigits()
	}
	c.Build.checkConversion(&Attribute{Name: "cast", Type: t}, x)
	e := c.Build.derive([]*Expr{x}, t.Name, func(f *Frame) value.Value { return castValue(&t, f, x.Eval(f)) })
	e.Kind, e.Is32Bit, e.Scale = t.Kind, t.Kind == value.Int && t.Bits <= 32, t.Scale
	if t.Kind == value.Text && t.Name != "text" {
		e.Origin = &Attribute{Type: t}
	}
	e.Infallible = e.Infallible && (t.Kind == value.Text && t.Size == 0 || t.Kind == x.Kind && t.Bits == 64)
	e.Infallible = e.Infallible && (t.Time.Kind == value.NotTime || x.Relations == 0)
	if x.Name != "?column?" {
		e.Name = x.Name
	}
	return e
}

func (c *Compiler) caseExpr(n *nodes.CaseExpr) *Expr {
	type branch struct{ cond, result *Expr }
	var branches []branch
	var all, results []*Expr
	var operand *Expr
	if n.Arg != nil {
		operand = c.Compile(n.Arg)
	}
	for _, w := range n.Args.Items {
		when := w.(*nodes.CaseWhen)
		b := branch{result: c.Compile(when.Result)}
		if operand != nil {
			b.cond = c.Build.comparison("=", operand, c.Compile(when.Expr))
		} else {
			b.cond = c.Condition(when.Expr)
		}
		branches = append(branches, b)
		all, results = append(all, b.cond, b.result), append(results, b.result)
	}
	otherwise := LiteralValue(value.Value{})
	if n.Defresult != nil {
		otherwise = c.Compile(n.Defresult)
	}
	all, results = append(all, otherwise), append(results, otherwise)
	e := c.Build.derive(all, "case", func(f *Frame) value.Value {
		for _, b := range branches {
			if b.cond.Eval(f).IsTrue() {
				return b.result.Eval(f)
			}
		}
		return otherwise.Eval(f)
	})
	e.Infallible = false
	return c.Build.unifyBranches(e, results)
}

func (c *Compiler) minMax(n *nodes.MinMaxExpr) *Expr {
	args := CoerceLiterals(c.CompileList(n.Args)...)
	want, name, fold := 1, "greatest", c.Build.Folder(args...)
	if n.Op == nodes.IS_LEAST {
		want, name = -1, "least"
	}
	e := c.Build.derive(args, name, func(f *Frame) value.Value {
		var best value.Value
		for _, a := range args {
			v := a.Eval(f)
			if v.IsNull() && f.semantics().StrictExtremes {
				return v
			}
			if !v.IsNull() && (best.IsNull() || value.Compare(fold.Fold(v), fold.Fold(best)) == want) {
				best = v
			}
		}
		return best
	})
	e.Infallible = false
	c.Build.checkComparison(name, args...)
	return c.Build.unifyBranches(e, args)
}
