// Package diagram draws transactions as SVG timelines, with one lane per transaction. It also has the fonts and
// colours that graphs of transactions share with the timelines.
package diagram

import "interleave/reports/render/draw"

// Colour classes of package draw.
const (
	Ink   = "Ink"
	faint = "faint"
	Red   = "bad"
)

// A Font is a text class of package draw, with its size for layout.
type Font struct {
	class string
	size  float64
}

// The fonts.
var (
	HeadingFont = Font{"heading", 15}
	nameFont    = Font{"title", 13}
	BodyFont    = Font{"", draw.FontSize}
	smallFont   = Font{"mark", 11}
)

// Width allows 10% more than for prose, because operations have wide glyphs such as = and +.
func (f Font) Width(s string) float64 {
	return float64(draw.TextWidth(s)*f.size) / (draw.FontSize / 1.1)
}

// Centre draws s centred on (x, y).
func (f Font) Centre(c *draw.Canvas, colour string, x, y float64, s string) {
	if s == "" {
		return
	}
	c.Begin(colour, "")
	c.Text(f.class+" fill", x, y+float64(f.size*0.35), draw.Middle, s)
	c.End()
}
