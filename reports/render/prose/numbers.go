package prose

import (
	"strconv"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// CIHead labels the half-width of the confidence interval of the column to its left.
const CIHead = "95%" + layout.NoBreak + "CI"

// UnsteadyMark precedes a value of runs that are not in steady state.
const UnsteadyMark = "~"

// MarkUnsteady puts UnsteadyMark before text if unsteady is true.
func MarkUnsteady(unsteady bool, text string) string {
	if unsteady {
		return UnsteadyMark + text
	}
	return text
}

// OrDash returns text, a formatted statistic, or a dash if the statistic has no samples.
func OrDash(samples uint64, text string) string {
	if samples == 0 {
		return "–"
	}
	return text
}

// Time formats nanoseconds with three significant digits and a unit.
func Time(ns float64) string { return units.Time(int64(ns)) }

// Fraction formats a number between 0 and 1 with three decimals.
func Fraction(x float64) string {
	switch {
	case x == 0:
		return "0"
	case !units.Visible(x):
		return "<0.001"
	default:
		return strconv.FormatFloat(x, 'f', 3, 64)
	}
}

// Ratio formats a ratio that may exceed 1.
func Ratio(x float64) string {
	if x >= 1 {
		return units.Digits(x)
	}
	return Fraction(x)
}

// Interval formats the mean and, if it is known, the half-width: "110 ±24.8".
func Interval(i result.Interval, m metric.Metric) string {
	if !i.Known() {
		return m.FormatCell(i.Mean)
	}
	return m.FormatCell(i.Mean) + " ±" + m.FormatDifference(i.Half)
}
