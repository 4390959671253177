package draw

import (
	"strings"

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
	for len(runes) > 0 && TextWidth(string(runes)+"…") > room {
		runes = runes[:len(runes)-1]
	}
	return string(runes) + "…"
}

// Wrapped breaks a text into lines that are at most room wide. It prefers to break after a comma, so that a setting
// stays with its value, and breaks a word only if the word is wider than a line.
func Wrapped(s string, room float64) []string {
	var pieces []string
	for phrase := range strings.SplitAfterSeq(s, ", ") {
		if phrase = strings.TrimSpace(phrase); TextWidth(phrase) <= room {
			pieces = append(pieces, phrase)
			continue
		}
		for word := range strings.FieldsSeq(phrase) {
			pieces = append(pieces, splitWord(word, room)...)
		}
	}
	return layout.Fill("", "", pieces, int(room/TextWidth("x")))
}

// splitWord divides a word into pieces that are at most room wide.
func splitWord(word string, room float64) (pieces []string) {
	start := 0
	for i, r := range word {
		if i > start && TextWidth(word[start:i]+string(r)) > room {
			pieces, start = append(pieces, word[start:i]), i
		}
	}
	return append(pieces, word[start:])
}

// Title writes a title from the top of the picture downwards, in as many lines as it needs. It returns the height of the
// lines after the first.
func (c *Canvas) Title(text string) (extra float64) {
	const baseline, lineHeight = 14, 16
	for i, line := range Wrapped(text, 0.92*Width) { // a title is larger than the text that TextWidth measures
		extra = float64(i * lineHeight)
		c.Text("title", 0, baseline+extra, Start, line)
	}
	return extra
}
