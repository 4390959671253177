package sql

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/pgplex/pgparser/nodes"
)

// An Interval value has months, days and microseconds, as in PostgreSQL. No column holds one.

const (
	microsPerSecond = 1_000_000
	microsPerDay    = 86_400 * microsPerSecond
	daysPerMonth    = 30 // when intervals are compared or scaled
)

func intervalValue(months, days, micros int64) Value {
	const limit = 1 << 60 // sums of lengths cannot overflow
	if months != int64(int16(months)) || max(days, -days) > limit/microsPerDay || micros > limit || micros < -limit {
		panic(refusal(-1, "an interval of thousands of years"))
	}
	return Value{kind: Interval, months: int16(months), days: int32(days), n: micros}
}

// length is the interval in microseconds.
func (v Value) length() int64 {
	return (int64(v.months)*daysPerMonth+int64(v.days))*microsPerDay + v.n
}

// monthsOf returns the months field of an interval.
func monthsOf(v Value) int { return int(v.months) }

// withoutMonths returns the days and the time of an interval.
func withoutMonths(v Value) Value { return intervalValue(0, int64(v.days), v.n) }

// intervalUnit returns the length of a unit, given in the singular or plural.
func intervalUnit(name string) (Value, bool) {
	if name != "ms" && name != "us" && name != "s" {
		name = strings.TrimSuffix(name, "s")
	}
	switch name {
	case "microsecond", "usec", "us":
		return intervalValue(0, 0, 1), true
	case "millisecond", "msec", "ms":
		return intervalValue(0, 0, 1000), true
	case "second", "sec", "s":
		return intervalValue(0, 0, microsPerSecond), true
	case "minute", "min", "m":
		return intervalValue(0, 0, 60*microsPerSecond), true
	case "hour", "hr", "h":
		return intervalValue(0, 0, 3600*microsPerSecond), true
	case "day", "d":
		return intervalValue(0, 1, 0), true
	case "week", "w":
		return intervalValue(0, 7, 0), true
	case "month", "mon":
		return intervalValue(1, 0, 0), true
	case "year", "yr", "y":
		return intervalValue(12, 0, 0), true
	}
	return Value{}, false
}

// intervalField captures a sign with hours, minutes and seconds, or a number with its unit.
var intervalField = regexp.MustCompile(`^(?:([+-]?)(\d+):([0-5]\d)(?::([0-5]\d(?:\.\d+)?))?|([+-]?(?:\d+\.?\d*|\.\d+)) *([a-z]*)) *`)

// parseInterval reads fields such as "1 day 02:30" or "5 min". A last number without a unit counts seconds.
func parseInterval(text string) Value {
	sum, seen := intervalValue(0, 0, 0), []Value(nil)
	add := func(number, name string) bool {
		unit, ok := intervalUnit(name)
		x, _ := strconv.ParseFloat(cmp.Or(number, "0"), 64) // the pattern has checked it
		if !ok || slices.Contains(seen, unit) || unit.months > 1 && x != math.Trunc(x) {
			return false
		}
		sum, seen = addIntervals(sum, scaleInterval(unit, x, 1)), append(seen, unit)
		return true
	}
	rest, ago := strings.CutSuffix(strings.ToLower(text), " ago")
	for ok := rest != ""; ok; {
		m := intervalField.FindStringSubmatch(rest)
		if m == nil {
			break
		}
		if rest = rest[len(m[0]):]; m[2] != "" {
			ok = add(m[1]+m[2], "h") && add(m[1]+m[3], "m") && add(m[1]+cmp.Or(m[4], "0"), "s")
		} else {
			ok = (m[6] != "" || rest == "") && add(m[5], cmp.Or(m[6], "s"))
		}
		if ok && rest == "" && ago {
			return negateInterval(sum)
		}
		if ok && rest == "" {
			return sum
		}
	}
	panic(refusal(-1, "the interval "+TextValue(text).Literal()+" (want numbers with units, such as '1 day 30 minutes')"))
}

func addIntervals(a, b Value) Value {
	return intervalValue(int64(a.months)+int64(b.months), int64(a.days)+int64(b.days), a.n+b.n)
}

func negateInterval(v Value) Value { return intervalValue(-int64(v.months), -int64(v.days), -v.n) }

// scaleInterval returns v × factor ÷ divisor. A fraction of a month becomes days, and one of a day
// becomes time.
func scaleInterval(v Value, factor, divisor float64) Value {
	scale := func(n int64) float64 {
		x := float64(n) * factor / divisor
		if !(math.Abs(x) < 1<<61) {
			panic(refusal(-1, "an interval of thousands of years"))
		}
		return x
	}
	toMicro := func(x float64) float64 { return math.RoundToEven(x*microsPerSecond) / microsPerSecond }
	months, monthFraction := math.Modf(scale(int64(v.months)))
	days, dayFraction := math.Modf(scale(int64(v.days)))
	moreDays, moreFraction := math.Modf(toMicro(float64(monthFraction * daysPerMonth)))
	micros := int64(math.RoundToEven((dayFraction + moreFraction) * microsPerDay))
	return intervalValue(int64(months), int64(days+moreDays)+micros/microsPerDay, micros%microsPerDay+int64(math.RoundToEven(scale(v.n))))
}

