package units

import (
	"math"
	"strconv"
	"time"
)

// Count writes 1234567 as 1,234,567.
func Count(n uint64) string {
	s := strconv.FormatUint(n, 10)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// Time writes a duration with three significant digits and its unit.
func Time(ns int64) string {
	d := time.Duration(ns)
	switch {
	case d == 0:
		return "0"
	case d < time.Microsecond:
		return strconv.FormatInt(ns, 10) + " ns"
	case d < time.Millisecond:
		return Digits(float64(ns)/1e3) + " µs"
	case d < time.Second:
		return Digits(float64(ns)/1e6) + " ms"
	case d < time.Hour:
		return Digits(float64(ns)/1e9) + " s"
	default:
		return Digits(float64(ns)/3.6e12) + " h"
	}
}

// Digits writes x with three significant digits, all of them before the point
// when there are more.
func Digits(x float64) string {
	switch a := math.Abs(x); {
	case a >= 99.95:
		return strconv.FormatFloat(x, 'f', 0, 64)
	case a >= 9.995:
		return strconv.FormatFloat(x, 'f', 1, 64)
	default:
		return strconv.FormatFloat(x, 'f', 2, 64)
	}
}

// Rate writes a rate per second.
func Rate(x float64) string {
	if x >= 1000 {
		return Count(uint64(math.Floor(x + 0.5)))
	}
	return Digits(x)
}

// Share writes a share in percent.
func Share(x float64) string {
	switch {
	case x == 0:
		return "0%"
	case x < 0.001:
		return "<0.1%"
	case x < 0.0995:
		return strconv.FormatFloat(x*100, 'f', 1, 64) + "%"
	default:
		return strconv.FormatFloat(x*100, 'f', 0, 64) + "%"
	}
}

// Percent is Share with one decimal for large shares too.
func Percent(x float64) string { return percentage(x) + "%" }

// Points writes a difference of two shares in percentage points.
func Points(x float64) string { return percentage(x) + " pp" }

func percentage(x float64) string {
	switch {
	case x == 0:
		return "0"
	case x < 0.001:
		return "<0.1"
	default:
		return strconv.FormatFloat(x*100, 'f', 1, 64)
	}
}

// Signed puts the sign of x, unless x is 0, before the text of its magnitude.
func Signed(x float64, magnitude string) string {
	switch {
	case x > 0:
		return "+" + magnitude
	case x < 0:
		return "−" + magnitude
	default:
		return magnitude
	}
}

// Factor formats the ratio of a larger value to a smaller one: "4%", "1.5×" or "12×".
func Factor(x float64) string {
	switch {
	case x < 1.1:
		return strconv.FormatFloat(100*(x-1), 'f', 0, 64) + "%"
	case x < 9.95:
		return strconv.FormatFloat(x, 'f', 1, 64) + "×"
	default:
		return Count(uint64(math.Round(x))) + "×"
	}
}

// Visible reports whether a share is large enough to be formatted with digits of its own, and not as "<0.1%".
func Visible(x float64) bool { return math.Abs(x) >= 0.001 }

// Exact formats a number with the fewest digits that preserve it. A whole number has no exponent.
func Exact(x float64) string {
	if x == math.Trunc(x) && math.Abs(x) < 1e15 {
		return strconv.FormatFloat(x, 'f', 0, 64)
	}
	return strconv.FormatFloat(x, 'g', -1, 64)
}

// Times formats a ratio that is known only between 1/limit and limit: "0.95×", "12×" or "≥100×".
func Times(x, limit float64) string {
	switch {
	case x >= limit:
		return "≥" + Exact(limit) + "×"
	case x <= 1/limit:
		return "≤" + Exact(1/limit) + "×"
	case x >= 10:
		return strconv.FormatFloat(x, 'f', 0, 64) + "×"
	default:
		return strconv.FormatFloat(x, 'f', 2, 64) + "×"
	}
}

// HasDecimals reports whether Rate formats a value with decimals.
func HasDecimals(rate float64) bool { return rate < 100 }
