package expr

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

var intervalQualifiers = map[int64]string{
	int64(nodes.INTERVAL_MASK_YEAR): "year", int64(nodes.INTERVAL_MASK_MONTH): "month", int64(nodes.INTERVAL_MASK_DAY): "day",
	int64(nodes.INTERVAL_MASK_HOUR): "hour", int64(nodes.INTERVAL_MASK_MINUTE): "minute", int64(nodes.INTERVAL_MASK_SECOND): "second",
}

// intervalCast compiles x::interval, INTERVAL 'text' and INTERVAL 'number' unit.
func (c *Compiler) intervalCast(x *Expr, typ *nodes.TypeName) *Expr {
	c.RefuseUnder(diag.SQLite, "interval", "an interval")
	c.RefuseIf(x.Kind != value.Null && x.Kind != value.Interval && (x.Kind != value.Text || x.TextType() != ""), "interval", "this cast to interval")
	if typ.Typmods.Len() > 0 {
		mask, _ := strconv.ParseInt(ast.ConstText(typ.Typmods.Items[0]), 10, 64)
		unit := intervalQualifiers[mask]
		c.RefuseIf(unit == "" || typ.Typmods.Len() > 1, "interval", "an interval with a precision or a range of fields")
		return c.Build.intervalOf(x, unit)
	}
	c.Caveat(diag.InnoDB, "INTERVAL 'text' is accepted here, but MySQL wants INTERVAL n UNIT")
	if x.Literal {
		x = x.LiteralAs(value.Interval)
	}
	return c.Build.strict("interval", value.Interval, []*Expr{x}, func(_ *Frame, v []value.Value) value.Value { return value.Convert(v[0], value.Interval, "interval") })
}

// intervalOf compiles an interval of count times the named unit. The count may be fractional only for seconds,
// because the systems round fractions of other units differently.
func (eb *Builder) intervalOf(count *Expr, name string) *Expr {
	unit, ok := value.IntervalUnit(name)
	if name == "quarter" {
		unit, ok = value.NewInterval(3, 0, 0), true
	}
	eb.RefuseIf(!ok, name, "the interval unit "+strings.ToUpper(name))
	e := eb.strict("interval", value.Interval, []*Expr{count}, func(_ *Frame, v []value.Value) value.Value {
		n := v[0]
		if n.Kind() == value.Text {
			n = value.Parse(strings.TrimSpace(n.Text()))
		}
		if !value.IsNumber(n.Kind()) || unit.Int() != value.MicrosPerSecond && n.Float() != math.Trunc(n.Float()) {
			panic(diag.Refusal(-1, "an interval of "+v[0].Literal()+" "+name+" (want an integer)"))
		}
		return value.ScaleInterval(unit, n.Float(), 1)
	})
	e.wholeDays = unit.Int() == 0
	return e
}

// makeInterval compiles make_interval, whose arguments are usually named.
func (c *Compiler) makeInterval(n *nodes.FuncCall) *Expr {
	c.RefuseUnder(diag.InnoDB|diag.SQLite, "make_interval", "function make_interval")
	units := []string{"years", "months", "weeks", "days", "hours", "mins", "secs"}
	var fields []*Expr
	for i, arg := range ast.Items(n.Args) {
		if named, ok := arg.(*nodes.NamedArgExpr); ok {
			i, arg = slices.Index(units, named.Name), named.Arg
		}
		c.RefuseIf(i < 0 || i >= len(units), "make_interval", "this argument of make_interval")
		fields = append(fields, c.Build.intervalOf(c.Compile(arg), units[i]))
	}
	return c.Build.strict("make_interval", value.Interval, fields, func(_ *Frame, v []value.Value) value.Value {
		sum := value.NewInterval(0, 0, 0)
		for _, field := range v {
			sum = value.AddIntervals(sum, field)
		}
		return sum
	})
}
