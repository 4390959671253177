package charts

import (
	"math"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/dimension"
	"interleave/reports/finding"
	"interleave/reports/render/draw"
	"interleave/reports/render/plot"
	"interleave/reports/render/prose"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// curvePlot draws one latency of a loadPanel against throughput.
type curvePlot struct {
	*loadPanel
	set       *Set
	latency   int // an index into curveLatencies
	x, y      axis
	canvas    *draw.Canvas
	labels    labelPlacer
	hasArrows bool // some error bar is open
}

// newCurvePlot chooses the axes.
func newCurvePlot(s *Set, p *loadPanel, latency int) *curvePlot {
	var throughputs, latencies, maxima []float64
	for i := range p.curves {
		highest := 0.0
		for _, at := range p.measurements(&p.curves[i]) {
			if at.plottable() {
				highest = max(highest, at.throughput.Mean)
				throughputs, latencies = append(throughputs, at.throughput.Mean), append(latencies, at.latency[latency].Mean)
			}
		}
		if peak := p.curves[i].peak; peak != nil {
			rate := plot.Symmetric(peak.throughput)
			throughputs = append(throughputs, rate.Floor(), rate.High)
			latencies = append(latencies, peak.latency[latency].Floor(), peak.latency[latency].High)
		}
		if highest > 0 {
			maxima = append(maxima, highest)
		}
	}
	for _, b := range p.boundsOn(latency) {
		latencies = append(latencies, b.Bound)
	}
	// A linear axis of throughput shows the knee of a curve best, but would squeeze a much slower protocol against 0.
	x := curveScale(throughputs, slices.Max(maxima) > 5*slices.Min(maxima), plotLeft, s.width-rightMargin)
	wanted, wide := s.view.Layout.YScale, slices.Max(latencies) > 8*slices.Min(latencies)
	y := curveScale(latencies, wanted == dimension.Log || wanted == "" && wide, plotBottom, top)
	return &curvePlot{loadPanel: p, set: s, latency: latency, x: s.rate().axis(x), y: timeAxis(curveLatencies[latency].Heading(), y)}
}

// curveScale returns a scale that covers positive values, with room at its ends for the ring of a peak.
func curveScale(values []float64, logarithmic bool, start, end float64) *draw.Scale {
	least, most := slices.Min(values), slices.Max(values)
	if !logarithmic {
		return draw.Between(0, most*1.08, 7, start, end)
	}
	const margin, maxTicks = 1.3, 7
	horizontal := start < end
	s := &draw.Scale{From: least / margin, To: most * margin, Start: start, End: end, Logarithmic: true}
	for _, factors := range [][]float64{{1, 2, 5}, {1, 3}, {1}} {
		s.Marks = nil
		for exponent := -3; math.Pow10(exponent) <= s.To; exponent++ {
			for _, f := range factors {
				if v := f * math.Pow10(exponent); s.From <= v && v <= s.To {
					s.Marks = append(s.Marks, v)
				}
			}
		}
		if len(s.Marks) <= maxTicks && (!horizontal || len(axis{Scale: s}.labelled()) == len(s.Marks)) {
			break
		}
	}
	if len(s.Marks) < 2 { // The range is narrow.
		return draw.ByFactors(s.From, s.To, start, end)
	}
	return s
}

// draw draws the peaks above all curves, and their labels last, where they cover the least.
func (p *curvePlot) draw() (*draw.Canvas, float64) {
	frame := linePlot{x: p.x, y: p.y, width: p.set.width}
	p.labels.width = p.set.width
	p.canvas = &draw.Canvas{}
	for _, v := range p.x.Marks {
		p.canvas.Line("grid", p.x.At(v), top, p.x.At(v), plotBottom)
	}
	p.canvas.Add(frame.frame())
	height := p.x.drawBelow(p.canvas, plotBottom, p.set.width)
	curves := slices.SortedFunc(slices.Values(p.curves), func(a, b loadCurve) int { return byLayer(p.set.lookOf(a.variant), p.set.lookOf(b.variant)) })
	for i := range curves {
		p.drawCurve(&curves[i])
	}
	for _, c := range curves { // No line may cover a marker.
		for _, at := range c.points {
			if at.plottable() && !c.isPeak(&at) {
				p.drawPoint(&c, &at)
			}
		}
	}
	peaks := slices.DeleteFunc(curves, func(c loadCurve) bool { return c.peak == nil })
	for i := range peaks {
		p.drawPeak(&peaks[i])
	}
	for _, b := range p.boundsOn(p.latency) {
		y := p.y.At(b.Bound)
		p.canvas.Line("range d1", plotLeft, y, p.set.width, y)
		p.labels.avoidLine(position{plotLeft, y}, position{p.set.width, y})
		at := p.labels.placeAlong(b.String(), y)
		p.canvas.Text("mark", at.x, at.y, draw.Middle, b.String())
	}
	for i := 0; i < len(peaks) && !p.allRising(); i++ {
		p.labelPeak(&peaks[i])
	}
	return p.canvas, height
}

func (p *curvePlot) position(at *loadPoint) position {
	return position{p.x.At(at.throughput.Mean), p.y.At(at.latency[p.latency].Mean)}
}

// drawCurve connects the points in order of load. The line is thin where it leads to or from an excluded point.
func (p *curvePlot) drawCurve(c *loadCurve) {
	points := slices.DeleteFunc(slices.Clone(c.points), func(at loadPoint) bool { return !at.plottable() })
	var thick, thin draw.Path
	var last *draw.Path
	for i := 1; i < len(points); i++ {
		from, to, path := p.position(&points[i-1]), p.position(&points[i]), &thick
		if points[i-1].excluded != "" || points[i].excluded != "" {
			path = &thin
		}
		if path != last {
			path.Move(from.x, from.y)
		}
		path.Line(to.x, to.y)
		p.labels.avoidLine(from, to)
		last = path
	}
	style := p.set.styles[c.variant.Name]
	p.canvas.Begin(p.set.class(c.variant), "")
	if !thick.Empty() {
		p.canvas.Path("line "+seriesstyle.Line(style), thick)
	}
	if !thin.Empty() {
		p.canvas.Path("spread "+seriesstyle.Line(style), thin)
	}
	p.canvas.End()
}

// drawMarker draws the marker of a point, unless it is a prediction.
func (p *curvePlot) drawMarker(c *loadCurve, centre position) {
	if !p.set.predictions.isPredicted(c.variant.Name) {
		p.set.lookOf(c.variant).drawMarker(p.canvas, centre)
	}
}

// drawPoint draws a marker, or a cross for an excluded point.
func (p *curvePlot) drawPoint(c *loadCurve, at *loadPoint) {
	const arm = 3
	centre := p.position(at)
	x, y := centre.x, centre.y
	p.labels.avoidMarker(centre, arm+1)
	p.canvas.Begin(p.set.class(c.variant), p.tooltip(c, at))
	if at.excluded != "" {
		p.canvas.Line("spread", x-arm, y-arm, x+arm, y+arm)
		p.canvas.Line("spread", x-arm, y+arm, x+arm, y-arm)
	} else {
		p.drawMarker(c, centre)
	}
	if at.unsteady() {
		p.canvas.Text("mark", x, y-5, draw.Middle, prose.UnsteadyMark)
		p.labels.avoidMarker(position{x, y - 8}, arm)
	}
	p.canvas.End()
}

// drawPeak draws a marker with its ring and error bars. The other points have none, which would hide the curves.
func (p *curvePlot) drawPeak(c *loadCurve) {
	centre := p.position(c.peak)
	rate, latency := plot.Symmetric(c.peak.throughput), c.peak.latency[p.latency]
	p.hasArrows = p.hasArrows || isOpen(rate, p.x) || isOpen(latency, p.y)
	p.labels.avoidMarker(centre, ringRadius+1)
	p.canvas.Begin(p.set.class(c.variant), p.tooltip(c, c.peak))
	if !c.rising {
		drawRing(p.canvas, centre.x, centre.y)
	}
	p.labels.avoidLine(drawErrorBar(p.canvas, "spread", rate, p.x.Scale, centre.y))
	p.labels.avoidLine(drawErrorBar(p.canvas, "spread", latency, p.y.Scale, centre.x))
	p.drawMarker(c, centre)
	p.canvas.End()
}

// labelPeak writes the load beside a peak. With many curves, there is no room for its unit.
func (p *curvePlot) labelPeak(c *loadCurve) {
	const few = 4
	text := loadNumber(c.peak.load)
	if len(p.curves) <= few {
		text = p.loadText(c.peak.load)
	}
	if c.rising {
		text = "≥ " + text
	}
	if c.peak.unsteady() {
		text += " " + prose.UnsteadyMark
	}
	centre := p.position(c.peak)
	at, leader := p.labels.placeAround(text, centre, ringRadius)
	p.canvas.Begin(p.set.class(c.variant), "")
	if leader != nil {
		p.canvas.Line("axis", leader[0].x, leader[0].y, leader[1].x, leader[1].y)
	}
	p.canvas.Text("mark fill", at.x, at.y, draw.Middle, text)
	p.canvas.End()
}

// loadNumber has no thousands separator, so that the load can be typed back.
func loadNumber(load float64) string { return strings.ReplaceAll(tickLabel(load), ",", "") }

func (p *loadPanel) loadText(load float64) string {
	if p.axis.Setting == "rate" {
		return loadNumber(load) + "/s"
	}
	return units.Plural(int(math.Round(load)), "client")
}

func (p *curvePlot) tooltip(c *loadCurve, at *loadPoint) string {
	l := curveLatencies[p.latency]
	text := displayName(c.variant) + ", " + p.loadText(at.load) + ": " + units.Rate(at.throughput.Mean) + " txn/s, " +
		l.Title() + " " + l.FormatCell(at.latency[p.latency].Mean)
	switch {
	case at.excluded != "":
		return text + " (" + p.exclusionText(at) + ")"
	case at.variant == nil:
		return text + " (short runs of the search)"
	default:
		return text
	}
}

func (p *loadPanel) exclusionText(at *loadPoint) string {
	switch {
	case at.excluded == result.LoadCondition:
		return "does not meet " + p.condition
	case at.variant == nil: // a search stores no more than that
		return finding.Mark(finding.Unstable)
	case at.state.Failure == nil && !at.state.BacklogGrows():
		return "saturated"
	default:
		return finding.Mark(caveat.OfState(at.state))
	}
}

// allRising reports whether no curve of a sweep of several has a peak, so that their labels would all be the same.
func (p *loadPanel) allRising() bool {
	return !p.searched && len(p.curves) > 1 && !slices.ContainsFunc(p.curves, func(c loadCurve) bool { return !c.rising })
}

// footnotes explains the symbols that the panel uses, and what it leaves out. drawn has the kinds of caveat that the
// symbols stand for.
func (p *loadPanel) footnotes() (notes []string, drawn []note.Kind) {
	var crosses []string
	var ringed, rising bool
	omitted := 0
	for i := range p.curves {
		c := &p.curves[i]
		if c.peak != nil {
			ringed, rising = ringed || !c.rising, rising || c.rising
		}
		for _, at := range p.measurements(c) {
			if at.unsteady() {
				drawn = append(drawn, finding.Unsteady)
			}
			if at.state.BacklogGrows() && at.plottable() && !p.searched {
				drawn = append(drawn, caveat.OfState(at.state))
			}
			if !at.plottable() {
				omitted++
			} else if at.excluded != "" {
				crosses = append(crosses, p.exclusionText(&at))
			}
		}
	}
	load := map[string]string{"clients": "number of clients", "rate": "arrival rate"}[p.axis.Setting]
	note := func(applies bool, text string) {
		if applies {
			notes = append(notes, text)
		}
	}
	note(p.searched, "Lines: short runs of the search, as the "+load+" rises")
	note(!p.searched, "Each line follows a rising "+load)
	note(ringed && p.searched, "Rings: peaks, measured again on other seeds")
	note(ringed && !p.searched, "Rings: highest sustained throughput")
	note(rising && !p.allRising(), "≥ no peak found: throughput is highest at the highest load")
	note(p.allRising(), "No line reaches its peak: throughput is highest at the highest load")
	note(crosses != nil, "× "+strings.Join(slices.Compact(slices.Sorted(slices.Values(crosses))), ", or "))
	note(omitted > 0, "Not shown: "+units.Plural(omitted, "load")+" at which a run failed or nothing committed")
	return notes, drawn
}
