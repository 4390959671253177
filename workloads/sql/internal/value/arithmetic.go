package value

import (
	"math"
	"math/big"

	"interleave/workloads/sql/internal/diag"
)

// Arithmetic applies one of the operators + - * / % to two numbers or intervals.
func Arithmetic(op byte, a, b Value) Value {
	switch {
	case a.IsNull() || b.IsNull():
		return Value{}
	case a.kind == Interval || b.kind == Interval:
		return IntervalArithmetic(op, a, b)
	case !IsNumber(a.kind) || !IsNumber(b.kind):
		diag.Raise(diag.UndefinedFunction, "operator does not exist: %v %c %v", a.kind, op, b.kind)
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
			diag.Raise(diag.DivisionByZero, "division by zero")
		}
		if op == '%' {
			return NewInt(x % y)
		}
		r = x / y
		over = y == -1 && x == math.MinInt64
	}
	if over && !(y == 0 && (op == '+' || op == '-')) {
		diag.Raise(diag.OutOfRange, "bigint out of range")
	}
	return NewInt(r)
}

func floatArithmetic(op byte, x, y float64) Value {
	switch op {
	case '+':
		return NewFloat(x + y)
	case '-':
		return NewFloat(x - y)
	case '*':
		return NewFloat(float64(x * y))
	case '/':
		if y == 0 {
			diag.Raise(diag.DivisionByZero, "division by zero")
		}
		return NewFloat(x / y)
	default:
		diag.Raise(diag.UndefinedFunction, "operator does not exist: double precision %c double precision", op)
		return Value{}
	}
}

// quotientDigits is the number of decimal places to which a quotient of decimals is computed, unless an
// operand has more.
const quotientDigits = 16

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
			diag.Raise(diag.DivisionByZero, "division by zero")
		}
		if op == '%' {
			r.Rem(x, y)
			break
		}
		return numericQuotient(x, y, scale)
	}
	switch {
	case a.months == 0 && b.months == 0:
	case op == '*':
		return withGuardDigits(r, int(scale), DisplayScale(a)+DisplayScale(b))
	default:
		return withGuardDigits(r, int(scale), max(DisplayScale(a), DisplayScale(b)))
	}
	return fitNumeric(r, int(scale), int(scale))
}

// numericQuotient returns x/y with as many digits as fit in 64 bits, up to the number that PostgreSQL
// displays.
func numericQuotient(x, y *big.Int, least uint8) Value {
	scale := max(int(least), quotientDigits)
	r := new(big.Int).Mul(x, power10(scale+1))
	return fitNumeric(r.Quo(r, y), scale+1, scale)
}

// fitNumeric rounds the decimal r × 10^-scale to want decimal places, or to fewer if its digits do not fit in 64
// bits.
func fitNumeric(r *big.Int, scale, want int) Value {
	for scale > want || !r.IsInt64() {
		if scale == 0 {
			diag.Raise(diag.TooLarge, "numeric value exceeds the limit of 18 digits")
		}
		last := new(big.Int)
		r.QuoRem(r, big.NewInt(10), last)
		if scale-1 > want { // only the most significant dropped digit affects the rounding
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

// Rescale rounds or pads a decimal or an integer to the given scale.
func Rescale(v Value, scale int) Value {
	r := big.NewInt(v.n)
	if scale > int(v.scale) {
		r.Mul(r, power10(scale-int(v.scale)))
		return fitNumeric(r, scale, scale)
	}
	return fitNumeric(r, int(v.scale), scale)
}

func power10(n int) *big.Int { return new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(n)), nil) }
