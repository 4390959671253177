package value

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"interleave/internal/sql/diag"
)

// Compare compares two values that are not null: -1, 0 or 1.
func Compare(a, b Value) int {
	switch {
	case a.kind == Text && b.kind == Text:
		return cmp.Compare(a.s, b.s)
	case a.kind == Interval || b.kind == Interval:
		return cmp.Compare(IntervalMicros(Convert(a, Interval, "interval")), IntervalMicros(Convert(b, Interval, "interval")))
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

// Equal reports whether two values are the same; null is the same as null.
func Equal(a, b Value) bool {
	if a.IsNull() || b.IsNull() {
		return a.IsNull() && b.IsNull()
	}
	return Compare(a, b) == 0
}

// ColumnsDiffer reports whether two rows differ in any of the columns.
func ColumnsDiffer(a, b []Value, columns []int) bool {
	return slices.ContainsFunc(columns, func(at int) bool { return !Equal(a[at], b[at]) })
}

// Comparisons say which outcomes of order make them true: below, equal, above.
var Comparisons = map[string][3]bool{
	"=": {false, true, false}, "<>": {true, false, true}, "!=": {true, false, true},
	"<": {true, false, false}, "<=": {true, true, false}, ">": {false, false, true}, ">=": {false, true, true},
}

// CoercePair makes two values comparable: a text beside a number is one that a script has set.
func CoercePair(a, b Value) (Value, Value) {
	switch {
	case a.kind == Text && b.kind != Text && !b.IsNull():
		a = Convert(a, b.kind, b.kind.String())
	case b.kind == Text && a.kind != Text && !a.IsNull():
		b = Convert(b, a.kind, a.kind.String())
	}
	return a, b
}

// Operate carries out one of + - * / % = <> != < <= > >= on two values.
func Operate(op string, a, b Value) (v Value, err *diag.Error) {
	defer diag.Catch(&err)
	if outcomes, ok := Comparisons[op]; ok {
		if a.IsNull() || b.IsNull() {
			return v, nil
		}
		a, b = CoercePair(a, b)
		return NewBool(outcomes[Compare(a, b)+1]), nil
	}
	return Arithmetic(op[0], a, b), nil
}

// RowKey tells rows of values apart.
func RowKey(row []Value) string {
	var b strings.Builder
	for _, v := range row {
		b.WriteByte(byte(v.kind))
		b.WriteString(v.String())
		b.WriteByte(0)
	}
	return b.String()
}
