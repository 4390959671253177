package charts

import (
	"math"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
	"interleave/reports/render/draw"
	"interleave/reports/render/seriesstyle"
)

// cdfPlot draws distributions of latency. Unless the layout asks for a linear one, its vertical axis is logarithmic in
// 1 / (1 - share), so that 90%, 99% and 99.9% are equally far apart.
//
// The latency of an unfinished request is unknown, so it has no place on a line. If that
// hides the tail, its age is marked in a strip below the lines, on the same horizontal axis.
type cdfPlot struct {
	set    *Set
	all    []distribution
	linear bool
	x      axis
	y      *draw.Scale
	ticks  []float64 // the percentiles that have a grid line
	canvas draw.Canvas
}

const (
	cdfTop = top + 10 // leaves room for the label of the threshold
	// cdfResolution is the least distance between the points of a line. A histogram has thousands of buckets.
	cdfResolution = 2.5
)

func newCDFPlot(s *Set, all []distribution) *cdfPlot {
	var times []float64 // that the horizontal axis must cover
	commits, linear := uint64(1000), s.view.Layout.YScale == dimension.Linear
	for _, d := range all {
		commits = max(commits, d.latencies.Count())
		// The fastest 1% lie on the horizontal axis anyway.
		times = append(times, float64(d.latencies.At(1)), float64(d.maxLatency))
		if !linear {
			times = append(times, float64(d.threshold))
		}
		if oldest := d.unfinished.At(100); oldest > d.maxLatency {
			times = append(times, float64(oldest))
		}
	}
	times = slices.DeleteFunc(times, func(ns float64) bool { return ns <= 0 })
	if len(times) == 0 { // Every cost is zero.
		times = []float64{1}
	}
	p := &cdfPlot{
		set: s, all: all, linear: linear,
		x: timeAxis("Latency", draw.ByFactors(slices.Min(times), slices.Max(times), plotLeft, s.width-rightMargin)),
		y: &draw.Scale{From: 1, To: float64(commits), Start: plotBottom, End: cdfTop, Logarithmic: true},
		ticks: slices.DeleteFunc([]float64{50, 90, 99, 99.9, 99.99}, func(p float64) bool {
			return percentile.MinSamples(p) > commits
		}),
	}
	if linear {
		p.y, p.ticks = draw.UpTo(100, 5, plotBottom, cdfTop), []float64{20, 40, 60, 80, 100}
	}
	return p
}

// heightOf returns the vertical position of a percentile.
func (p *cdfPlot) heightOf(percent float64) float64 {
	if p.linear {
		return p.y.At(percent)
	}
	return p.y.At(100 / (100 - percent))
}

// draw returns the picture, which leaves room for a title, and its height.
func (p *cdfPlot) draw() (*draw.Canvas, float64) {
	c := &p.canvas
	for _, ns := range p.x.Marks {
		c.Line("grid", p.x.At(ns), cdfTop, p.x.At(ns), plotBottom)
	}
	for _, percent := range append([]float64{0}, p.ticks...) {
		y := p.heightOf(percent)
		c.Line("grid", plotLeft, y, p.set.width, y)
		c.Text("mark", plotLeft-3, y+4, draw.End, ftoa(percent)+"%")
	}
	c.Line("axis", plotLeft, cdfTop, plotLeft, plotBottom)
	c.Line("axis", plotLeft, plotBottom, p.set.width, plotBottom)
	axis{Scale: &draw.Scale{}, name: "Share of committed requests"}.drawTitleBeside(c)
	height := p.x.drawBelow(c, plotBottom, p.set.width)
	p.thresholds()
	slices.SortFunc(p.all, func(a, b distribution) int { return byLayer(p.set.lookOf(a.variant), p.set.lookOf(b.variant)) })
	for i := range p.all {
		p.line(&p.all[i])
	}
	for i := range p.all { // No line may cover a marker.
		p.markers(i)
	}
	return c, p.unfinished(height)
}

// thresholds draws the starvation threshold or, if the protocols differ in it, the lowest and the highest.
func (p *cdfPlot) thresholds() {
	var known []int64
	for _, d := range p.all {
		if d.threshold > 0 {
			known = append(known, d.threshold)
		}
	}
	if known == nil || p.linear {
		return
	}
	least, most := slices.Min(known), slices.Max(known)
	c, x := &p.canvas, p.x.At(float64(least))
	label := "late after " + strings.Join(slices.Compact([]string{units.Time(least), units.Time(most)}), " to ")
	for _, ns := range slices.Compact([]int64{least, most}) {
		c.Line("axis d1", p.x.At(float64(ns)), cdfTop-4, p.x.At(float64(ns)), plotBottom)
	}
	half := float64(draw.TextWidth(label) / 2)
	c.Text("mark", min(max(x, plotLeft+half), p.set.width-half), cdfTop-8, draw.Middle, label)
}

