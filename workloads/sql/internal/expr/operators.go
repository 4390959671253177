package expr

import (
	"math/bits"
	"regexp"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// SupportedOperators lists the binary operators, by the names that the parser gives them.
var SupportedOperators = strings.Fields(`+ - * / % || = <> != < <= > >= ~~ ~~* !~~ !~~*`)

// CoerceLiterals converts the string literals among args to the common type of the other expressions.
func CoerceLiterals(args ...*Expr) []*Expr {
	k, widest := commonKind(args), WidestTime(args...)
	out := make([]*Expr, len(args))
	for i, a := range args {
		out[i] = a.AsTimeOf(widest)
		if a.Literal && k != value.Null && k != value.Text {
			out[i] = a.LiteralAs(k)
		}
	}
	return out
}

var quotedVariable = regexp.MustCompile(`:[A-Za-z_]`)

// LiteralAs converts a string literal to kind k. If it contains a script variable, as in ':id', the statement
// is prepared again with the variable's value, so an error is deferred to run time.
func (e *Expr) LiteralAs(k value.Kind) *Expr {
	text := e.Eval(nil)
	if quotedVariable.MatchString(text.Text()) {
		return &Expr{Name: e.Name, Kind: k, Eval: func(*Frame) value.Value { return value.Convert(text, k, k.String()) }}
	}
	return LiteralValue(value.Convert(text, k, k.String()))
}

func (eb *Builder) comparison(op string, a, b *Expr) *Expr {
	both := eb.Comparands(eb.AsNumber(a), eb.AsNumber(b))
	a, b = both[0], both[1]
	outcomes, by := value.Comparisons[op], eb.Comparer(a, b)
	if a.Kind != b.Kind && a.Kind != value.Null && b.Kind != value.Null && !(value.IsNumber(a.Kind) && value.IsNumber(b.Kind)) && !eb.ConvertsStrings(a, b) {
		cause := diag.Unspecified
		if min(a.Kind, b.Kind) == value.Text && max(a.Kind, b.Kind) == value.Interval {
			cause = diag.TextWithInterval
		}
		eb.FailBecause(cause, diag.UndefinedFunction, op, "operator does not exist: %v %s %v", a.Kind, op, b.Kind)
	}
	eb.checkComparison(op, a, b)
	e := eb.derive(both, "?column?", func(f *Frame) value.Value {
		x, y := a.Eval(f), b.Eval(f)
		if x.IsNull() || y.IsNull() {
			return value.Value{}
		}
		return value.NewBool(outcomes[by.Compare(f, x, y)+1])
	})
	e.IsEquality = op == "=" && (a.Origin != nil || b.Origin != nil)
	return by.Predicate(e)
}

func (c *Compiler) operator(n *nodes.A_Expr) *Expr {
	ops := ast.Names(n.Name)
	op := ops[len(ops)-1]
	switch n.Kind {
	case nodes.AEXPR_OP:
		if like := strings.Trim(op, "!*") == "~~"; like && n.Lexpr != nil { // pg_dump writes LIKE as this operator
			return c.like(n, op)
		}
		return c.plainOperator(op, n)
	case nodes.AEXPR_IN, nodes.AEXPR_OP_ANY, nodes.AEXPR_OP_ALL:
		return c.in(op, n)
	case nodes.AEXPR_BETWEEN, nodes.AEXPR_NOT_BETWEEN:
		ends := n.Rexpr.(*nodes.List).Items
		e := c.Build.between(c.Compile(n.Lexpr), c.Compile(ends[0]), c.Compile(ends[1]))
		if n.Kind == nodes.AEXPR_NOT_BETWEEN {
			e = c.Build.not(e)
		}
		return e
	case nodes.AEXPR_DISTINCT, nodes.AEXPR_NOT_DISTINCT:
		both := c.Build.Comparands(c.Compile(n.Lexpr).AsComparand(), c.Compile(n.Rexpr).AsComparand())
		c.Build.checkComparison("distinct", both...)
		same, by := n.Kind == nodes.AEXPR_NOT_DISTINCT, c.Build.Comparer(both...)
		return by.Predicate(c.Build.derive(both, "?column?", func(f *Frame) value.Value {
			return value.NewBool(by.Equal(f, both[0].Eval(f), both[1].Eval(f)) == same)
		}))
	case nodes.AEXPR_NULLIF:
		both := c.Build.Comparands(c.Compile(n.Lexpr).AsComparand(), c.Compile(n.Rexpr).AsComparand())
		by := c.Build.Comparer(both...)
		e := c.Build.derive(both, "nullif", func(f *Frame) value.Value {
			x, y := both[0].Eval(f), both[1].Eval(f)
			if !x.IsNull() && by.Equal(f, x, y) {
				return value.Value{}
			}
			return x
		})
		e.Kind, e.Infallible, e.Scale = both[0].Kind, false, both[0].DisplayScale()
		e.InheritType(both[0])
		return e
	case nodes.AEXPR_LIKE, nodes.AEXPR_ILIKE:
		return c.like(n, op)
	}
	c.RefuseIf(n.Kind == nodes.AEXPR_SIMILAR, "similar", "SIMILAR TO")
	c.Unsupported(op, "operator "+op+" in this form")
	return nil
}

func (c *Compiler) plainOperator(op string, n *nodes.A_Expr) *Expr {
	if n.Lexpr == nil {
		c.RefuseIf(op[0] == '@', op, "operator or variable prefix "+op)
		c.RefuseIf(op != "-", op, "operator "+op)
		x := c.Build.AsNumber(c.Compile(n.Rexpr))
		if x.Kind == value.Interval {
			return c.Build.timeArithmetic("-", LiteralValue(value.NewInterval(0, 0, 0)), x)
		}
		e := c.Build.derive([]*Expr{x}, "?column?", func(f *Frame) value.Value { return value.Arithmetic('-', value.NewInt(0), x.Eval(f)) })
		e.Kind = x.Kind
		return e
	}
	if l, ok := n.Lexpr.(*nodes.RowExpr); ok && op == "=" {
		r, ok := n.Rexpr.(*nodes.RowExpr)
		if !ok || l.Args.Len() != r.Args.Len() || l.Args.Len() == 0 {
			c.Unsupported("=", "this form of row comparison")
		}
		var all *Expr
		for i := range l.Args.Items {
			e := c.Build.comparison("=", c.Compile(l.Args.Items[i]), c.Compile(r.Args.Items[i]))
			if all == nil {
				all = e
			} else {
				all = c.Build.and(all, e)
			}
		}
		return all
	}
	a, b := c.Compile(n.Lexpr), c.Compile(n.Rexpr)
	if _, ok := value.Comparisons[op]; ok {
		return c.Build.comparison(op, a.AsComparand(), b.AsComparand())
	}
	switch op {
	case "+", "-", "*", "/", "%":
		return c.Build.unsignedResult(c.arithmetic(op, a, b), op, a, b)
	case "||":
		c.RefuseOn(diag.InnoDB, op, "operator || (a logical OR there)")
		c.Build.CheckOpaque(op, a, b)
		if value.IsNumber(a.Kind) && value.IsNumber(b.Kind) {
			c.RefuseOn(diag.Postgres, op, "operator || on two numbers")
		}
		e := c.Build.derive([]*Expr{a, b}, "?column?", func(f *Frame) value.Value {
			x, y := a.Eval(f), b.Eval(f)
			if x.IsNull() || y.IsNull() {
				return value.Value{}
			}
			return f.chargeString(value.NewText(value.Convert(x, value.Text, "text").Text() + value.Convert(y, value.Text, "text").Text()))
		})
		e.Kind = value.Text
		return e
	}
	c.Unsupported(op, "operator "+op)
	return nil
}

func (c *Compiler) arithmetic(op string, a, b *Expr) *Expr {
	if a.isTemporal() || b.isTemporal() {
		return c.Build.timeArithmetic(op, a, b)
	}
	a, b = c.Build.AsNumber(a).asOperand(), c.Build.AsNumber(b).asOperand()
	c.checkArithmetic(op, a, b)
	both := CoerceLiterals(a, b)
	if op == "/" && c.UsesDecimalDivision() { // MySQL converts a string operand to a float
		both = CoerceLiterals(a, b, LiteralValue(value.NewFloat(0)))[:2]
	}
	a, b = both[0], both[1]
	for _, x := range both {
		if x.Kind == value.Text || x.Kind == value.Bool {
			c.Fail(diag.UndefinedFunction, op, "operator does not exist: %v %s %v", a.Kind, op, b.Kind)
		}
	}
	if (op == "/" || op == "%") && c.UsesDecimalDivision() {
		return c.Build.decimalDivision(op, a, b)
	}
	sign, narrow := op[0], a.Is32Bit && b.Is32Bit
	e := c.Build.derive(both, "?column?", nil)
	e.Eval = func(f *Frame) value.Value {
		x, y := a.Eval(f), b.Eval(f)
		if x.Kind() == value.Text || y.Kind() == value.Text {
			x, y = value.CoercePair(x, y)
		}
		v := value.Arithmetic(sign, x, y)
		// The floor of a positive quotient is the same whether or not the division truncates.
		if v.Kind() == value.Int && !(e.floored && sign == '/' && x.Int() > 0 && y.Int() > 0) {
			f.checkInteger(sign, x.Int(), y.Int(), v.Int(), narrow, a.Widened || b.Widened)
		}
		return v
	}
	if e.Is32Bit, e.Widened = narrow, a.Widened || b.Widened; sign == '*' {
		e.Scale = a.DisplayScale() + b.DisplayScale()
	}
	if a.Kind != value.Null && b.Kind != value.Null {
		e.Kind = max(a.Kind, b.Kind)
	}
	constantRight := b.Relations == 0 && b.Infallible && !b.Correlated && b.Kind == value.Int
	switch {
	case !constantRight:
		e.Infallible = false
	case sign == '+' || sign == '-':
		e.FromSeries = a.FromSeries
		if d := b.Eval(&Frame{}).Int(); bits.Len64(uint64(max(d, -d))) < 50 {
			e.SeriesOffset = a.SeriesOffset + map[byte]int64{'+': d, '-': -d}[sign]
		} else {
			e.Infallible, e.FromSeries = false, false
		}
	case sign == '*':
		d := b.Eval(&Frame{}).Int()
		e.Infallible = e.Infallible && d < 1<<15 && d > -1<<15
	default:
		e.Infallible = e.Infallible && b.Eval(&Frame{}).Int() != 0
	}
	return e
}

// unsignedResult adds MySQL's range check to e, which is a op b: if an operand is unsigned, a negative result
// is an error.
func (eb *Builder) unsignedResult(e *Expr, op string, a, b *Expr) *Expr {
	unsigned := func(x *Expr) bool {
		return x.Kind == value.Int && x.Origin != nil && x.Origin.Type.Domain != nil && x.Origin.Type.Domain.Unsigned
	}
	if !unsigned(a) && !unsigned(b) || op == "/" || op == "%" {
		return e
	}
	checked := *e
	checked.Infallible, checked.FromSeries = false, false
	checked.Origin = &Attribute{Type: value.Type{Kind: value.Int, Bits: 64, Domain: &value.Domain{Unsigned: true}}}
	checked.Eval = func(f *Frame) value.Value {
		v := e.Eval(f)
		if v.Kind() == value.Int && v.Int() < 0 {
			diag.Raise(value.MySQLResultRange, "BIGINT UNSIGNED value is out of range")
		}
		return v
	}
	return &checked
}
