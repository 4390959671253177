package charts

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/draw"
	"interleave/reports/render/plot"
	"interleave/reports/render/svgtext"
)

// axis is a scale with its title and tick labels.
type axis struct {
	*draw.Scale
	name, unit string
	perUnit    float64 // tick values are divided by this; 0 means 1
}

// timeAxis labels a scale of nanoseconds in a unit that suits its range.
func timeAxis(name string, s *draw.Scale) axis {
	switch {
	case s.To < 1e6:
		return axis{s, name, "µs", 1e3}
	case s.To < 2e9, s.Logarithmic && s.To <= 1e10:
		return axis{s, name, "ms", 1e6}
	default:
		return axis{s, name, "s", 1e9}
	}
}

func (a axis) title() string {
	if a.Logarithmic {
		return withUnit(a.name, strings.TrimPrefix(a.unit+", log scale", ", "))
	}
	return withUnit(a.name, a.unit)
}

func withUnit(name, unit string) string {
	if unit == "" {
		return name
	}
	return name + " (" + unit + ")"
}

// label formats a tick. If any tick of the axis is abbreviated, all from 1,000 on are.
func (a axis) label(v float64) string {
	if v < 0 {
		return "−" + a.label(-v)
	}
	perUnit := cmp.Or(a.perUnit, 1)
	x := v / perUnit
	if x >= 1000 && x < abbreviateFrom && slices.ContainsFunc(a.Marks, func(mark float64) bool { return math.Abs(mark)/perUnit >= abbreviateFrom }) {
		return tickLabel(x/1e3) + " k"
	}
	return tickLabel(x)
}

// labelled returns the ticks of a horizontal axis that have room for a label.
func (a axis) labelled() []float64 {
	const gap, smallType = 4, 0.9
	widthOf := func(v float64) float64 { return float64(smallType * draw.TextWidth(a.label(v))) }
	fitting := func(leastWidth float64) (ticks []float64) {
		free := math.Inf(-1)
		for _, v := range a.Marks {
			if half := float64(max(widthOf(v), leastWidth) / 2); a.At(v)-half >= free {
				ticks = append(ticks, v)
				free = a.At(v) + half + gap
			}
		}
		return ticks
	}
	if len(fitting(0)) == len(a.Marks) {
		return a.Marks
	}
	// If all labels get the same room, those of regular ticks are regular too.
	widest := 0.0
	for _, v := range a.Marks {
		widest = max(widest, widthOf(v))
	}
	return fitting(widest)
}

// drawBelow writes the tick labels and the title of a horizontal axis at y, in a picture of the given width. It returns
// the y at which they end.
func (a axis) drawBelow(c *draw.Canvas, y, width float64) float64 {
	write := func(class string, x float64, text string) {
		half := float64(draw.TextWidth(text) / 2)
		c.Text(class, max(min(x, width-half), half), y, draw.Middle, text)
	}
	y += 17
	for _, v := range a.labelled() {
		write("mark", a.At(v), a.label(v))
	}
	y += 4
	if a.name == "" {
		return y
	}
	for _, line := range svgtext.Wrap(a.title(), width) {
		y += nameLine
		write("", (a.Start+a.End)/2, line)
	}
	return y + 6
}

// drawTitleBeside writes the title of a vertical axis along it, in one or two lines.
func (a axis) drawTitleBeside(c *draw.Canvas) {
	room, middle := 225.0, (top+plotBottom)/2
	if a.Start < plotBottom && a.End == top { // one of several plots in a stack
		room, middle = a.Start-top+10, (top+a.Start)/2
	}
	if a.name == "" {
		return
	}
	lines := svgtext.Wrap(a.title(), room)
	if len(lines) == 1 {
		c.VerticalText("", 18, middle, lines[0])
		return
	}
	if draw.TextWidth(a.name) <= room { // The unit stays in one piece.
		lines = []string{a.name, strings.TrimPrefix(a.title(), a.name+" ")}
	}
	last := len(lines) - 1
	c.VerticalText("", 10, middle, draw.Shortened(strings.Join(lines[:last], " "), room))
	c.VerticalText("", 10+nameLine, middle, lines[last])
}

// abbreviateFrom is the smallest value whose digits do not fit beside an axis.
const abbreviateFrom = 1e5

// tickLabel formats a tick value compactly: 2.5 M for 2,500,000.
func tickLabel(x float64) string {
	if x >= 1e6 {
		return tickLabel(x/1e6) + " M"
	}
	if x >= abbreviateFrom {
		return tickLabel(x/1e3) + " k"
	}
	if x >= 1000 {
		return units.Rate(x)
	}
	return strconv.FormatFloat(math.Round(x*1e9)/1e9, 'f', -1, 64)
}

// xAxis returns the axis of a line chart of the given width, whose plot begins at left.
func (p *panel) xAxis(left, width float64) (axis, plot.XScale) {
	title, unit := p.axis.Title()
	scale := plot.NewXScale(p.xs, left+rightMargin, width-rightMargin)
	if slices.ContainsFunc(p.xs, func(v dimension.Value) bool { return v.Position().Duration }) {
		return timeAxis(title, scale.Scale), scale
	}
	return axis{Scale: scale.Scale, name: title, unit: unit}, scale
}
