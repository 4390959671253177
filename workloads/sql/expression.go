package sql

import (
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
)

// expression is a part of a statement that has a value, ready to be evaluated.
type expression struct {
	eval    func(*frame) Value
	kind    Kind   // Null: as it turns out
	name    string // of the column that it makes in a result
	literal bool   // a text in quotes, which takes the type of what it is compared with
	parts   uint64 // of the from clause that it depends on, as a set
	outside bool   // it depends on the query around this one
	certain bool   // its value follows from the rows, and it never fails where they have no nulls
	// Of a whole number from generate_series, or a fixed distance from it: the distance.
	follows  bool
	distance int64

	origin  *column // that it reads; of a cast or the clock, only the type is set
	narrow  bool    // an integer of at most 32 bits
	widened bool    // an integer here, but numeric or double precision in PostgreSQL
	rounded bool    // it has no fractional part, whatever its kind
	floored bool    // it is the argument of floor
}

// frame is what expressions are evaluated in: a row of each part of the from clause.
type frame struct {
	run    *running
	rows   [][]Value // by part; nil: not known yet, or the empty side of an outer join
	found  []found   // likewise, for parts that are tables
	sums   []Value   // of aggregates, by their number
	around *frame

	expected int64 // a lower bound on the rows of the result
}

// found is a row as the database has it.
type found struct {
	key    txnproto.Key
	word   txnproto.Value
	locked bool
	own    bool // written by this transaction
}

func newFrame(r *running, parts int, around *frame) *frame {
	if parts > 2 {
		return &frame{run: r, rows: make([][]Value, parts), found: make([]found, parts), around: around}
	}
	f := &struct { // mostly there is one part, and one piece of memory does
		frame
		rows  [2][]Value
		found [2]found
	}{}
	f.frame = frame{run: r, rows: f.rows[:parts], found: f.found[:parts], around: around}
	return &f.frame
}

// kept returns a copy that the next rows do not change.
func (f *frame) kept() *frame {
	k := newFrame(f.run, len(f.rows), f.around)
	copy(k.rows, f.rows)
	copy(k.found, f.found)
	k.sums = f.sums
	return k
}

// scope is the names that expressions can use.
type scope struct {
	parts  []*part
	around *scope
}

// compiler makes a statement ready to run.
type compiler struct {
	*Source
	db *Database
	*scope
	// aggregates are those of the select list that is being made ready; nil: there can be none.
	aggregates *[]*aggregate
	inside     bool // an aggregate's arguments
	loose      bool // columns outside of aggregates have been used, the first of them loosely
	looseName  string

	unaggregated []*expression // the columns used outside aggregates
}

func fixed(v Value) *expression {
	return &expression{eval: func(*frame) Value { return v }, kind: v.kind, name: "?column?", certain: !v.IsNull()}
}

// expression makes a tree ready.
func (c *compiler) expression(n nodes.Node) *expression {
	c.countExpression()
	switch n := n.(type) {
	case *nodes.A_Const:
		return c.constant(n)
	case *nodes.ColumnRef:
		return c.columnRef(n)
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
		args := c.list(n.Args)
		e := c.over(args, "coalesce", func(f *frame) Value {
			for _, a := range args {
				if v := a.eval(f); !v.IsNull() {
					return v
				}
			}
			return Value{}
		})
		return c.unify(e, args)
	case *nodes.MinMaxExpr:
		return c.extreme(n)
	case *nodes.SQLValueFunction:
		return c.clock(n)
	case *nodes.SubLink:
		return c.subquery(n)
	case *nodes.SetToDefault:
		c.beyond("default", "DEFAULT in this context")
	case *nodes.ParamRef:
		c.beyond("$", "a parameter placeholder")
	case *nodes.A_ArrayExpr, *nodes.A_Indirection:
		c.beyond("[", "an array or field selection")
	case *nodes.CollateClause:
		c.beyond("collate", "COLLATE")
	case *nodes.GroupingSet:
		c.beyond("group", "ROLLUP, CUBE or GROUPING SETS")
	case *nodes.CurrentOfExpr:
		c.beyond("current", "WHERE CURRENT OF")
	case *nodes.RowExpr:
		c.beyond("", "a row constructor in this context")
	case nil:
		panic("sql: missing expression")
	}
	c.beyond("", "this kind of expression ("+strings.TrimPrefix(nodeName(n), "*nodes.")+")")
	return nil
}

// list makes all trees of a list ready.
func (c *compiler) list(l *nodes.List) []*expression {
	all := make([]*expression, l.Len())
	for i := range all {
		all[i] = c.expression(l.Items[i])
	}
	return all
}

