package reports

import (
	"math"
	"strconv"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
)

// ciHead labels the half-width of the confidence interval of the column to its left.
const ciHead = "95%" + layout.NoBreak + "CI"

// unsteadyMark marks a figure of runs that are too short, or too unsteady, to know it.
const unsteadyMark = "~"

// doubted marks a figure if it is to be.
func doubted(is bool, text string) string {
	if is {
		return unsteadyMark + text
	}
	return text
}

// ofCommits returns text, a figure of the committed requests, if there are any.
func ofCommits(committed uint64, text string) string {
	if committed == 0 {
		return "–"
	}
	return text
}

// floatTime formats nanoseconds with three significant digits and a unit.
func floatTime(ns float64) string { return units.Time(int64(ns)) }

// formatRatio writes a number between 0 and 1.
func formatRatio(x float64) string {
	switch {
	case x == 0:
		return "0"
	case x < 0.001:
		return "<0.001"
	default:
		return strconv.FormatFloat(x, 'f', 3, 64)
	}
}

// formatRatio2 writes a ratio that may exceed 1.
func formatRatio2(x float64) string {
	if x >= 1 {
		return units.Digits(x)
	}
	return formatRatio(x)
}

// plainNumber writes whole numbers without an exponent, and others as short as they are exact.
func plainNumber(x float64) string {
	if x == math.Trunc(x) && math.Abs(x) < 1e15 {
		return strconv.FormatFloat(x, 'f', 0, 64)
	}
	return strconv.FormatFloat(x, 'g', -1, 64)
}

// formatInterval writes the mean and, if known, the half-width: "110 ±24.8".
func formatInterval(i Interval, number func(float64) string) string {
	if !i.Known() {
		return number(i.Mean)
	}
	return number(i.Mean) + " ±" + number(i.Half)
}
