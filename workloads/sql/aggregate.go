package sql

import "github.com/pgplex/pgparser/nodes"

// aggregate is count, sum, min, max or avg over the rows of a group.
type aggregate struct {
	name     string
	args     []*expression
	distinct bool
	fold     folder
	decimal  bool // avg uses decimal division; see semantics.DecimalDivision
}

// total is an aggregate's state over the rows so far.
type total struct {
	n    int64
	v    Value
	seen map[string]bool // with distinct
}

func isAggregate(name string) bool {
	return name == "count" || name == "sum" || name == "min" || name == "max" || name == "avg"
}

func (c *binder) Aggregate(name string, n *nodes.FuncCall) *expression {
	switch {
	case c.aggregates == nil || c.inside:
		c.fail(GroupingError, name, "aggregate functions are not allowed here")
	case (!n.AggStar || name != "count") && n.Args.Len() != 1:
		c.fail(UndefinedFunction, name, "function %s does not exist with %d arguments", name, n.Args.Len())
	}
	a := &aggregate{name: name, distinct: n.AggDistinct, decimal: c.exprs.dividesAsMySQL()}
	c.inside = true
	if !n.AggStar {
		a.args = []*expression{c.build.asNumber(c.exprs.expression(n.Args.Items[0]))}
	}
	c.inside, a.fold = false, c.build.folder(a.args...)
	at := len(*c.aggregates)
	*c.aggregates = append(*c.aggregates, a)
	e := &expression{name: name, kind: Int, eval: func(f *frame) Value { return f.sums[at] }}
	if name != "count" {
		e.kind, e.quotient, e.places = a.args[0].kind, a.args[0].quotient, a.args[0].decimals()
		e.inheritType(a.args[0])
		c.build.deriveCollation(e, a.args...)
		e.widened = name == "sum" && a.args[0].origin != nil && a.args[0].origin.typ.bits == 64
	}
	if name == "avg" && e.kind == Int {
		e.kind = Numeric
	}
	if name == "avg" && a.decimal {
		e.quotient, e.places = true, e.places+divPrecisionIncrement
	}
	for _, x := range a.args {
		e.outside = e.outside || x.outside
	}
	return e
}

// add takes a row into the total.
func (a *aggregate) add(t *total, f *frame) {
	if len(a.args) == 0 {
		t.n++
		return
	}
	v := a.args[0].eval(f)
	if v.IsNull() {
		return
	}
	if a.distinct {
		if t.seen == nil {
			t.seen = map[string]bool{}
		}
		key := a.fold.apply(v).String()
		if t.seen[key] {
			return
		}
		t.seen[key] = true
	}
	t.n++
	switch {
	case t.v.IsNull():
		t.v = v
	case a.name == "sum" || a.name == "avg":
		t.v = arithmetic('+', t.v, v)
	case a.name == "min" && order(a.fold.apply(v), a.fold.apply(t.v)) < 0, a.name == "max" && order(a.fold.apply(v), a.fold.apply(t.v)) > 0:
		t.v = v
	}
}

// result is the aggregate's value.
func (a *aggregate) result(t *total) Value {
	switch {
	case a.name == "count":
		return IntValue(t.n)
	case a.name == "avg" && t.n > 0:
		if a.decimal && (t.v.kind == Int || t.v.kind == Numeric) {
			return mysqlQuotient(t.v, IntValue(t.n))
		}
		if t.v.kind == Int {
			return arithmetic('/', convert(t.v, Numeric, "numeric"), IntValue(t.n))
		}
		return arithmetic('/', t.v, IntValue(t.n))
	default:
		return t.v
	}
}
