package value

import (
	"math"
	"strconv"
	"strings"
)

// Kind is the representation of a Value.
type Kind uint8

// The kinds of values. Dates and times are Text, in a format that sorts chronologically.
const (
	Null Kind = iota
	Bool
	Int
	Numeric
	Float
	Text
	Interval
)

var kindNames = [...]string{"unknown", "boolean", "bigint", "numeric", "double precision", "text", "interval"}

// String returns the kind's name in SQL.
func (k Kind) String() string { return kindNames[k] }

// IsNumber reports whether k is Int, Numeric or Float.
func IsNumber(k Kind) bool { return k == Int || k == Numeric || k == Float }

// Value is the value of a column or an expression. The zero Value is null.
type Value struct {
	kind   Kind
	scale  uint8  // Numeric: digits after the point
	months int16  // Interval: months; Numeric: the number of guard digits (see guarddigits.go)
	days   int32  // Interval: days
	n      int64  // Bool: 0 or 1; Int: the value; Numeric: the digits; Float: the bits; Interval: microseconds
	s      string // Text: the string
}

// NewInt returns an integer.
func NewInt(n int64) Value { return Value{kind: Int, n: n} }

// NewFloat returns a floating-point number.
func NewFloat(x float64) Value { return Value{kind: Float, n: int64(math.Float64bits(x))} }

// NewText returns a string.
func NewText(s string) Value { return Value{kind: Text, s: s} }

// NewBool returns a boolean.
func NewBool(b bool) Value {
	if b {
		return Value{kind: Bool, n: 1}
	}
	return Value{kind: Bool}
}

// Kind returns the representation of the value.
func (v Value) Kind() Kind { return v.kind }

// IsNull reports whether the value is null.
func (v Value) IsNull() bool { return v.kind == Null }

// IsBool reports whether the value is a boolean.
func (v Value) IsBool() bool { return v.kind == Bool }

// IsTrue reports whether the value is the boolean true.
func (v Value) IsTrue() bool { return v.kind == Bool && v.n != 0 }

// Int returns the value of an integer.
func (v Value) Int() int64 { return v.n }

// Float returns any number as a float64.
func (v Value) Float() float64 {
	switch v.kind {
	case Float:
		return math.Float64frombits(uint64(v.n))
	case Numeric:
		x, _ := strconv.ParseFloat(v.String(), 64)
		return x
	default:
		return float64(v.n)
	}
}

// String formats the value as psql does. Null is the empty string.
func (v Value) String() string {
	switch v.kind {
	case Null:
		return ""
	case Bool:
		if v.n != 0 {
			return "t"
		}
		return "f"
	case Int:
		return strconv.FormatInt(v.n, 10)
	case Numeric:
		return formatDecimal(v.n, int(v.scale))
	case Float:
		return formatFloat(v.Float())
	case Text:
		return v.s
	case Interval:
		return formatInterval(v)
	default:
		panic("sql: unknown kind")
	}
}

// Literal formats the value as a SQL literal.
func (v Value) Literal() string {
	if v.IsNull() {
		return "null"
	}
	return "'" + strings.ReplaceAll(v.String(), "'", "''") + "'"
}

// formatDecimal formats the decimal n × 10^-scale.
func formatDecimal(n int64, scale int) string {
	if scale == 0 {
		return strconv.FormatInt(n, 10)
	}
	digits, sign := strconv.FormatInt(n, 10), ""
	if n < 0 {
		sign, digits = "-", digits[1:]
	}
	if short := scale + 1 - len(digits); short > 0 {
		digits = strings.Repeat("0", short) + digits
	}
	at := len(digits) - scale
	return sign + digits[:at] + "." + digits[at:]
}

func formatFloat(x float64) string {
	switch {
	case math.IsInf(x, 1):
		return "Infinity"
	case math.IsInf(x, -1):
		return "-Infinity"
	case math.IsNaN(x):
		return "NaN"
	}
	if a := math.Abs(x); a != 0 && (a < 1e-4 || a >= 1e15) {
		return strconv.FormatFloat(x, 'e', -1, 64)
	}
	return strconv.FormatFloat(x, 'f', -1, 64)
}

// Display returns a value as a client shows it. With numericBooleans, true is 1 and false is 0.
func Display(v Value, numericBooleans bool) string {
	switch {
	case v.IsNull():
		return "null"
	case v.kind == Bool && numericBooleans:
		return strconv.FormatInt(v.n, 10)
	default:
		return v.String()
	}
}

// Text returns the contents of a string value, and "" for any other kind.
func (v Value) Text() string { return v.s }

// NewNumeric returns the decimal digits × 10^-scale.
func NewNumeric(digits int64, scale uint8) Value {
	return Value{kind: Numeric, n: digits, scale: scale}
}

// ScaleOf returns the number of digits after the point of a decimal, including guard digits.
func ScaleOf(v Value) int { return int(v.scale) }

// TrimPadding removes the trailing spaces of a string, which are insignificant in char(n).
func TrimPadding(v Value) Value {
	v.s = trimBlanks(v.s)
	return v
}
