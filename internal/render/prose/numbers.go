package prose

import (
	"math"
	"strconv"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/result"
)

// CIHead labels the half-width of the confidence interval of the column to its left.
const CIHead = "95%" + layout.NoBreak + "CI"

// UnsteadyMark marks a figure of runs that are too short, or too unsteady, to know it.
const UnsteadyMark = "~"

// MarkUnsteady marks a figure if it is to be.
func MarkUnsteady(is bool, text string) string {
	if is {
		return UnsteadyMark + text
	}
	return text
}

// OrDash returns text, a figure of the committed requests, if there are any.
func OrDash(committed uint64, text string) string {
	if committed == 0 {
		return "–"
	}
	return text
}

// Time formats nanoseconds with three significant digits and a unit.
func Time(ns float64) string { return units.Time(int64(ns)) }

// Fraction writes a number between 0 and 1.
func Fraction(x float64) string {
	switch {
	case x == 0:
		return "0"
	case x < 0.001:
		return "<0.001"
	default:
		return strconv.FormatFloat(x, 'f', 3, 64)
	}
}

// Ratio writes a ratio that may exceed 1.
func Ratio(x float64) string {
	if x >= 1 {
		return units.Digits(x)
	}
	return Fraction(x)
}

// Exact writes whole numbers without an exponent, and others as short as they are exact.
func Exact(x float64) string {
	if x == math.Trunc(x) && math.Abs(x) < 1e15 {
		return strconv.FormatFloat(x, 'f', 0, 64)
	}
	return strconv.FormatFloat(x, 'g', -1, 64)
}

// Interval writes the mean and, if known, the half-width: "110 ±24.8".
func Interval(i result.Interval, number func(float64) string) string {
	if !i.Known() {
		return number(i.Mean)
	}
	return number(i.Mean) + " ±" + number(i.Half)
}
