// Package svgtext breaks the titles and legends of pictures into lines.
package svgtext

import (
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/render/draw"
)

// Wrap breaks a text into lines that are at most room wide. It prefers to break after a comma, so that a setting
// stays with its value, and breaks a word only if the word is wider than a line.
func Wrap(s string, room float64) []string {
	var pieces []string
	for phrase := range strings.SplitAfterSeq(s, ", ") {
		if phrase = strings.TrimSpace(phrase); draw.TextWidth(phrase) <= room {
			pieces = append(pieces, phrase)
			continue
		}
		for word := range strings.FieldsSeq(phrase) {
			pieces = append(pieces, splitWord(word, room)...)
		}
	}
	return layout.Fill("", "", pieces, int(room/draw.TextWidth("x")))
}

// splitWord divides a word into pieces that are at most room wide.
func splitWord(word string, room float64) (pieces []string) {
	start := 0
	for i, r := range word {
		if i > start && draw.TextWidth(word[start:i]+string(r)) > room {
			pieces, start = append(pieces, word[start:i]), i
		}
	}
	return append(pieces, word[start:])
}

// Title writes a title from the top of the picture downwards, in as many lines as it needs. It returns the height of the
// lines after the first.
func Title(c *draw.Canvas, text string) (extra float64) { return TitleWithin(c, text, draw.Width) }

// TitleWithin is like Title, for a picture of any width.
func TitleWithin(c *draw.Canvas, text string, width float64) (extra float64) {
	const baseline, lineHeight = 14, 16
	for i, line := range Wrap(text, 0.92*width) { // a title is larger than the text that draw.TextWidth measures
		extra = float64(i * lineHeight)
		c.Text("title", 0, baseline+extra, draw.Start, line)
	}
	return extra
}