// line draws the steps of a distribution.
func (p *cdfPlot) line(d *distribution) {
	if len(d.latencies) == 0 {
		return
	}
	var path draw.Path
	lastX, lastY := p.x.At(float64(d.latencies[0].Max())), plotBottom
	path.Move(lastX, lastY)
	total := d.latencies.Count()
	slower := total
	for i, b := range d.latencies {
		x := p.x.At(float64(b.Max()))
		// On the logarithmic axis 100% is infinitely high, so the line ends at the level of the last request but one.
		for _, above := range []uint64{slower, slower - b.Count} {
			y := p.y.At(float64(total) / float64(max(above, 1)))
			if p.linear {
				y = p.heightOf(100 * float64(total-above) / float64(total))
			}
			if max(x-lastX, lastY-y) >= cdfResolution || i == len(d.latencies)-1 {
				path.Line(x, y)
				lastX, lastY = x, y
			}
		}
		slower -= b.Count
	}
	p.canvas.Begin(p.set.class(d.variant), displayName(d.variant))
	p.canvas.Path("line "+seriesstyle.Line(p.set.styles[d.variant.Name]), path)
	if total == 1 { // The line has no length.
		p.marker(d, d.maxLatency, plotBottom, "one commit, after "+units.Time(d.maxLatency))
	}
	p.canvas.End()
}

// markers marks the percentiles for which the line with the given index has enough commits.
func (p *cdfPlot) markers(index int) {
	d, percents := &p.all[index], p.ticks
	if p.set.predictions.isPredicted(d.variant.Name) {
		return
	}
	if p.linear {
		percents = nil
		for _, share := range staggered(index, len(p.all)) {
			percents = append(percents, min(max(math.Round(100*share), 1), 99))
		}
	}
	p.canvas.Begin(p.set.class(d.variant), "")
	for _, percent := range percents {
		if ns, defined := d.at(percent); defined {
			p.marker(d, ns, p.heightOf(percent), metric.Percentile(percent).Short+" "+units.Time(ns))
		}
	}
	p.canvas.End()
}

func (p *cdfPlot) marker(d *distribution, ns int64, y float64, tooltip string) {
	p.canvas.Begin("", displayName(d.variant)+": "+tooltip)
	p.set.lookOf(d.variant).drawMarker(&p.canvas, position{p.x.At(float64(ns)), y})
	p.canvas.End()
}

// unfinished draws the strip from y downwards, and returns the y at which it ends. A protocol's row has the number of its
// unfinished requests, a stroke at the age of each, and its marker at the oldest.
func (p *cdfPlot) unfinished(y float64) float64 {
	const rowHeight, halfStroke = 13.0, 3.0
	rows := slices.DeleteFunc(slices.Clone(p.all), func(d distribution) bool { return len(d.unfinished) == 0 })
	if !slices.ContainsFunc(rows, func(d distribution) bool { return d.hidesTail() }) {
		return y
	}
	slices.SortStableFunc(rows, func(a, b distribution) int { return p.set.byPlace(a.variant, b.variant) }) // as in the legend
	c := &p.canvas
	y += 14
	c.Text("", 0, y, draw.Start, "Unfinished requests: number and ages")
	for _, d := range rows {
		y += rowHeight
		count, oldest := d.unfinished.Count(), d.unfinished.At(100)
		c.Line("grid", plotLeft, y, p.set.width, y)
		c.Text("mark", plotLeft-6, y+4, draw.End, units.Count(count))
		var strokes draw.Path
		last := math.Inf(-1)
		for _, b := range d.unfinished {
			if x := p.x.At(float64(b.Max())); x-last >= cdfResolution {
				strokes.Move(x, y-halfStroke)
				strokes.Line(x, y+halfStroke)
				last = x
			}
		}
		c.Begin(p.set.class(d.variant), "")
		c.Path("spread", strokes)
		p.marker(&d, oldest, y, units.Count(count)+" unfinished, the oldest for "+units.Time(oldest))
		c.End()
		if d.threshold > 0 && !p.linear {
			x := p.x.At(float64(d.threshold))
			c.Line("range", x, y-5, x, y+5)
		}
	}
	return y + rowHeight
}
