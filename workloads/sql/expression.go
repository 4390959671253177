package sql

import (
	"slices"
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"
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

	origin  *attribute // that it reads; of a cast or the clock, only the type is set
	narrow  bool       // an integer of at most 32 bits
	widened bool       // an integer here, but numeric or double precision in PostgreSQL
	rounded bool       // it has no fractional part, whatever its kind
	floored bool       // it is the argument of floor

	null     bool // the constant NULL
	quotient bool // it may have the guard digits of MySQL's division
	foldable bool // a fraction or script variable as written, which MySQL's optimizer compares with a column's type
	unpadded bool // it may show fewer decimal places than its type has
	places   int  // see decimals

	subquery  any  // the plan of a scalar subquery, which only the planner interprets
	semijoin  bool // it is IN with a subquery
	collation collation
	wholeDays bool // an interval in days or a larger unit
}

// isConstant reports whether e can be evaluated without a frame.
func (e *expression) isConstant() bool { return e.certain && e.parts == 0 && !e.outside }

// scope is the names that expressions can use.
type scope struct {
	parts  []*part
	around *scope
}

// nested returns the compiler of a subquery. It can refer to the columns of around, which may be nil.
func (c *queryCompiler) nested(around *scope) *queryCompiler {
	inner := newQueryCompiler(c.db, c.build, c.lookup, c.prepared, around)
	inner.inner, inner.owner, inner.target, inner.ctes = true, c.owner, c.target, c.ctes
	return inner
}

func fixed(v Value) *expression {
	return &expression{eval: func(*frame) Value { return v }, kind: v.kind, name: "?column?", certain: !v.IsNull(), places: v.places()}
}

// fraction is fixed for a literal with a decimal point or an exponent.
func fraction(v Value) *expression {
	e := fixed(v)
	e.foldable = true
	return e
}

// expression makes a tree ready.
func (c *exprCompiler) expression(n nodes.Node) *expression {
	c.countExpression()
	switch n := n.(type) {
	case *nodes.A_Const:
		return c.constant(n)
	case *nodes.ColumnRef:
		return c.names.ColumnRef(n)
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
		return c.build.coalesce("coalesce", c.list(n.Args))
	case *nodes.MinMaxExpr:
		return c.extreme(n)
	case *nodes.SQLValueFunction:
		return c.valueFunction(n)
	case *nodes.SubLink:
		return c.names.Subquery(n)
	case *nodes.SetToDefault:
		c.beyond("default", "DEFAULT in this context")
	case *nodes.A_ArrayExpr, *nodes.A_Indirection:
		c.beyond("[", "an array or field selection")
	case *nodes.RowExpr:
		c.beyond("", "a row constructor in this context")
	case nil:
		panic("sql: missing expression")
	}
	c.beyond("", "this kind of expression ("+strings.TrimPrefix(nodeName(n), "*nodes.")+")")
	return nil
}

// list makes all trees of a list ready.
func (c *exprCompiler) list(l *nodes.List) []*expression {
	all := make([]*expression, l.Len())
	for i := range all {
		all[i] = c.expression(l.Items[i])
	}
	return all
}

