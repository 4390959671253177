package value

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/workloads/sql/internal/diag"
)

// An Interval value has months, days and microseconds, as in PostgreSQL. It cannot be stored in a column.

// The lengths of time units.
const (
	MicrosPerSecond = 1_000_000
	MicrosPerDay    = 86_400 * MicrosPerSecond
	daysPerMonth    = 30 // when intervals are compared or scaled
)

// NewInterval returns an interval. It raises a refusal if the interval spans thousands of years.
func NewInterval(months, days, micros int64) Value {
	const limit = 1 << 60 // so that adding the fields cannot overflow
	if months != int64(int16(months)) || max(days, -days) > limit/MicrosPerDay || micros > limit || micros < -limit {
		panic(diag.Refusal(-1, "an interval of thousands of years"))
	}
	return Value{kind: Interval, months: int16(months), days: int32(days), n: micros}
}

// IntervalMicros returns the length of an interval in microseconds.
func IntervalMicros(v Value) int64 {
	return (int64(v.months)*daysPerMonth+int64(v.days))*MicrosPerDay + v.n
}

// MonthsOf returns the months field of an interval.
func MonthsOf(v Value) int { return int(v.months) }

// WithoutMonths returns the days and the time of an interval.
func WithoutMonths(v Value) Value { return NewInterval(0, int64(v.days), v.n) }

// IntervalUnit returns the length of a unit, given in the singular or plural.
func IntervalUnit(name string) (Value, bool) {
	if name != "ms" && name != "us" && name != "s" {
		name = strings.TrimSuffix(name, "s")
	}
	switch name {
	case "microsecond", "usec", "us":
		return NewInterval(0, 0, 1), true
	case "millisecond", "msec", "ms":
		return NewInterval(0, 0, 1000), true
	case "second", "sec", "s":
		return NewInterval(0, 0, MicrosPerSecond), true
	case "minute", "min", "m":
		return NewInterval(0, 0, 60*MicrosPerSecond), true
	case "hour", "hr", "h":
		return NewInterval(0, 0, 3600*MicrosPerSecond), true
	case "day", "d":
		return NewInterval(0, 1, 0), true
	case "week", "w":
		return NewInterval(0, 7, 0), true
	case "month", "mon":
		return NewInterval(1, 0, 0), true
	case "year", "yr", "y":
		return NewInterval(12, 0, 0), true
	}
	return Value{}, false
}

// intervalField captures a sign with hours, minutes and seconds, or a number with its unit.
var intervalField = regexp.MustCompile(`^(?:([+-]?)(\d+):([0-5]\d)(?::([0-5]\d(?:\.\d+)?))?|([+-]?(?:\d+\.?\d*|\.\d+)) *([a-z]*)) *`)

// ParseInterval parses fields such as "1 day 02:30" or "5 min". A final number without a unit is in seconds.
func ParseInterval(text string) Value {
	sum, seen := NewInterval(0, 0, 0), []Value(nil)
	add := func(number, name string) bool {
		unit, ok := IntervalUnit(name)
		x, _ := strconv.ParseFloat(cmp.Or(number, "0"), 64) // intervalField has validated the number
		if !ok || slices.Contains(seen, unit) || unit.months > 1 && x != math.Trunc(x) {
			return false
		}
		sum, seen = AddIntervals(sum, ScaleInterval(unit, x, 1)), append(seen, unit)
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
			return NegateInterval(sum)
		}
		if ok && rest == "" {
			return sum
		}
	}
	panic(diag.Refusal(-1, "the interval "+NewText(text).Literal()+" (want numbers with units, such as '1 day 30 minutes')"))
}

// AddIntervals returns the sum of two intervals, field by field.
func AddIntervals(a, b Value) Value {
	return NewInterval(int64(a.months)+int64(b.months), int64(a.days)+int64(b.days), a.n+b.n)
}

// NegateInterval returns the interval with the opposite sign.
func NegateInterval(v Value) Value { return NewInterval(-int64(v.months), -int64(v.days), -v.n) }

// ScaleInterval returns v × factor ÷ divisor. Fractional months carry into days, and fractional days into
// microseconds.
func ScaleInterval(v Value, factor, divisor float64) Value {
	scale := func(n int64) float64 {
		x := float64(n) * factor / divisor
		if !(math.Abs(x) < 1<<61) {
			panic(diag.Refusal(-1, "an interval of thousands of years"))
		}
		return x
	}
	toMicro := func(x float64) float64 { return math.RoundToEven(x*MicrosPerSecond) / MicrosPerSecond }
	months, monthFraction := math.Modf(scale(int64(v.months)))
	days, dayFraction := math.Modf(scale(int64(v.days)))
	moreDays, moreFraction := math.Modf(toMicro(float64(monthFraction * daysPerMonth)))
	micros := int64(math.RoundToEven((dayFraction + moreFraction) * MicrosPerDay))
	return NewInterval(int64(months), int64(days+moreDays)+micros/MicrosPerDay, micros%MicrosPerDay+int64(math.RoundToEven(scale(v.n))))
}

// IntervalArithmetic returns a op b, where at least one operand is an interval.
func IntervalArithmetic(op byte, a, b Value) Value {
	switch {
	case op == '+' && a.kind == b.kind:
		return AddIntervals(a, b)
	case op == '-' && a.kind == b.kind:
		return AddIntervals(a, NegateInterval(b))
	case op == '*' && IsNumber(a.kind):
		return ScaleInterval(b, a.Float(), 1)
	case op == '*' && IsNumber(b.kind):
		return ScaleInterval(a, b.Float(), 1)
	case op == '/' && IsNumber(b.kind) && b.Float() == 0:
		diag.Raise(diag.DivisionByZero, "division by zero")
	case op == '/' && IsNumber(b.kind):
		return ScaleInterval(a, 1, b.Float())
	}
	panic(diag.Refusal(-1, fmt.Sprintf("the operator %v %c %v", a.kind, op, b.kind)))
}

// formatInterval formats an interval in PostgreSQL's default style, in which a positive field that follows a
// negative field has an explicit plus sign.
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
		const hour = 3600 * MicrosPerSecond
		fields = append(fields, fmt.Sprintf("%s%02d:%s", plus, micros/hour, time.UnixMicro(micros%hour).UTC().Format("04:05.999999")))
	}
	return strings.Join(fields, " ")
}
