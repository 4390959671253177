package figures

import (
	"encoding/binary"
	"slices"
	"strings"
	"unicode/utf16"

	"codeberg.org/go-fonts/liberation/liberationsansregular"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/text/unicode/norm"

	"interleave/reports"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
)

var font = func() *sfnt.Font {
	f, err := sfnt.Parse(liberationsansregular.TTF)
	if err != nil {
		panic("figures: embedded font: " + err.Error())
	}
	return f
}()

// inFont replaces the characters that the font lacks with a box, and also returns them.
func inFont(text string) (shown string, missing []rune) {
	var buffer sfnt.Buffer
	shown = strings.Map(func(c rune) rune {
		if glyph, err := font.GlyphIndex(&buffer, c); err == nil && glyph != 0 {
			return c
		}
		missing = append(missing, c)
		return '□'
	}, norm.NFC.String(text))
	return shown, missing
}

// textString encodes PDF metadata as UTF-16. The PDF library's own conversion mishandles
// characters outside the Basic Multilingual Plane.
func textString(text string) string {
	var b []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + text)) {
		b = binary.BigEndian.AppendUint16(b, unit)
	}
	return string(b)
}

// MissingGlyphs returns the characters that the PDF files of Files show as boxes, each once. The
// font covers Latin, Greek and Cyrillic.
func MissingGlyphs(results []*reports.Result, kinds ...string) string {
	var check glyphCheck
	for _, c := range selected(results, overview.Ranking{}, kinds) {
		canvas, _ := c.Figure()
		canvas.Print(&check)
	}
	return string(check.missing)
}

// glyphCheck is a draw.Surface that looks only at text.
type glyphCheck struct{ missing []rune }

func (*glyphCheck) Move(_, _ float64)      {}
func (*glyphCheck) Line(_, _ float64)      {}
func (*glyphCheck) Close()                 {}
func (*glyphCheck) Box(_, _, _, _ float64) {}
func (*glyphCheck) Circle(_, _, _ float64) {}
func (*glyphCheck) Paint(draw.Ink)         {}

func (g *glyphCheck) Text(_, _, _ float64, _ draw.Anchor, _, text string) {
	_, missing := inFont(text)
	for _, c := range missing {
		if !slices.Contains(g.missing, c) {
			g.missing = append(g.missing, c)
		}
	}
}