// over returns an expression that depends on what args depend on.
func (eb *builder) over(args []*expression, name string, eval func(*frame) Value) *expression {
	e := &expression{eval: eval, name: name, certain: true}
	for _, a := range args {
		e.parts |= a.parts
		e.outside = e.outside || a.outside
		e.certain = e.certain && a.certain
		e.quotient, e.places = e.quotient || a.quotient, max(e.places, a.decimals())
	}
	eb.deriveCollation(e, args...)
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

func (c *exprCompiler) constant(n *nodes.A_Const) *expression {
	if n.Isnull {
		e := fixed(Value{})
		e.null = true
		return e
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
			return fraction(x)
		}
		x, err := strconv.ParseFloat(v.Fval, 64)
		if err != nil {
			c.fail(OutOfRange, v.Fval, "%s is out of range", v.Fval)
		}
		c.caveat(onSQLite, precisionCaveat)
		return fraction(FloatValue(x))
	case *nodes.Boolean:
		return fixed(BoolValue(v.Boolval))
	case *nodes.String:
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

func (c *binder) ColumnRef(n *nodes.ColumnRef) *expression {
	path := names(n.Fields)
	if len(path) != n.Fields.Len() {
		c.beyond("*", "* in this context")
	}
	name := path[len(path)-1]
	if len(path) == 1 && strings.HasPrefix(name, ":") {
		return c.exprs.variable(name[1:])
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
	c.refuseIf(of == "" && c.scope.hasPart(name), name, "a whole-row reference")
	c.refuseIf(of != "" && !c.scope.hasPart(of) && (of == "old" || of == "new"), of, "OLD or NEW")
	if of != "" && !c.scope.hasPart(of) {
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
func (c *binder) column(s *scope, depth, at, column int) *expression {
	c.countExpression() // a * expands to many
	p := s.parts[at]
	p.used |= 1 << min(column, maxUsedColumn)
	e := &expression{name: p.columns[column].name, kind: p.columns[column].kind, certain: true}
	if p.table != nil {
		e.origin = &p.table.columns[column].attribute
		e.collation, e.places = collationOf(e.origin), e.origin.typ.scale
		e.narrow = e.kind == Int && e.origin.typ.bits <= 32
	} else if from := p.columns[column].from; from != nil {
		e.inheritType(from)
		e.collation, e.quotient, e.places = from.collation, from.quotient, from.decimals()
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
func (c *exprCompiler) variable(name string) *expression {
	return &expression{name: "?column?", foldable: true, eval: func(f *frame) Value {
		v, ok := f.run.Variable(name)
		if !ok {
			raise(UndefinedParameter, "variable :%s has not been set", name)
		}
		return v
	}}
}

func (c *exprCompiler) cast(n *nodes.TypeCast) *expression {
	x := c.expression(n.Arg)
	if lastName(n.TypeName.Names) == "interval" && n.TypeName.ArrayBounds.Len() == 0 {
		return c.intervalCast(x, n.TypeName)
	}
	t := c.names.TypeOf(n.TypeName)
	c.refuseIf(t.name == "year", "year", "a cast to YEAR")
	if t.kind == Text {
		x = x.shown()
	}
	c.build.checkConversion(&attribute{name: "cast", typ: t}, x)
	e := c.build.over([]*expression{x}, t.name, func(f *frame) Value { return t.cast(f, x.eval(f)) })
	e.kind, e.narrow, e.places = t.kind, t.kind == Int && t.bits <= 32, t.scale
	if t.kind == Text && t.name != "text" {
		e.origin = &attribute{typ: t}
	}
	e.certain = e.certain && (t.kind == Text && t.most == 0 || t.kind == x.kind && t.bits == 64)
	e.certain = e.certain && (t.time.kind == notTime || x.parts == 0)
	if x.name != "?column?" {
		e.name = x.name
	}
	return e
}

func (c *exprCompiler) caseOf(n *nodes.CaseExpr) *expression {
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
			b.cond = c.build.comparison("=", of, c.expression(when.Expr))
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
	e := c.build.over(all, "case", func(f *frame) Value {
		for _, b := range branches {
			if b.cond.eval(f).IsTrue() {
				return b.result.eval(f)
			}
		}
		return otherwise.eval(f)
	})
	e.certain = false
	return c.build.unify(e, results)
}

func (c *exprCompiler) extreme(n *nodes.MinMaxExpr) *expression {
	args := typed(c.list(n.Args)...)
	want, name, fold := 1, "greatest", c.build.folder(args...)
	if n.Op == nodes.IS_LEAST {
		want, name = -1, "least"
	}
	e := c.build.over(args, name, func(f *frame) Value {
		var best Value
		for _, a := range args {
			v := a.eval(f)
			if v.IsNull() && f.semantics().StrictExtremes {
				return v
			}
			if !v.IsNull() && (best.IsNull() || order(fold.apply(v), fold.apply(best)) == want) {
				best = v
			}
		}
		return best
	})
	e.certain = false
	c.build.checkComparison(name, args...)
	return c.build.unify(e, args)
}