// over returns an expression that depends on what args depend on.
func (c *compiler) over(args []*expression, name string, eval func(*frame) Value) *expression {
	e := &expression{eval: eval, name: name, certain: true}
	for _, a := range args {
		e.parts |= a.parts
		e.outside = e.outside || a.outside
		e.certain = e.certain && a.certain
	}
	return e
}

// common is the kind that values of several expressions have together.
func common(args []*expression) Kind {
	k := Null
	for _, a := range args {
		if !a.literal && (a.kind > k || a.kind == Text) {
			k = a.kind
		}
	}
	return k
}

func (c *compiler) constant(n *nodes.A_Const) *expression {
	if n.Isnull {
		return fixed(Value{})
	}
	switch v := n.Val.(type) {
	case *nodes.Integer:
		e := fixed(IntValue(v.Ival))
		e.narrow = v.Ival == int64(int32(v.Ival))
		return e
	case *nodes.Float:
		if i, err := strconv.ParseInt(v.Fval, 10, 64); err == nil {
			return fixed(IntValue(i))
		}
		if x, ok := parseNumeric(v.Fval); ok {
			c.caveat(onSQLite, precisionCaveat)
			return fixed(x)
		}
		x, err := strconv.ParseFloat(v.Fval, 64)
		if err != nil {
			c.fail(OutOfRange, v.Fval, "%s is out of range", v.Fval)
		}
		c.caveat(onSQLite, precisionCaveat)
		return fixed(FloatValue(x))
	case *nodes.Boolean:
		return fixed(BoolValue(v.Boolval))
	case *nodes.String:
		if strings.Count(v.Str, `\`) > strings.Count(v.Str, `\_`)+strings.Count(v.Str, `\%`) {
			c.refuseOn(onInnoDB, `\`, "a backslash in a string")
		}
		e := fixed(TextValue(v.Str))
		e.literal = true
		return e
	default:
		c.beyond("", "a bit string")
		return nil
	}
}

// names returns the texts of a list of names.
func names(l *nodes.List) []string {
	var all []string
	for _, n := range l.Items {
		if s, ok := n.(*nodes.String); ok {
			all = append(all, s.Str)
		}
	}
	return all
}

func (c *compiler) columnRef(n *nodes.ColumnRef) *expression {
	path := names(n.Fields)
	if len(path) != n.Fields.Len() {
		c.beyond("*", "* in this context")
	}
	name := path[len(path)-1]
	if len(path) == 1 && strings.HasPrefix(name, ":") {
		return c.variable(name[1:])
	}
	of := ""
	if len(path) > 1 {
		of = path[len(path)-2]
	}
	for depth, s := 0, c.scope; s != nil; depth, s = depth+1, s.around {
		at, column := -1, 0
		for i, p := range s.parts {
			if of != "" && p.name != of {
				continue
			}
			switch found := p.column(name); {
			case found < 0:
			case at >= 0:
				c.fail(AmbiguousColumn, name, "column reference %q is ambiguous", name)
			default:
				at, column = i, found
			}
		}
		if at >= 0 {
			return c.column(s, depth, at, column)
		}
	}
	c.refuseIf(of == "" && c.hasPart(name), name, "a whole-row reference")
	c.refuseIf(of != "" && !c.hasPart(of) && (of == "old" || of == "new"), of, "OLD or NEW")
	if of != "" && !c.hasPart(of) {
		c.fail(UndefinedTable, of, missingFrom+" %q", of)
	}
	if of != "" {
		c.fail(UndefinedColumn, name, "column %s.%s does not exist", of, name)
	}
	c.fail(UndefinedColumn, name, "column %q does not exist", name)
	return nil
}

const missingFrom = "missing FROM-clause entry for table"

func (s *scope) hasPart(name string) bool {
	return s != nil && (slices.ContainsFunc(s.parts, func(p *part) bool { return p.name == name }) || s.around.hasPart(name))
}

// column is the value of one column, depth queries further out.
func (c *compiler) column(s *scope, depth, at, column int) *expression {
	c.countExpression() // a * expands to many
	p := s.parts[at]
	e := &expression{name: p.columns[column].name, kind: p.columns[column].kind, certain: true}
	if p.table != nil {
		e.origin = &p.table.columns[column]
		e.narrow = e.kind == Int && e.origin.typ.bits <= 32
	} else if from := p.columns[column].from; from != nil {
		e.inheritType(from)
	}
	if depth > 0 {
		e.outside, e.certain = true, false
		e.eval = func(f *frame) Value {
			for range depth {
				f = f.around
			}
			return value(f, at, column)
		}
		return e
	}
	if c.aggregates != nil && !c.inside && !c.loose {
		c.loose, c.looseName = true, p.name+"."+e.name
	}
	if c.aggregates != nil && !c.inside {
		c.unaggregated = append(c.unaggregated, e)
	}
	e.parts = 1 << at
	e.follows = p.series != nil
	e.eval = func(f *frame) Value { return value(f, at, column) }
	return e
}

func value(f *frame, at, column int) Value {
	if row := f.rows[at]; row != nil {
		return row[column]
	}
	return Value{} // the empty side of an outer join
}

// variable is one of the script's.
func (c *compiler) variable(name string) *expression {
	return &expression{name: "?column?", eval: func(f *frame) Value {
		v, ok := f.run.variable(name)
		if !ok {
			raise(UndefinedParameter, "variable :%s has not been set", name)
		}
		return v
	}}
}

// typed gives literals the kind of what they stand beside.
func typed(args ...*expression) []*expression {
	k, widest := common(args), widestTime(args...)
	out := make([]*expression, len(args))
	for i, a := range args {
		out[i] = a.asTimeOf(widest)
		if a.literal && k != Null && k != Text {
			e := fixed(convert(a.eval(nil), k, k.String()))
			e.certain = true
			out[i] = e
		}
	}
	return out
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

func (c *compiler) comparison(op string, a, b *expression) *expression {
	both := typed(a, b)
	a, b = both[0], both[1]
	if (a.kind == Bool) != (b.kind == Bool) && a.kind != Null && b.kind != Null ||
		(a.kind == Text) != (b.kind == Text) && a.kind != Null && b.kind != Null {
		c.fail(UndefinedFunction, op, "operator does not exist: %v %s %v", a.kind, op, b.kind)
	}
	c.checkComparison(op, a, b)
	holds := comparisons[op]
	e := c.over(both, "?column?", func(f *frame) Value {
		x, y := a.eval(f), b.eval(f)
		if x.IsNull() || y.IsNull() {
			return Value{}
		}
		x, y = alike(x, y)
		return BoolValue(holds[order(x, y)+1])
	})
	e.kind = Bool
	return e
}

func (c *compiler) operator(n *nodes.A_Expr) *expression {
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
		e := c.and(c.comparison(">=", x, c.expression(ends[0])), c.comparison("<=", x, c.expression(ends[1])))
		if n.Kind == nodes.AEXPR_NOT_BETWEEN {
			e = c.not(e)
		}
		return e
	case nodes.AEXPR_DISTINCT, nodes.AEXPR_NOT_DISTINCT:
		both := typed(c.expression(n.Lexpr), c.expression(n.Rexpr))
		c.checkComparison("distinct", both...)
		same := n.Kind == nodes.AEXPR_NOT_DISTINCT
		e := c.over(both, "?column?", func(f *frame) Value {
			return BoolValue(equal(alike(both[0].eval(f), both[1].eval(f))) == same)
		})
		e.kind = Bool
		return e
	case nodes.AEXPR_NULLIF:
		both := typed(c.expression(n.Lexpr), c.expression(n.Rexpr))
		e := c.over(both, "nullif", func(f *frame) Value {
			x, y := both[0].eval(f), both[1].eval(f)
			if !x.IsNull() && equal(alike(x, y)) {
				return Value{}
			}
			return x
		})
		e.kind, e.certain = both[0].kind, false
		e.inheritType(both[0])
		return e
	case nodes.AEXPR_LIKE, nodes.AEXPR_ILIKE:
		return c.like(n, op)
	}
	c.refuseIf(n.Kind == nodes.AEXPR_SIMILAR, "similar", "SIMILAR TO")
	c.beyond(op, "operator "+op+" in this form")
	return nil
}

func (c *compiler) plainOperator(op string, n *nodes.A_Expr) *expression {
	if n.Lexpr == nil {
		c.refuseIf(op[0] == '@', op, "operator or variable prefix "+op)
		c.refuseIf(op != "-", op, "operator "+op)
		x := c.expression(n.Rexpr)
		e := c.over([]*expression{x}, "?column?", func(f *frame) Value { return arithmetic('-', IntValue(0), x.eval(f)) })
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
			e := c.comparison("=", c.expression(l.Args.Items[i]), c.expression(r.Args.Items[i]))
			if all == nil {
				all = e
			} else {
				all = c.and(all, e)
			}
		}
		return all
	}
	a, b := c.expression(n.Lexpr), c.expression(n.Rexpr)
	if _, ok := comparisons[op]; ok {
		return c.comparison(op, a, b)
	}
	switch op {
	case "+", "-", "*", "/", "%":
		return c.arithmetic(op, a, b)
	case "||":
		c.refuseOn(onInnoDB, op, "operator || (a logical OR there)")
		c.refuseIf(a.textType() == "jsonb" || b.textType() == "jsonb", op, "operator || on jsonb")
		if a.kind.isNumber() && b.kind.isNumber() {
			c.refuseOn(onPostgres, op, "operator || on two numbers")
		}
		e := c.over([]*expression{a, b}, "?column?", func(f *frame) Value {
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

func (c *compiler) arithmetic(op string, a, b *expression) *expression {
	c.checkArithmetic(op, a, b)
	both := typed(a, b)
	a, b = both[0], both[1]
	for _, x := range both {
		if x.kind == Text || x.kind == Bool {
			c.fail(UndefinedFunction, op, "operator does not exist: %v %s %v", a.kind, op, b.kind)
		}
	}
	sign, narrow := op[0], a.narrow && b.narrow
	e := c.over(both, "?column?", nil)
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
	e.narrow, e.widened = narrow, a.widened || b.widened
	if a.kind != Null && b.kind != Null {
		e.kind = max(a.kind, b.kind)
	}
	still := b.parts == 0 && b.certain && !b.outside && b.kind == Int
	switch {
	case !still:
		e.certain = false
	case sign == '+' || sign == '-':
		e.follows = a.follows
		if d := b.eval(nil).n; bits.Len64(uint64(max(d, -d))) < 50 {
			e.distance = a.distance + map[byte]int64{'+': d, '-': -d}[sign]
		} else {
			e.certain, e.follows = false, false
		}
	case sign == '*':
		d := b.eval(nil).n
		e.certain = e.certain && d < 1<<15 && d > -1<<15
	default:
		e.certain = e.certain && b.eval(nil).n != 0
	}
	return e
}

func (c *compiler) in(op string, n *nodes.A_Expr) *expression {
	x := c.expression(n.Lexpr)
	var items *nodes.List
	switch r := n.Rexpr.(type) {
	case *nodes.List:
		items = r
	case *nodes.A_ArrayExpr:
		items = r.Elements
	case *nodes.TypeCast: // array[…]::text[], as pg_dump writes IN
		array, ok := r.Arg.(*nodes.A_ArrayExpr)
		if !ok || array.Elements == nil {
			c.beyond("any", "ANY or ALL on a value other than ARRAY[...]")
		}
		element := *r.TypeName
		element.ArrayBounds, items = nil, &nodes.List{}
		for _, e := range array.Elements.Items {
			items.Items = append(items.Items, &nodes.TypeCast{Arg: e, TypeName: &element})
		}
	default:
		c.beyond("any", "ANY or ALL on a value other than ARRAY[...]")
	}
	if n.Kind == nodes.AEXPR_OP_ALL && op != "<>" {
		c.beyond("all", "ALL with operator "+op)
	}
	if op != "=" && op != "<>" || n.Kind == nodes.AEXPR_OP_ANY && op != "=" {
		c.beyond("any", "ANY with operator "+op)
	}
	all := typed(append([]*expression{x}, c.list(items)...)...)
	c.checkComparison("in", all...)
	e := c.over(all, "?column?", func(f *frame) Value {
		v := all[0].eval(f)
		if v.IsNull() {
			return Value{}
		}
		unsure := false
		for _, i := range all[1:] {
			switch w := i.eval(f); {
			case w.IsNull():
				unsure = true
			case equal(alike(v, w)):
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

func (c *compiler) like(n *nodes.A_Expr, op string) *expression {
	a, b := c.expression(n.Lexpr), c.expression(n.Rexpr)
	c.refuseIf(a.kind != Text && a.kind != Null, "like", "LIKE on "+a.kind.String())
	c.caveat(onInnoDB, collationCaveat)
	c.caveat(onSQLite, "LIKE is case-sensitive and escapes with a backslash, unlike SQLite's")
	fold := n.Kind == nodes.AEXPR_ILIKE || strings.HasSuffix(op, "*")
	e := c.over([]*expression{a, b}, "?column?", func(f *frame) Value {
		x, y := a.eval(f), b.eval(f)
		if x.IsNull() || y.IsNull() {
			return Value{}
		}
		if fold {
			x.s, y.s = strings.ToLower(x.s), strings.ToLower(y.s)
		}
		return BoolValue(matches(x.s, y.s) != strings.HasPrefix(op, "!"))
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
func (c *compiler) condition(n nodes.Node) *expression {
	e := typed(c.expression(n), fixed(BoolValue(true)))[0]
	if e.kind != Bool && e.kind != Null {
		c.fail(DatatypeMismatch, "", "a condition must be of type boolean, not %v", e.kind)
	}
	return e
}

func (c *compiler) logic(n *nodes.BoolExpr) *expression {
	args := make([]*expression, n.Args.Len())
	for i, a := range n.Args.Items {
		args[i] = c.condition(a)
	}
	if n.Boolop == nodes.NOT_EXPR {
		return c.not(args[0])
	}
	if n.Boolop == nodes.AND_EXPR {
		return c.and(args...)
	}
	e := c.over(args, "?column?", func(f *frame) Value {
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

func (c *compiler) and(args ...*expression) *expression {
	e := c.over(args, "?column?", func(f *frame) Value {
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

func (c *compiler) not(x *expression) *expression {
	e := c.over([]*expression{x}, "?column?", func(f *frame) Value {
		v := x.eval(f)
		if v.IsNull() {
			return v
		}
		return BoolValue(!v.IsTrue())
	})
	e.kind = Bool
	return e
}

func (c *compiler) nullTest(n *nodes.NullTest) *expression {
	x := c.expression(n.Arg)
	want := n.Nulltesttype == nodes.IS_NULL
	e := c.over([]*expression{x}, "?column?", func(f *frame) Value { return BoolValue(x.eval(f).IsNull() == want) })
	e.kind = Bool
	return e
}

func (c *compiler) booleanTest(n *nodes.BooleanTest) *expression {
	x := c.condition(n.Arg)
	e := c.over([]*expression{x}, "?column?", func(f *frame) Value {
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

func (c *compiler) cast(n *nodes.TypeCast) *expression {
	x := c.expression(n.Arg)
	t := c.typeOf(n.TypeName)
	c.checkConversion(&column{name: "cast", typ: t}, x)
	e := c.over([]*expression{x}, t.name, func(f *frame) Value { return t.cast(f, x.eval(f)) })
	e.kind, e.narrow = t.kind, t.kind == Int && t.bits <= 32
	if t.kind == Text && t.name != "text" {
		e.origin = &column{typ: t}
	}
	e.certain = e.certain && (t.kind == Text && t.most == 0 || t.kind == x.kind && t.bits == 64)
	e.certain = e.certain && (t.time.kind == notTime || x.parts == 0)
	if x.name != "?column?" {
		e.name = x.name
	}
	return e
}

func (c *compiler) caseOf(n *nodes.CaseExpr) *expression {
	type branch struct{ cond, result *expression }
	var branches []branch
	var all, results []*expression
	var of *expression
	if n.Arg != nil {
		of = c.expression(n.Arg)
	}
	for _, w := range n.Args.Items {
		when := w.(*nodes.CaseWhen)
		b := branch{result: c.expression(when.Result)}
		if of != nil {
			b.cond = c.comparison("=", of, c.expression(when.Expr))
		} else {
			b.cond = c.condition(when.Expr)
		}
		branches = append(branches, b)
		all, results = append(all, b.cond, b.result), append(results, b.result)
	}
	otherwise := fixed(Value{})
	if n.Defresult != nil {
		otherwise = c.expression(n.Defresult)
	}
	all, results = append(all, otherwise), append(results, otherwise)
	e := c.over(all, "case", func(f *frame) Value {
		for _, b := range branches {
			if b.cond.eval(f).IsTrue() {
				return b.result.eval(f)
			}
		}
		return otherwise.eval(f)
	})
	e.certain = false
	return c.unify(e, results)
}

func (c *compiler) extreme(n *nodes.MinMaxExpr) *expression {
	args := typed(c.list(n.Args)...)
	want, name := 1, "greatest"
	if n.Op == nodes.IS_LEAST {
		want, name = -1, "least"
	}
	e := c.over(args, name, func(f *frame) Value {
		var best Value
		for _, a := range args {
			v := a.eval(f)
			if v.IsNull() && f.under(onInnoDB) {
				return v
			}
			if !v.IsNull() && (best.IsNull() || order(v, best) == want) {
				best = v
			}
		}
		return best
	})
	e.certain = false
	c.checkComparison(name, args...)
	return c.unify(e, args)
}