// intervalArithmetic is arithmetic where an operand is an interval.
func intervalArithmetic(op byte, a, b Value) Value {
	switch {
	case op == '+' && a.kind == b.kind:
		return addIntervals(a, b)
	case op == '-' && a.kind == b.kind:
		return addIntervals(a, negateInterval(b))
	case op == '*' && a.kind.isNumber():
		return scaleInterval(b, a.Float(), 1)
	case op == '*' && b.kind.isNumber():
		return scaleInterval(a, b.Float(), 1)
	case op == '/' && b.kind.isNumber() && b.Float() == 0:
		raise(DivisionByZero, "division by zero")
	case op == '/' && b.kind.isNumber():
		return scaleInterval(a, 1, b.Float())
	}
	panic(refusal(-1, fmt.Sprintf("the operator %v %c %v", a.kind, op, b.kind)))
}

// formatInterval follows PostgreSQL's default style, in which a field after a negative one has a sign.
func formatInterval(v Value) string {
	var fields []string
	plus := ""
	for i, n := range []int{int(v.months) / 12, int(v.months) % 12, int(v.days)} {
		if n == 0 {
			continue
		}
		text := strconv.Itoa(n) + [...]string{" year", " mon", " day"}[i]
		if n != 1 {
			text += "s"
		}
		if n < 0 {
			fields, plus = append(fields, text), "+"
		} else {
			fields, plus = append(fields, plus+text), ""
		}
	}
	if v.n != 0 || fields == nil {
		micros := v.n
		if micros < 0 {
			plus, micros = "-", -micros
		}
		const hour = 3600 * microsPerSecond
		fields = append(fields, fmt.Sprintf("%s%02d:%s", plus, micros/hour, time.UnixMicro(micros%hour).UTC().Format("04:05.999999")))
	}
	return strings.Join(fields, " ")
}

var intervalQualifiers = map[int64]string{
	int64(nodes.INTERVAL_MASK_YEAR): "year", int64(nodes.INTERVAL_MASK_MONTH): "month", int64(nodes.INTERVAL_MASK_DAY): "day",
	int64(nodes.INTERVAL_MASK_HOUR): "hour", int64(nodes.INTERVAL_MASK_MINUTE): "minute", int64(nodes.INTERVAL_MASK_SECOND): "second",
}

// intervalCast compiles x::interval, INTERVAL 'text' and INTERVAL 'number' unit.
func (c *exprCompiler) intervalCast(x *expression, typ *nodes.TypeName) *expression {
	c.refuseUnder(onSQLite, "interval", "an interval")
	c.refuseIf(x.kind != Null && x.kind != Interval && (x.kind != Text || x.textType() != ""), "interval", "this cast to interval")
	if typ.Typmods.Len() > 0 {
		mask, _ := strconv.ParseInt(argument(typ.Typmods.Items[0]), 10, 64)
		unit := intervalQualifiers[mask]
		c.refuseIf(unit == "" || typ.Typmods.Len() > 1, "interval", "an interval with a precision or a range of fields")
		return c.build.intervalOf(x, unit)
	}
	c.caveat(onInnoDB, "INTERVAL 'text' is accepted here, but MySQL wants INTERVAL n UNIT")
	if x.literal {
		x = x.literalAs(Interval)
	}
	return c.build.strict("interval", Interval, []*expression{x}, func(_ *frame, v []Value) Value { return convert(v[0], Interval, "interval") })
}

// intervalOf compiles a number of units. Only seconds may have a fraction, because the systems
// round the others differently.
func (eb *builder) intervalOf(count *expression, name string) *expression {
	unit, ok := intervalUnit(name)
	if name == "quarter" {
		unit, ok = intervalValue(3, 0, 0), true
	}
	eb.refuseIf(!ok, name, "the interval unit "+strings.ToUpper(name))
	e := eb.strict("interval", Interval, []*expression{count}, func(_ *frame, v []Value) Value {
		n := v[0]
		if n.kind == Text {
			n = ParseValue(strings.TrimSpace(n.s))
		}
		if !n.kind.isNumber() || unit.n != microsPerSecond && n.Float() != math.Trunc(n.Float()) {
			panic(refusal(-1, "an interval of "+v[0].Literal()+" "+name+" (want an integer)"))
		}
		return scaleInterval(unit, n.Float(), 1)
	})
	e.wholeDays = unit.n == 0
	return e
}

// makeInterval compiles make_interval, whose arguments are usually named.
func (c *exprCompiler) makeInterval(n *nodes.FuncCall) *expression {
	c.refuseUnder(onInnoDB|onSQLite, "make_interval", "function make_interval")
	units := []string{"years", "months", "weeks", "days", "hours", "mins", "secs"}
	var fields []*expression
	for i, arg := range items(n.Args) {
		if named, ok := arg.(*nodes.NamedArgExpr); ok {
			i, arg = slices.Index(units, named.Name), named.Arg
		}
		c.refuseIf(i < 0 || i >= len(units), "make_interval", "this argument of make_interval")
		fields = append(fields, c.build.intervalOf(c.expression(arg), units[i]))
	}
	return c.build.strict("make_interval", Interval, fields, func(_ *frame, v []Value) Value {
		sum := intervalValue(0, 0, 0)
		for _, field := range v {
			sum = addIntervals(sum, field)
		}
		return sum
	})
}
