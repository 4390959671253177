package charts

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/dimension"
	"interleave/internal/render/plot"
	"interleave/reports"
	"interleave/reports/draw"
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

// labelStep returns the smallest n such that a horizontal axis can label every n-th tick without overlap.
func (a axis) labelStep() int {
	for n := 1; ; n++ {
		free, fits := math.Inf(-1), true
		for i := 0; i < len(a.Marks); i += n {
			half, at := draw.TextWidth(a.label(a.Marks[i]))/2, a.At(a.Marks[i])
			fits = fits && at-half >= free
			free = at + half + 4
		}
		if fits || n >= len(a.Marks) {
			return n
		}
	}
}

// drawLabels writes the tick labels of a horizontal axis on the baseline y.
func (a axis) drawLabels(c *draw.Canvas, y float64) {
	for i, step := 0, a.labelStep(); i < len(a.Marks); i += step {
		text := a.label(a.Marks[i])
		c.Text("mark", min(a.At(a.Marks[i]), draw.Width-draw.TextWidth(text)/2), y, draw.Middle, text)
	}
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
		return reports.FormatRate(x)
	}
	return strconv.FormatFloat(math.Round(x*1e9)/1e9, 'f', -1, 64)
}

// xAxis returns the axis of a line chart that ends at right: the finest regular ticks that cover its values
// and whose labels fit.
func (p *panel) xAxis(right float64) (a axis, scale plot.XScale) {
	title, unit := p.axis.Title()
	duration := slices.ContainsFunc(p.xs, func(v dimension.Value) bool { return v.Position().Duration })
	for _, scale = range plot.XScales(p.xs, plotLeft+10, right-16) {
		if a = (axis{Scale: scale.Scale, name: title, unit: unit}); duration {
			a = timeAxis(title, scale.Scale)
		}
		if a.labelStep() == 1 {
			break
		}
	}
	return a, scale
}
