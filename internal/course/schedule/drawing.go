package schedule

import "interleave/reports/draw"

// Colour classes of package draw.
const (
	ink   = "ink"
	faint = "faint"
	red   = "bad"
)

// A font is a text class of package draw, with its size for layout.
type font struct {
	class string
	size  float64
}

var (
	headingFont = font{"heading", 15}
	nameFont    = font{"title", 13}
	bodyFont    = font{"", draw.FontSize}
	smallFont   = font{"mark", 11}
)

// width allows 10% more than for prose, because operations have wide glyphs such as = and +.
func (f font) width(s string) float64 {
	return float64(draw.TextWidth(s)*f.size) / (draw.FontSize / 1.1)
}

// centre draws s centred on (x, y).
func (f font) centre(c *draw.Canvas, colour string, x, y float64, s string) {
	if s == "" {
		return
	}
	c.Begin(colour, "")
	c.Text(f.class+" fill", x, y+float64(f.size*0.35), draw.Middle, s)
	c.End()
}
