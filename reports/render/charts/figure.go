package charts

import (
	"math"
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/layout"
	"interleave/reports/render/draw"
	"interleave/reports/render/svgtext"
)

// headingRoom is the height that a picture leaves empty for its heading.
const headingRoom = 16.0

// Figure draws the chart for a paper, with its legend but without a title or notes, which are in its Description. It
// returns the figure and its height.
func (c *Chart) Figure() (*draw.Canvas, float64) {
	caveats, _ := c.subject.caveats()
	legend, unfair := slices.Clone(c.Legend), unfairSides(caveats)
	for i := range legend {
		s := &legend[i]
		s.Text = marked(s.Text, unfair[s.Text])
	}
	out := &draw.Canvas{}
	y := max(drawLegend(out, legend, 0, c.Width())-legendGap, 0) - headingRoom
	out.Place(c.picture, 0, y)
	// A disturbed measurement must not pass for a clean one, even without its caption.
	return out, drawNotes(out, c.subject.disturbances(), y+c.pictureHeight, c.Width())
}

// The spaces below a legend, between its entries, and between a sample and its text.
const legendGap, entryGap, sampleGap = 6.0, 8.0, 4.0

// Alone draws the chart for a screen, with its caption and its legend above and its footnotes below. It
// returns the figure and its height.
func (c *Chart) Alone() (*draw.Canvas, float64) {
	const captionHeight = 24
	out, y := &draw.Canvas{}, 0.0
	if caption := c.Caption(); caption != "" {
		y = svgtext.TitleWithin(out, caption, c.Width()) + captionHeight
	}
	y = drawLegend(out, c.Legend, y, c.Width())
	out.Place(c.Canvas, 0, y)
	return out, drawNotes(out, append(c.Footnotes(), c.remarks...), y+c.Height, c.Width())
}

// drawNotes draws footnotes from y downwards, and returns the y at which they end.
func drawNotes(c *draw.Canvas, notes []string, y, width float64) float64 {
	for _, text := range notes {
		for _, line := range layout.Fill("", "", strings.Split(text, " "), int(footnoteColumns*width/draw.Width)) {
			c.Text("mark", 0, y+11, draw.Start, line)
			y += 15
		}
	}
	return y
}

// nameWidth is like draw.TextWidth, which underestimates wide letters, as in MVTO or mv2pl.
func nameWidth(name string) float64 {
	const extraPerLetter = 2.5
	width := draw.TextWidth(name)
	for _, r := range name {
		if unicode.IsUpper(r) || r == 'm' {
			width += extraPerLetter
		}
	}
	return width
}

// drawLegend draws a legend from y downwards, and returns the y at which it ends.
func drawLegend(c *draw.Canvas, legend []Sample, y, width float64) float64 {
	const lineHeight = 18.0
	if len(legend) == 0 {
		return y
	}
	widthOf := func(s *Sample) float64 { return s.Width + sampleGap + nameWidth(s.Text) + entryGap }
	column := 0.0 // a long entry spans columns, so that it does not put every other entry on a line of its own
	for i := range legend {
		column = max(column, min(widthOf(&legend[i]), (draw.Width+entryGap)/2))
	}
	total := -entryGap
	for i := range legend {
		total += widthOf(&legend[i])
	}
	x, oneLine := 0.0, total <= width
	if oneLine { // It is centred above the plot if there is room.
		x = min((width+plotLeft-total)/2, width-total)
	}
	for i := range legend {
		sample := &legend[i]
		room := float64(column * math.Ceil(widthOf(sample)/column))
		if oneLine {
			room = widthOf(sample)
		} else if i > 0 && x+room > width+entryGap {
			x, y = 0, y+lineHeight
		}
		c.Place(&sample.Canvas, x, y)
		for j, line := range svgtext.Wrap(sample.Text, width-sample.Width-sampleGap) {
			if j > 0 {
				y += nameLine
			}
			c.Text("", x+sample.Width+sampleGap, y+12, draw.Start, line)
		}
		x += room
	}
	return y + lineHeight + legendGap
}

// addHeading completes a chart whose Canvas has room for one line of a heading, which may have any length.
func (c *Chart) addHeading(text string) {
	c.picture, c.pictureHeight = c.Canvas, c.Height
	c.Canvas = &draw.Canvas{}
	extra := svgtext.TitleWithin(c.Canvas, text, c.Width())
	c.Canvas.Place(c.picture, 0, extra)
	c.Height += extra
}
