package value

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"interleave/workloads/sql/internal/diag"
)

// Compare returns -1, 0 or 1 as a is less than, equal to or greater than b. Neither may be null.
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

// scaled returns the digits of v at the given scale, which must be at least v's own.
func (v Value) scaled(scale uint8) *big.Int {
	x := big.NewInt(v.n)
	return x.Mul(x, power10(int(scale-v.scale)))
}

// Equal reports whether two values are equal. Two nulls are equal.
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

// Comparisons maps each comparison operator to its result when Compare returns -1, 0 and 1.
var Comparisons = map[string][3]bool{
	"=": {false, true, false}, "<>": {true, false, true}, "!=": {true, false, true},
	"<": {true, false, false}, "<=": {true, true, false}, ">": {false, false, true}, ">=": {false, true, true},
}

// CoercePair converts a string to the kind of the other value. Such a string comes from a script variable,
// whose type is unknown at compile time.
func CoercePair(a, b Value) (Value, Value) {
	switch {
	case a.kind == Text && b.kind != Text && !b.IsNull():
		a = Convert(a, b.kind, b.kind.String())
	case b.kind == Text && a.kind != Text && !a.IsNull():
		b = Convert(b, a.kind, a.kind.String())
	}
	return a, b
}

// Operate applies one of the operators + - * / % = <> != < <= > >= to two values.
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

// RowKey encodes a row as a map key, for grouping and duplicate removal.
func RowKey(row []Value) string {
	var b strings.Builder
	for _, v := range row {
		b.WriteByte(byte(v.kind))
		b.WriteString(v.String())
		b.WriteByte(0)
	}
	return b.String()
}
