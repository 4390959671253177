package reports

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/layout"
)

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// formatCount writes 1234567 as 1,234,567.
func formatCount(n uint64) string {
	s := strconv.FormatUint(n, 10)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// formatTime writes a duration with three significant digits and its unit.
func formatTime(ns int64) string {
	d := time.Duration(ns)
	switch {
	case d == 0:
		return "0"
	case d < time.Microsecond:
		return strconv.FormatInt(ns, 10) + " ns"
	case d < time.Millisecond:
		return digits(float64(ns)/1e3) + " µs"
	case d < time.Second:
		return digits(float64(ns)/1e6) + " ms"
	case d < time.Hour:
		return digits(float64(ns)/1e9) + " s"
	default:
		return digits(float64(ns)/3.6e12) + " h"
	}
}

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

// digits writes x with three significant digits, all of them before the point
// when there are more.
func digits(x float64) string {
	switch a := math.Abs(x); {
	case a >= 99.95:
		return strconv.FormatFloat(x, 'f', 0, 64)
	case a >= 9.995:
		return strconv.FormatFloat(x, 'f', 1, 64)
	default:
		return strconv.FormatFloat(x, 'f', 2, 64)
	}
}

// formatRate writes a rate per second.
func formatRate(x float64) string {
	if x >= 1000 {
		return formatCount(uint64(math.Floor(x + 0.5)))
	}
	return digits(x)
}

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

// formatShare writes a share in percent.
func formatShare(x float64) string {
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

// formatPercent is formatShare with one decimal for large shares too.
func formatPercent(x float64) string {
	if x < 0.001 {
		return formatShare(x)
	}
	return strconv.FormatFloat(x*100, 'f', 1, 64) + "%"
}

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
