// Package layout lays out lines of reports. Widths are counted in the columns of a
// terminal: an ideograph takes two, a combining accent none.
package layout

import (
	"strings"

	"github.com/rivo/uniseg"
)

// Width returns how many columns s takes.
func Width(s string) int { return uniseg.StringWidth(Plain(s)) }

// Pad fills s with blanks on the right up to width columns.
func Pad(s string, width int) string {
	return s + strings.Repeat(" ", max(0, width-Width(s)))
}

// PadLeft fills s with blanks on the left up to width columns.
func PadLeft(s string, width int) string {
	return strings.Repeat(" ", max(0, width-Width(s))) + s
}

// Hang returns the words of s after lead, in lines of at most width columns; those
// after the first begin under its end. A word that is too long has a line of its own.
func Hang(lead, s string, width int) []string {
	return Fill(lead, strings.Repeat(" ", Width(lead)), strings.Fields(s), width)
}

// Fill returns words in lines of at most width columns, the first of which begins with
// lead and the others with indent. A word that is too long has a line of its own.
func Fill(lead, indent string, words []string, width int) []string {
	var lines []string
	line := lead
	for i, w := range words {
		switch {
		case i == 0:
		case Width(line)+1+Width(w) > width:
			lines = append(lines, line)
			line = indent
		default:
			line += " "
		}
		line += w
	}
	return append(lines, line)
}

// Sampled returns at most n of all, for want of room: evenly, the first and the last among
// them. REQUIRES: n > 1.
func Sampled[T any](all []T, n int) []T {
	if len(all) <= n {
		return all
	}
	out := make([]T, n)
	for i := range out {
		out[i] = all[i*(len(all)-1)/(n-1)]
	}
	return out
}
