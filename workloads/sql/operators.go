package sql

import (
	"math/bits"
	"regexp"
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

// typed gives literals the kind of what they stand beside.
func typed(args ...*expression) []*expression {
	k, widest := common(args), widestTime(args...)
	out := make([]*expression, len(args))
	for i, a := range args {
		out[i] = a.asTimeOf(widest)
		if a.literal && k != Null && k != Text {
			out[i] = a.literalAs(k)
		}
	}
	return out
}

var quotedVariable = regexp.MustCompile(`:[A-Za-z_]`)

// literalAs converts a string literal. If it contains a script's variable, as in ':id', the statement
// is prepared again with the value, so an error must wait until it runs.
func (e *expression) literalAs(k Kind) *expression {
	text := e.eval(nil)
	if quotedVariable.MatchString(text.s) {
		return &expression{name: e.name, kind: k, eval: func(*frame) Value { return convert(text, k, k.String()) }}
	}
	return fixed(convert(text, k, k.String()))
}

// alike makes two values comparable: a text beside a number is one that a script has set.
func alike(a, b Value) (Value, Value) {
	switch {
	case a.kind == Text && b.kind != Text && !b.IsNull():
		a = convert(a, b.kind, b.kind.String())
	case b.kind == Text && a.kind != Text && !a.IsNull():
		b = convert(b, a.kind, a.kind.String())
	}
	return a, b
}

// comparisons say which outcomes of order make them true: below, equal, above.
var comparisons = map[string][3]bool{
	"=": {false, true, false}, "<>": {true, false, true}, "!=": {true, false, true},
	"<": {true, false, false}, "<=": {true, true, false}, ">": {false, false, true}, ">=": {false, true, true},
}

func (eb *builder) comparison(op string, a, b *expression) *expression {
	both := typed(eb.asNumber(a), eb.asNumber(b))
	a, b = both[0], both[1]
	if a.kind != b.kind && a.kind != Null && b.kind != Null && !(a.kind.isNumber() && b.kind.isNumber()) {
		eb.fail(UndefinedFunction, op, "operator does not exist: %v %s %v", a.kind, op, b.kind)
	}
	eb.checkComparison(op, a, b)
	holds, fold := comparisons[op], eb.folder(a, b)
	e := eb.over(both, "?column?", func(f *frame) Value {
		x, y := a.eval(f), b.eval(f)
		if x.IsNull() || y.IsNull() {
			return Value{}
		}
		x, y = alike(x, y)
		return BoolValue(holds[order(fold.apply(x), fold.apply(y))+1])
	})
	e.kind = Bool
	return e
}

func (c *exprCompiler) operator(n *nodes.A_Expr) *expression {
	ops := names(n.Name)
	op := ops[len(ops)-1]
	switch n.Kind {
	case nodes.AEXPR_OP:
		if like := strings.Trim(op, "!*") == "~~"; like && n.Lexpr != nil { // as pg_dump writes LIKE
			return c.like(n, op)
		}
		return c.plainOperator(op, n)
	case nodes.AEXPR_IN, nodes.AEXPR_OP_ANY, nodes.AEXPR_OP_ALL:
		return c.in(op, n)
	case nodes.AEXPR_BETWEEN, nodes.AEXPR_NOT_BETWEEN:
		ends := n.Rexpr.(*nodes.List).Items
		x := c.expression(n.Lexpr)
		e := c.build.and(c.build.comparison(">=", x, c.expression(ends[0])), c.build.comparison("<=", x, c.expression(ends[1])))
		if n.Kind == nodes.AEXPR_NOT_BETWEEN {
			e = c.build.not(e)
		}
		return e
	case nodes.AEXPR_DISTINCT, nodes.AEXPR_NOT_DISTINCT:
		both := typed(c.expression(n.Lexpr).compared(), c.expression(n.Rexpr).compared())
		c.build.checkComparison("distinct", both...)
		same, fold := n.Kind == nodes.AEXPR_NOT_DISTINCT, c.build.folder(both...)
		e := c.build.over(both, "?column?", func(f *frame) Value {
			return BoolValue(fold.equal(both[0].eval(f), both[1].eval(f)) == same)
		})
		e.kind = Bool
		return e
	case nodes.AEXPR_NULLIF:
		both := typed(c.expression(n.Lexpr).compared(), c.expression(n.Rexpr).compared())
		fold := c.build.folder(both...)
		e := c.build.over(both, "nullif", func(f *frame) Value {
			x, y := both[0].eval(f), both[1].eval(f)
			if !x.IsNull() && fold.equal(x, y) {
				return Value{}
			}
			return x
		})
		e.kind, e.certain, e.places = both[0].kind, false, both[0].decimals()
		e.inheritType(both[0])
		return e
	case nodes.AEXPR_LIKE, nodes.AEXPR_ILIKE:
		return c.like(n, op)
	}
	c.refuseIf(n.Kind == nodes.AEXPR_SIMILAR, "similar", "SIMILAR TO")
	c.beyond(op, "operator "+op+" in this form")
	return nil
}

func (c *exprCompiler) plainOperator(op string, n *nodes.A_Expr) *expression {
	if n.Lexpr == nil {
		c.refuseIf(op[0] == '@', op, "operator or variable prefix "+op)
		c.refuseIf(op != "-", op, "operator "+op)
		x := c.build.asNumber(c.expression(n.Rexpr))
		if x.kind == Interval {
			return c.build.timeArithmetic("-", fixed(intervalValue(0, 0, 0)), x)
		}
		e := c.build.over([]*expression{x}, "?column?", func(f *frame) Value { return arithmetic('-', IntValue(0), x.eval(f)) })
		e.kind = x.kind
		return e
	}
	if l, ok := n.Lexpr.(*nodes.RowExpr); ok && op == "=" {
		r, ok := n.Rexpr.(*nodes.RowExpr)
		if !ok || l.Args.Len() != r.Args.Len() || l.Args.Len() == 0 {
			c.beyond("=", "this form of row comparison")
		}
		var all *expression
		for i := range l.Args.Items {
			e := c.build.comparison("=", c.expression(l.Args.Items[i]), c.expression(r.Args.Items[i]))
			if all == nil {
				all = e
			} else {
				all = c.build.and(all, e)
			}
		}
		return all
	}
	a, b := c.expression(n.Lexpr), c.expression(n.Rexpr)
	if _, ok := comparisons[op]; ok {
		return c.build.comparison(op, a.compared(), b.compared())
	}
	switch op {
	case "+", "-", "*", "/", "%":
		return c.build.unsignedResult(c.arithmetic(op, a, b), op, a, b)
	case "||":
		c.refuseOn(onInnoDB, op, "operator || (a logical OR there)")
		c.build.checkOpaque(op, a, b)
		if a.kind.isNumber() && b.kind.isNumber() {
			c.refuseOn(onPostgres, op, "operator || on two numbers")
		}
		e := c.build.over([]*expression{a, b}, "?column?", func(f *frame) Value {
			x, y := a.eval(f), b.eval(f)
			if x.IsNull() || y.IsNull() {
				return Value{}
			}
			return f.computed(TextValue(convert(x, Text, "text").s + convert(y, Text, "text").s))
		})
		e.kind = Text
		return e
	}
	c.beyond(op, "operator "+op)
	return nil
}

func (c *exprCompiler) arithmetic(op string, a, b *expression) *expression {
	if a.isTemporal() || b.isTemporal() {
		return c.build.timeArithmetic(op, a, b)
	}
	a, b = c.build.asNumber(a).asOperand(), c.build.asNumber(b).asOperand()
	c.checkArithmetic(op, a, b)
	both := typed(a, b)
	if op == "/" && c.dividesAsMySQL() { // which reads a string as a float
		both = typed(a, b, fixed(FloatValue(0)))[:2]
	}
	a, b = both[0], both[1]
	for _, x := range both {
		if x.kind == Text || x.kind == Bool {
			c.fail(UndefinedFunction, op, "operator does not exist: %v %s %v", a.kind, op, b.kind)
		}
	}
	if (op == "/" || op == "%") && c.dividesAsMySQL() {
		return c.build.mysqlDivision(op, a, b)
	}
	sign, narrow := op[0], a.narrow && b.narrow
	e := c.build.over(both, "?column?", nil)
	e.eval = func(f *frame) Value {
		x, y := a.eval(f), b.eval(f)
		if x.kind == Text || y.kind == Text {
			x, y = alike(x, y)
		}
		v := arithmetic(sign, x, y)
		// The floor of a positive quotient is the same whether or not the division truncates.
		if v.kind == Int && !(e.floored && sign == '/' && x.n > 0 && y.n > 0) {
			f.checkInteger(sign, x.n, y.n, v.n, narrow, a.widened || b.widened)
		}
		return v
	}
	if e.narrow, e.widened = narrow, a.widened || b.widened; sign == '*' {
		e.places = a.decimals() + b.decimals()
	}
	if a.kind != Null && b.kind != Null {
		e.kind = max(a.kind, b.kind)
	}
	still := b.parts == 0 && b.certain && !b.outside && b.kind == Int
	switch {
	case !still:
		e.certain = false
	case sign == '+' || sign == '-':
		e.follows = a.follows
		if d := b.eval(&frame{}).n; bits.Len64(uint64(max(d, -d))) < 50 {
			e.distance = a.distance + map[byte]int64{'+': d, '-': -d}[sign]
		} else {
			e.certain, e.follows = false, false
		}
	case sign == '*':
		d := b.eval(&frame{}).n
		e.certain = e.certain && d < 1<<15 && d > -1<<15
	default:
		e.certain = e.certain && b.eval(&frame{}).n != 0
	}
	return e
}
