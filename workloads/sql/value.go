package sql

import (
	"cmp"
	"math"
	"math/big"
	"strconv"
	"strings"
)

// Kind is what a value is.
type Kind uint8

// The kinds. Times are texts: they sort alike.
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

func (k Kind) isNumber() bool { return k == Int || k == Numeric || k == Float }

// Value is one value of a column or an expression. The zero Value is null.
type Value struct {
	kind   Kind
	scale  uint8  // Numeric: digits after the point
	months int16  // Interval; Numeric: how many of those digits are guard digits (see division.go)
	days   int32  // Interval
	n      int64  // Bool: 0 or 1; Int; Numeric: without its point; Float: its bits; Interval: microseconds
	s      string // Text
}

// IntValue returns a whole number.
func IntValue(n int64) Value { return Value{kind: Int, n: n} }

// FloatValue returns a floating-point number.
func FloatValue(x float64) Value { return Value{kind: Float, n: int64(math.Float64bits(x))} }

// TextValue returns a text.
func TextValue(s string) Value { return Value{kind: Text, s: s} }

// BoolValue returns true or false.
func BoolValue(b bool) Value {
	if b {
		return Value{kind: Bool, n: 1}
	}
	return Value{kind: Bool}
}

// Kind returns what the value is.
func (v Value) Kind() Kind { return v.kind }

// IsNull reports whether it is null.
func (v Value) IsNull() bool { return v.kind == Null }

// IsBool reports whether it is true or false.
func (v Value) IsBool() bool { return v.kind == Bool }

// IsTrue reports whether it is true: null is not.
func (v Value) IsTrue() bool { return v.kind == Bool && v.n != 0 }

// Int returns a whole number's value.
func (v Value) Int() int64 { return v.n }

// Float returns a number's value.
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

// String returns the value as psql shows it; null is empty.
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
		return pointed(v.n, int(v.scale))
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

// Literal returns the value as a statement has it.
func (v Value) Literal() string {
	if v.IsNull() {
		return "null"
	}
	return "'" + strings.ReplaceAll(v.String(), "'", "''") + "'"
}

// pointed writes n with so many of its digits behind a point.
func pointed(n int64, scale int) string {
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

// parseNumeric reads a decimal number.
func parseNumeric(text string) (Value, bool) {
	whole, part, _ := strings.Cut(text, ".")
	if digits := strings.TrimLeft(whole, "+-") + part; digits == "" || strings.Trim(digits, "0123456789") != "" {
		return Value{}, false
	}
	n, err := strconv.ParseInt(whole+part, 10, 64)
	if err != nil {
		raise(TooLarge, "number %s exceeds the limit of 18 digits", text)
	}
	return Value{kind: Numeric, n: n, scale: uint8(len(part))}, true
}

// order compares two values that are not null: -1, 0 or 1.
func order(a, b Value) int {
	switch {
	case a.kind == Text && b.kind == Text:
		return cmp.Compare(a.s, b.s)
	case a.kind == Interval || b.kind == Interval:
		return cmp.Compare(convert(a, Interval, "interval").length(), convert(b, Interval, "interval").length())
	case a.kind == Float || b.kind == Float:
		return cmp.Compare(a.Float(), b.Float())
	case a.kind == Numeric || b.kind == Numeric:
		if a.scale == b.scale {
			return cmp.Compare(a.n, b.n)
		}
		scale := max(a.scale, b.scale)
		return a.scaled(scale).Cmp(b.scaled(scale))
	default:
		return cmp.Compare(a.n, b.n)
	}
}

// scaled returns the digits of a number that has so many of them behind its point, or fewer.
func (v Value) scaled(scale uint8) *big.Int {
	x := big.NewInt(v.n)
	return x.Mul(x, power10(int(scale-v.scale)))
}

func power10(n int) *big.Int { return new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(n)), nil) }

// equal reports whether two values are the same; null is the same as null.
func equal(a, b Value) bool {
	if a.IsNull() || b.IsNull() {
		return a.IsNull() && b.IsNull()
	}
	return order(a, b) == 0
}

