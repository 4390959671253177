package charts

import (
	"math"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/render/svgtext"
	"interleave/reports/draw"
)

// Alone draws the chart as a stand-alone figure, with its caption and its legend above and its footnotes below. It
// returns the figure and its height.
func (c *Chart) Alone() (*draw.Canvas, float64) {
	const captionHeight = 24
	out, y := &draw.Canvas{}, 0.0
	if caption := c.Caption(); caption != "" {
		y = svgtext.TitleWithin(out, caption, c.Width()) + captionHeight
	}
	y = drawLegend(out, c.Legend, y, c.Width())
	out.Place(c.Canvas, 0, y)
	y += c.Height
	for _, note := range append(c.Footnotes(), c.remarks...) {
		for _, line := range layout.Fill("", "", strings.Split(note, " "), int(footnoteColumns*c.Width()/draw.Width)) {
			out.Text("mark", 0, y+11, draw.Start, line)
			y += 15
		}
	}
	return out, y
}

// drawLegend draws a legend from y downwards, and returns the y at which it ends.
func drawLegend(c *draw.Canvas, legend []Sample, y, width float64) float64 {
	const textGap, gap, lineHeight = 5.0, 12.0, 18.0
	if len(legend) == 0 {
		return y
	}
	widthOf := func(s *Sample) float64 { return s.Width + textGap + draw.TextWidth(s.Text) + gap }
	column := 0.0 // a long entry spans columns, so that it does not put every other entry on a line of its own
	for i := range legend {
		column = max(column, min(widthOf(&legend[i]), (draw.Width+gap)/2))
	}
	x := 0.0
	for i := range legend {
		sample := &legend[i]
		room := float64(column * math.Ceil(widthOf(sample)/column))
		if i > 0 && x+room > width+gap {
			x, y = 0, y+lineHeight
		}
		c.Place(&sample.Canvas, x, y)
		for j, line := range svgtext.Wrap(sample.Text, width-sample.Width-textGap) {
			if j > 0 {
				y += nameLine
			}
			c.Text("", x+sample.Width+textGap, y+12, draw.Start, line)
		}
		x += room
	}
	return y + lineHeight + 6
}

// withTitle adds a title of any length to a picture that has room for one line of it. It returns the new picture and
// its height.
func withTitle(title string, picture *draw.Canvas, height float64) (*draw.Canvas, float64) {
	return withTitleWithin(title, draw.Width, picture, height)
}

func withTitleWithin(title string, width float64, picture *draw.Canvas, height float64) (*draw.Canvas, float64) {
	c := &draw.Canvas{}
	extra := svgtext.TitleWithin(c, title, width)
	c.Place(picture, 0, extra)
	return c, height + extra
}
