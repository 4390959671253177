package sql

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

func (c *exprCompiler) in(op string, n *nodes.A_Expr) *expression {
	x := c.expression(n.Lexpr)
	items, ok := n.Rexpr.(*nodes.List)
	if !ok {
		items = c.expandArray(n)
	}
	if n.Kind == nodes.AEXPR_OP_ALL && op != "<>" {
		c.beyond("all", "ALL with operator "+op)
	}
	if op != "=" && op != "<>" || n.Kind == nodes.AEXPR_OP_ANY && op != "=" {
		c.beyond("any", "ANY with operator "+op)
	}
	all := typed(append([]*expression{x}, c.list(items)...)...)
	if len(all) == 2 { // the same as =
		all[0], all[1] = all[0].compared(), all[1].compared()
	}
	c.build.checkComparison("in", all...)
	fold := c.build.folder(all...)
	e := c.build.over(all, "?column?", func(f *frame) Value {
		v := all[0].eval(f)
		if v.IsNull() && len(all) > 1 {
			return Value{}
		}
		unsure := false
		for _, i := range all[1:] {
			switch w := i.eval(f); {
			case w.IsNull():
				unsure = true
			case fold.equal(v, w):
				return BoolValue(op == "=")
			}
		}
		if unsure {
			return Value{}
		}
		return BoolValue(op != "=")
	})
	e.kind = Bool
	return e
}

func (c *exprCompiler) like(n *nodes.A_Expr, op string) *expression {
	a, b := c.expression(n.Lexpr), c.expression(n.Rexpr)
	c.refuseIf(a.kind != Text && a.kind != Null, "like", "LIKE on "+a.kind.String())
	c.build.checkOpaque("like", a, b)
	fold, escapes := c.build.folder(a, b), !c.build.semantics.LikeLacksEscapes
	if n.Kind == nodes.AEXPR_ILIKE || strings.HasSuffix(op, "*") {
		fold = strings.ToLower
	} else if c.build.semantics.LikeIgnoresCase { // whatever the collation
		fold = foldASCII
	}
	e := c.build.over([]*expression{a, b}, "?column?", func(f *frame) Value {
		x, y := a.eval(f), b.eval(f)
		if x.IsNull() || y.IsNull() {
			return Value{}
		}
		pattern := fold.apply(y).s
		if !escapes {
			pattern = strings.ReplaceAll(pattern, `\`, `\\`)
		}
		return BoolValue(matches(fold.apply(x).s, pattern) != strings.HasPrefix(op, "!"))
	})
	e.kind = Bool
	return e
}

// matches reports whether s is like the pattern.
func matches(s, pattern string) bool {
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

// condition makes a tree ready that is true or false.
func (c *exprCompiler) condition(n nodes.Node) *expression { return c.build.truth(c.expression(n)) }

// truth converts e to a boolean. In MySQL and SQLite, any number other than zero is true.
func (eb *builder) truth(e *expression) *expression {
	if (e.kind.isNumber() || e.kind == Null) && eb.semantics.NumericBooleans {
		return eb.comparison("<>", e, fixed(IntValue(0)))
	}
	e = typed(e, fixed(BoolValue(true)))[0]
	if e.kind != Bool && e.kind != Null {
		eb.fail(DatatypeMismatch, "", "a condition must be of type boolean, not %v", e.kind)
	}
	return e
}

func (c *exprCompiler) logic(n *nodes.BoolExpr) *expression {
	args := make([]*expression, n.Args.Len())
	for i, a := range n.Args.Items {
		args[i] = c.condition(a)
	}
	if n.Boolop == nodes.NOT_EXPR {
		return c.build.not(args[0])
	}
	if n.Boolop == nodes.AND_EXPR {
		return c.build.and(args...)
	}
	e := c.build.over(args, "?column?", func(f *frame) Value {
		r := BoolValue(false)
		for _, a := range args {
			switch v := a.eval(f); {
			case v.IsTrue():
				return v
			case v.IsNull():
				r = v
			}
		}
		return r
	})
	e.kind = Bool
	return e
}

func (eb *builder) and(args ...*expression) *expression {
	e := eb.over(args, "?column?", func(f *frame) Value {
		r := BoolValue(true)
		for _, a := range args {
			switch v := a.eval(f); {
			case v.IsNull():
				r = v
			case !v.IsTrue():
				return v
			}
		}
		return r
	})
	e.kind = Bool
	return e
}

func (eb *builder) not(x *expression) *expression {
	e := eb.over([]*expression{x}, "?column?", func(f *frame) Value {
		v := x.eval(f)
		if v.IsNull() {
			return v
		}
		return BoolValue(!v.IsTrue())
	})
	e.kind = Bool
	return e
}

func (c *exprCompiler) nullTest(n *nodes.NullTest) *expression {
	x := c.expression(n.Arg)
	want := n.Nulltesttype == nodes.IS_NULL
	e := c.build.over([]*expression{x}, "?column?", func(f *frame) Value { return BoolValue(x.eval(f).IsNull() == want) })
	e.kind = Bool
	return e
}

func (c *exprCompiler) booleanTest(n *nodes.BooleanTest) *expression {
	x := c.condition(n.Arg)
	e := c.build.over([]*expression{x}, "?column?", func(f *frame) Value {
		v := x.eval(f)
		switch n.Booltesttype {
		case nodes.IS_TRUE:
			return BoolValue(v.IsTrue())
		case nodes.IS_NOT_TRUE:
			return BoolValue(!v.IsTrue())
		case nodes.IS_FALSE:
			return BoolValue(!v.IsNull() && !v.IsTrue())
		case nodes.IS_NOT_FALSE:
			return BoolValue(v.IsNull() || v.IsTrue())
		case nodes.IS_UNKNOWN:
			return BoolValue(v.IsNull())
		default:
			return BoolValue(!v.IsNull())
		}
	})
	e.kind = Bool
	return e
}
