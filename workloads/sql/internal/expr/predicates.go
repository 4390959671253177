package expr

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

func (c *Compiler) in(op string, n *nodes.A_Expr) *Expr {
	x := c.Compile(n.Lexpr)
	items, ok := n.Rexpr.(*nodes.List)
	if !ok {
		items = c.ExpandArray(n)
	}
	if n.Kind == nodes.AEXPR_OP_ALL && op != "<>" {
		c.Unsupported("all", "ALL with operator "+op)
	}
	if op != "=" && op != "<>" || n.Kind == nodes.AEXPR_OP_ANY && op != "=" {
		c.Unsupported("any", "ANY with operator "+op)
	}
	all := c.Build.Comparands(append([]*Expr{x}, c.CompileList(items)...)...)
	if len(all) == 2 { // IN with one item is equivalent to =
		all[0], all[1] = all[0].AsComparand(), all[1].AsComparand()
	}
	c.Build.checkComparison("in", all...)
	by := c.Build.Comparer(all...)
	e := c.Build.derive(all, "?column?", func(f *Frame) value.Value {
		v := all[0].Eval(f)
		if v.IsNull() && len(all) > 1 {
			return value.Value{}
		}
		sawNull := false
		for _, i := range all[1:] {
			switch w := i.Eval(f); {
			case w.IsNull():
				sawNull = true
			case by.Equal(f, v, w):
				return value.NewBool(op == "=")
			}
		}
		if sawNull {
			return value.Value{}
		}
		return value.NewBool(op != "=")
	})
	return by.Predicate(e)
}

func (c *Compiler) like(n *nodes.A_Expr, op string) *Expr {
	a, b := c.Compile(n.Lexpr), c.Compile(n.Rexpr)
	c.RefuseIf(a.Kind != value.Text && a.Kind != value.Null, "like", "LIKE on "+a.Kind.String())
	c.Build.CheckOpaque("like", a, b)
	fold, escapes := c.Build.Folder(a, b), !c.Build.Semantics.LikeLacksEscapes
	if n.Kind == nodes.AEXPR_ILIKE || strings.HasSuffix(op, "*") {
		fold = strings.ToLower
	} else if c.Build.Semantics.LikeIgnoresCase { // regardless of the collation
		fold = value.FoldASCII
	}
	e := c.Build.derive([]*Expr{a, b}, "?column?", func(f *Frame) value.Value {
		x, y := a.Eval(f), b.Eval(f)
		if x.IsNull() || y.IsNull() {
			return value.Value{}
		}
		pattern := fold.Fold(y).Text()
		if !escapes {
			pattern = strings.ReplaceAll(pattern, `\`, `\\`)
		}
		return value.NewBool(likeMatches(fold.Fold(x).Text(), pattern) != strings.HasPrefix(op, "!"))
	})
	e.Kind = value.Bool
	return e
}

// likeMatches reports whether s matches a LIKE pattern.
func likeMatches(s, pattern string) bool {
	text, p := []rune(s), []rune(pattern)
	i, j, star, mark := 0, 0, -1, 0
	for i < len(text) {
		switch {
		case j < len(p) && p[j] == '%':
			star, mark = j, i
			j++
		case j+1 < len(p) && p[j] == '\\' && p[j+1] == text[i]:
			i, j = i+1, j+2
		case j < len(p) && p[j] != '\\' && (p[j] == '_' || p[j] == text[i]):
			i, j = i+1, j+1
		case star >= 0:
			mark++
			i, j = mark, star+1
		default:
			return false
		}
	}
	for j < len(p) && p[j] == '%' {
		j++
	}
	return j == len(p)
}

// Condition compiles a boolean expression.
func (c *Compiler) Condition(n nodes.Node) *Expr { return c.Build.asCondition(c.Compile(n)) }

// asCondition converts e to a boolean. In MySQL and SQLite, any number other than zero is true.
func (eb *Builder) asCondition(e *Expr) *Expr {
	if (value.IsNumber(e.Kind) || e.Kind == value.Null) && eb.Semantics.NumericBooleans {
		return eb.comparison("<>", e, LiteralValue(value.NewInt(0)))
	}
	e = CoerceLiterals(e, LiteralValue(value.NewBool(true)))[0]
	if e.Kind != value.Bool && e.Kind != value.Null {
		eb.Fail(diag.DatatypeMismatch, "", "a condition must be of type boolean, not %v", e.Kind)
	}
	return e
}

func (c *Compiler) boolExpr(n *nodes.BoolExpr) *Expr {
	args := make([]*Expr, n.Args.Len())
	for i, a := range n.Args.Items {
		args[i] = c.Condition(a)
	}
	if n.Boolop == nodes.NOT_EXPR {
		return c.Build.not(args[0])
	}
	if n.Boolop == nodes.AND_EXPR {
		return c.Build.and(args...)
	}
	e := c.Build.derive(args, "?column?", func(f *Frame) value.Value {
		r := value.NewBool(false)
		for _, a := range args {
			switch v := a.Eval(f); {
			case v.IsTrue():
				return v
			case v.IsNull():
				r = v
			}
		}
		return r
	})
	e.Kind = value.Bool
	return e
}

func (eb *Builder) and(args ...*Expr) *Expr {
	e := eb.derive(args, "?column?", func(f *Frame) value.Value {
		r := value.NewBool(true)
		for _, a := range args {
			switch v := a.Eval(f); {
			case v.IsNull():
				r = v
			case !v.IsTrue():
				return v
			}
		}
		return r
	})
	e.Kind = value.Bool
	return e
}

func (eb *Builder) not(x *Expr) *Expr {
	e := eb.derive([]*Expr{x}, "?column?", func(f *Frame) value.Value {
		v := x.Eval(f)
		if v.IsNull() {
			return v
		}
		return value.NewBool(!v.IsTrue())
	})
	e.Kind = value.Bool
	return e
}

func (c *Compiler) nullTest(n *nodes.NullTest) *Expr {
	x := c.Compile(n.Arg)
	want := n.Nulltesttype == nodes.IS_NULL
	e := c.Build.derive([]*Expr{x}, "?column?", func(f *Frame) value.Value { return value.NewBool(x.Eval(f).IsNull() == want) })
	e.Kind = value.Bool
	return e
}

func (c *Compiler) booleanTest(n *nodes.BooleanTest) *Expr {
	x := c.Condition(n.Arg)
	e := c.Build.derive([]*Expr{x}, "?column?", func(f *Frame) value.Value {
		v := x.Eval(f)
		switch n.Booltesttype {
		case nodes.IS_TRUE:
			return value.NewBool(v.IsTrue())
		case nodes.IS_NOT_TRUE:
			return value.NewBool(!v.IsTrue())
		case nodes.IS_FALSE:
			return value.NewBool(!v.IsNull() && !v.IsTrue())
		case nodes.IS_NOT_FALSE:
			return value.NewBool(v.IsNull() || v.IsTrue())
		case nodes.IS_UNKNOWN:
			return value.NewBool(v.IsNull())
		default:
			return value.NewBool(!v.IsNull())
		}
	})
	e.Kind = value.Bool
	return e
}