// arithmetic carries out one of + - * / % on two numbers.
func arithmetic(op byte, a, b Value) Value {
	switch {
	case a.IsNull() || b.IsNull():
		return Value{}
	case a.kind == Interval || b.kind == Interval:
		return intervalArithmetic(op, a, b)
	case !a.kind.isNumber() || !b.kind.isNumber():
		raise(UndefinedFunction, "operator does not exist: %v %c %v", a.kind, op, b.kind)
	case a.kind == Float || b.kind == Float:
		return floatArithmetic(op, a.Float(), b.Float())
	case a.kind == Numeric || b.kind == Numeric:
		return numericArithmetic(op, a, b)
	}
	x, y, r := a.n, b.n, int64(0)
	over := false
	switch op {
	case '+':
		r = x + y
		over = (r > x) != (y > 0)
	case '-':
		r = x - y
		over = (r < x) != (y > 0)
	case '*':
		r = x * y
		over = x != 0 && (r/x != y || x == -1 && y == math.MinInt64)
	case '/', '%':
		if y == 0 {
			raise(DivisionByZero, "division by zero")
		}
		if op == '%' {
			return IntValue(x % y)
		}
		r = x / y
		over = y == -1 && x == math.MinInt64
	}
	if over && !(y == 0 && (op == '+' || op == '-')) {
		raise(OutOfRange, "bigint out of range")
	}
	return IntValue(r)
}

func floatArithmetic(op byte, x, y float64) Value {
	switch op {
	case '+':
		return FloatValue(x + y)
	case '-':
		return FloatValue(x - y)
	case '*':
		return FloatValue(float64(x * y))
	case '/':
		if y == 0 {
			raise(DivisionByZero, "division by zero")
		}
		return FloatValue(x / y)
	default:
		raise(UndefinedFunction, "operator does not exist: double precision %c double precision", op)
		return Value{}
	}
}

// leastDigits is how many significant digits a quotient of decimal numbers has at least.
const leastDigits = 16

func numericArithmetic(op byte, a, b Value) Value {
	scale := max(a.scale, b.scale)
	x, y, r := a.scaled(scale), b.scaled(scale), new(big.Int)
	switch op {
	case '+':
		r.Add(x, y)
	case '-':
		r.Sub(x, y)
	case '*':
		r.Mul(big.NewInt(a.n), big.NewInt(b.n))
		scale = a.scale + b.scale
	case '/', '%':
		if y.Sign() == 0 {
			raise(DivisionByZero, "division by zero")
		}
		if op == '%' {
			r.Rem(x, y)
			break
		}
		return quotient(x, y, scale)
	}
	switch {
	case a.months == 0 && b.months == 0:
	case op == '*':
		return withGuardDigits(r, int(scale), a.places()+b.places())
	default:
		return withGuardDigits(r, int(scale), max(a.places(), b.places()))
	}
	return numeric(r, int(scale), int(scale))
}

// quotient returns x/y with as many digits as fit, up to those that PostgreSQL shows.
func quotient(x, y *big.Int, least uint8) Value {
	scale := max(int(least), leastDigits)
	r := new(big.Int).Mul(x, power10(scale+1))
	return numeric(r.Quo(r, y), scale+1, scale)
}

// numeric rounds the number with so many digits behind its point to want of them, or to as
// many as fit.
func numeric(r *big.Int, scale, want int) Value {
	for scale > want || !r.IsInt64() {
		if scale == 0 {
			raise(TooLarge, "numeric value exceeds the limit of 18 digits")
		}
		last := new(big.Int)
		r.QuoRem(r, big.NewInt(10), last)
		if scale-1 > want { // only the first dropped digit decides
			last.SetInt64(0)
		}
		if d := last.Int64(); d >= 5 {
			r.Add(r, big.NewInt(1))
		} else if d <= -5 {
			r.Sub(r, big.NewInt(1))
		}
		scale--
	}
	return Value{kind: Numeric, n: r.Int64(), scale: uint8(scale)}
}

// Type is what a column holds.
type Type struct {
	kind   Kind
	name   string // in messages
	bits   uint8  // of an Int
	most   int    // characters of a Text, digits of a Numeric; 0: any number
	scale  int    // of a Numeric; -1: as given
	pads   bool   // char(n)
	time   timeType
	domain *domain // further rules for the values; may be nil
}

// take returns v as the type holds it.
func (t *Type) take(v Value) Value {
	if v.IsNull() {
		return v
	}
	if t.domain != nil {
		return t.domain.take(*t, v)
	}
	v = convert(v, t.kind, t.name)
	switch t.kind {
	case Int:
		if t.bits < 64 && v.n>>(t.bits-1) != v.n>>63 {
			raise(OutOfRange, "%s out of range", t.name)
		}
	case Numeric:
		if t.scale >= 0 {
			v = rescale(v, t.scale)
			if t.most > 0 && len(strings.TrimLeft(strconv.FormatInt(v.n, 10), "-")) > t.most {
				raise(OutOfRange, "numeric field overflow")
			}
		}
	case Text:
		v = t.time.convert(v)
		if t.most > 0 && len([]rune(v.s)) > t.most {
			if cut := []rune(v.s); strings.TrimRight(string(cut[t.most:]), " ") != "" {
				raise(TooLong, "value too long for type %s(%d)", t.name, t.most)
			} else {
				v.s = string(cut[:t.most])
			}
		}
		if t.pads { // the blanks at its end count for nothing
			v.s = strings.TrimRight(v.s, " ")
		}
	default:
	}
	return v
}

