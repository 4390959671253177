package value

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/workloads/sql/internal/diag"
)

// Convert converts v to kind k. name is the target type in error messages.
func Convert(v Value, k Kind, name string) Value {
	if v.kind == k || v.IsNull() {
		return v
	}
	switch {
	case v.kind == Text:
		return parseText(strings.TrimSpace(v.s), k, name)
	case k == Text:
		if v.kind == Bool {
			return NewText(strconv.FormatBool(v.n != 0))
		}
		return NewText(v.String())
	case IsNumber(v.kind) && k == Float:
		return NewFloat(v.Float())
	case v.kind == Int && k == Numeric:
		return Value{kind: Numeric, n: v.n}
	case v.kind == Float && k == Numeric:
		n, ok := ParseNumeric(strconv.FormatFloat(v.Float(), 'f', -1, 64))
		if !ok {
			diag.Raise(diag.OutOfRange, "%s out of range", name)
		}
		return n
	case v.kind == Numeric && k == Int:
		return NewInt(Rescale(v, 0).n)
	case v.kind == Float && k == Int:
		x := math.RoundToEven(v.Float())
		if !(math.Abs(x) < 1<<63) {
			diag.Raise(diag.OutOfRange, "%s out of range", name)
		}
		return NewInt(int64(x))
	case v.kind == Bool && k == Int, v.kind == Int && k == Bool:
		if k == Bool {
			return NewBool(v.n != 0)
		}
		return NewInt(v.n)
	}
	if v.kind == Interval || k == Interval {
		panic(diag.Refusal(-1, "converting "+v.kind.String()+" to "+name))
	}
	diag.Raise(diag.DatatypeMismatch, "cannot cast %v to %s", v.kind, name)
	return Value{}
}

func parseText(s string, k Kind, name string) Value {
	switch k {
	case Int:
		n, err := strconv.ParseInt(s, 10, 64)
		if err == nil {
			return NewInt(n)
		}
	case Numeric:
		if v, ok := ParseNumeric(s); ok {
			return v
		}
	case Float:
		if x, err := strconv.ParseFloat(s, 64); err == nil {
			return NewFloat(x)
		}
	case Interval:
		return ParseInterval(s)
	case Bool:
		switch strings.ToLower(s) {
		case "t", "true", "y", "yes", "on", "1":
			return NewBool(true)
		case "f", "false", "n", "no", "off", "0":
			return NewBool(false)
		}
	default:
	}
	refuseUnreadInput(s, k)
	diag.Raise(diag.InvalidText, "invalid input syntax for type %s: %q", name, s)
	return Value{}
}

// ParseNumeric parses a decimal number.
func ParseNumeric(text string) (Value, bool) {
	whole, part, _ := strings.Cut(text, ".")
	if digits := strings.TrimLeft(whole, "+-") + part; digits == "" || strings.Trim(digits, "0123456789") != "" {
		return Value{}, false
	}
	n, err := strconv.ParseInt(whole+part, 10, 64)
	if err != nil {
		diag.Raise(diag.TooLarge, "number %s exceeds the limit of 18 digits", text)
	}
	return Value{kind: Numeric, n: n, scale: uint8(len(part))}, true
}

var specialNumber = regexp.MustCompile(`(?i)^[+-]?(nan|inf(inity)?|[\d.]+e[+-]?\d+|0[xob][\da-f_]+|\d+(_\d+)+|\d{19,})$`)

// refuseUnreadInput refuses input that parseText cannot parse, but that PostgreSQL may accept.
func refuseUnreadInput(text string, k Kind) {
	abbreviated := slices.Contains([]string{"tr", "tru", "fa", "fal", "fals", "ye", "of"}, strings.ToLower(text))
	if k == Bool && abbreviated || IsNumber(k) && specialNumber.MatchString(text) {
		panic(diag.Refusal(-1, "the "+k.String()+" input '"+text+"'"))
	}
}

// Parse returns s as an integer or a floating-point number if it is one, and otherwise as a string.
func Parse(s string) Value {
	if n, err := strconv.ParseInt(s, 10, 64); err == nil {
		return NewInt(n)
	}
	if x, err := strconv.ParseFloat(s, 64); err == nil {
		return NewFloat(x)
	}
	return NewText(s)
}
