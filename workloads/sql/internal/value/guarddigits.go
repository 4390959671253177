package value

import (
	"math/big"

	"interleave/workloads/sql/internal/diag"
)

// MySQL's / returns a decimal with four more places than the dividend, but computes further hidden digits, called
// guard digits: 1/3 is shown as 0.3333 and held as 0.333333333, so 1/3*3 is shown as 1.0000. Arithmetic and
// assignment use the guard digits. They are rounded away in a query result, a temporary table or a string. MariaDB
// also rounds them away in a comparison. MySQL 9.6 keeps them only for AVG.

// The constants of MySQL's division.
const (
	DivPrecisionIncrement = 4
	digitsPerWord         = 9 // the servers compute a quotient in words of nine digits

	MySQLDivisionByZero diag.Code = "1365"
)

// GuardedQuotient divides two integers or decimals. REQUIRES: y is not zero.
func GuardedQuotient(x, y Value) Value {
	words := func(digits int) int { return (digits + digitsPerWord - 1) / digitsPerWord }
	sx, sy := int(x.scale), int(y.scale)
	scale := digitsPerWord * max(words(sx)+words(sy), words(sx+sy+DivPrecisionIncrement))
	q := new(big.Int).Mul(big.NewInt(x.n), power10(scale+sy-sx))
	return withGuardDigits(q.Quo(q, big.NewInt(y.n)), scale, DisplayScale(x)+DivPrecisionIncrement)
}

// withGuardDigits returns a decimal of the given scale that displays only places digits after the point. It
// drops the guard digits that do not fit in 64 bits.
func withGuardDigits(digits *big.Int, scale, places int) Value {
	const maxScale = 38
	for ten := big.NewInt(10); scale > places+1 && (!digits.IsInt64() || scale > maxScale); scale-- {
		digits.Quo(digits, ten)
	}
	v := fitNumeric(digits, scale, scale)
	if int(v.scale) < places || places > maxScale {
		diag.Raise(diag.TooLarge, "a quotient exceeds the limit of 18 digits")
	}
	v.months = int16(int(v.scale) - places)
	return v
}

// DisplayScale returns the number of decimal places that are displayed, which excludes guard digits.
func DisplayScale(v Value) int { return int(v.scale) - int(v.months) }

// PadScale pads a decimal to display at least the given number of places. It returns any other value
// unchanged.
func PadScale(v Value, places int) Value {
	switch {
	case v.kind != Numeric || DisplayScale(v) >= places:
		return v
	case int(v.scale) < places:
		return Rescale(v, places)
	}
	v.months = int16(int(v.scale) - places)
	return v
}

// DropGuardDigits rounds away the guard digits, if there are any.
func DropGuardDigits(v Value) Value {
	if v.kind != Numeric || v.months == 0 {
		return v
	}
	return Rescale(v, DisplayScale(v))
}
