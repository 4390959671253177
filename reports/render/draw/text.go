package draw

import (
	"sort"

	"interleave/internal/base/layout"
)

// TextWidth estimates the width of a text at the default font size, FontSize.
func TextWidth(s string) float64 { return float64(float64(layout.Width(s)) * FontSize * 0.56) }

// Shortened truncates a text that is wider than room, and adds an ellipsis.
func Shortened(s string, room float64) string {
	if TextWidth(s) <= room {
		return s
	}
	runes := []rune(s)
	fitting := sort.Search(len(runes), func(i int) bool { return TextWidth(string(runes[:i+1])+"…") > room })
	return string(runes[:fitting]) + "…"
}
