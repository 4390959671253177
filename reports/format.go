package reports

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
)

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

func formatCount(n uint64) string { return units.Count(n) }

func formatTime(ns int64) string { return units.Time(ns) }

// formatOffset writes by how much something is ahead, with its sign: behind is minus.
func formatOffset(d time.Duration) string {
	return signed(float64(d), formatTime(int64(d.Abs())))
}

// signed puts the sign of x, if it has one, before what its size was written as.
func signed(x float64, text string) string {
	switch {
	case x > 0:
		return "+" + text
	case x < 0:
		return "−" + text
	default:
		return text
	}
}

func digits(x float64) string { return units.Digits(x) }

func formatRate(x float64) string { return units.Rate(x) }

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

func formatShare(x float64) string { return units.Share(x) }

func formatPercent(x float64) string { return units.Percent(x) }

// plural writes a count with its noun.
func plural(n uint64, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return formatCount(n) + " " + many
}

// wrap breaks text between words so that no line is longer than width; lines
// after the first begin with indent. A number stays with its unit.
func wrap(text string, width int, indent string) string {
	words := strings.Split(numberWithUnit.ReplaceAllString(text, "$1"+noBreak+"$2"), " ")
	return strings.ReplaceAll(strings.Join(layout.Fill("", indent, words, width), "\n"), noBreak, " ")
}

// noBreak is the blank at which wrap breaks no line.
const noBreak = layout.NoBreak

var numberWithUnit = regexp.MustCompile(`(\d) ([nµm]?s\b|h\b)`)

// unbroken keeps text on one line.
func unbroken(text string) string { return strings.ReplaceAll(text, " ", noBreak) }

// sections joins the non-empty blocks of lines with blank lines.
func sections(blocks ...string) string {
	return strings.Join(slices.DeleteFunc(blocks, func(s string) bool { return s == "" }), "\n")
}

// format writes the mean and, if known, the half-width: "110 ±24.8".
func (i Interval) format(number func(float64) string) string {
	if !i.Known() {
		return number(i.Mean)
	}
	return number(i.Mean) + " ±" + number(i.Half)
}