func rescale(v Value, scale int) Value {
	r := big.NewInt(v.n)
	if scale > int(v.scale) {
		r.Mul(r, power10(scale-int(v.scale)))
		return numeric(r, scale, scale)
	}
	return numeric(r, int(v.scale), scale)
}

// convert returns v as a value of kind k, which a message calls name.
func convert(v Value, k Kind, name string) Value {
	if v.kind == k || v.IsNull() {
		return v
	}
	switch {
	case v.kind == Text:
		return parseValue(strings.TrimSpace(v.s), k, name)
	case k == Text:
		if v.kind == Bool {
			return TextValue(strconv.FormatBool(v.n != 0))
		}
		return TextValue(v.String())
	case v.kind.isNumber() && k == Float:
		return FloatValue(v.Float())
	case v.kind == Int && k == Numeric:
		return Value{kind: Numeric, n: v.n}
	case v.kind == Float && k == Numeric:
		n, ok := parseNumeric(strconv.FormatFloat(v.Float(), 'f', -1, 64))
		if !ok {
			raise(OutOfRange, "%s out of range", name)
		}
		return n
	case v.kind == Numeric && k == Int:
		return IntValue(rescale(v, 0).n)
	case v.kind == Float && k == Int:
		x := math.RoundToEven(v.Float())
		if !(math.Abs(x) < 1<<63) {
			raise(OutOfRange, "%s out of range", name)
		}
		return IntValue(int64(x))
	case v.kind == Bool && k == Int, v.kind == Int && k == Bool:
		if k == Bool {
			return BoolValue(v.n != 0)
		}
		return IntValue(v.n)
	}
	if v.kind == Interval || k == Interval {
		panic(refusal(-1, "converting "+v.kind.String()+" to "+name))
	}
	raise(DatatypeMismatch, "cannot cast %v to %s", v.kind, name)
	return Value{}
}

func parseValue(s string, k Kind, name string) Value {
	switch k {
	case Int:
		n, err := strconv.ParseInt(s, 10, 64)
		if err == nil {
			return IntValue(n)
		}
	case Numeric:
		if v, ok := parseNumeric(s); ok {
			return v
		}
	case Float:
		if x, err := strconv.ParseFloat(s, 64); err == nil {
			return FloatValue(x)
		}
	case Interval:
		return parseInterval(s)
	case Bool:
		switch strings.ToLower(s) {
		case "t", "true", "y", "yes", "on", "1":
			return BoolValue(true)
		case "f", "false", "n", "no", "off", "0":
			return BoolValue(false)
		}
	default:
	}
	refuseUnreadInput(s, k)
	raise(InvalidText, "invalid input syntax for type %s: %q", name, s)
	return Value{}
}

// Operate carries out one of + - * / % = <> != < <= > >= on two values.
func Operate(op string, a, b Value) (v Value, err *Error) {
	defer catch(&err)
	if holds, ok := comparisons[op]; ok {
		if a.IsNull() || b.IsNull() {
			return v, nil
		}
		a, b = alike(a, b)
		return BoolValue(holds[order(a, b)+1]), nil
	}
	return arithmetic(op[0], a, b), nil
}

// ParseValue returns what a text stands for: a number where it is one.
func ParseValue(s string) Value {
	if n, err := strconv.ParseInt(s, 10, 64); err == nil {
		return IntValue(n)
	}
	if x, err := strconv.ParseFloat(s, 64); err == nil {
		return FloatValue(x)
	}
	return TextValue(s)
}

// display returns a value as a client shows it. With numericBooleans, true is 1 and false is 0.
func display(v Value, numericBooleans bool) string {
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

// newNumeric returns the decimal that has the given digits, scale of them after the point.
func newNumeric(digits int64, scale uint8) Value {
	return Value{kind: Numeric, n: digits, scale: scale}
}

// scaleOf returns the number of digits after the point of a decimal, including guard digits.
func scaleOf(v Value) int { return int(v.scale) }

// trimPadding removes the trailing spaces of a string, which are insignificant in char(n).
func trimPadding(v Value) Value {
	v.s = trimBlanks(v.s)
	return v
}
