package charts

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/dimension"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/render/plot"
	"interleave/reports/render/prose"
	"interleave/reports/render/seriesstyle"
)

// linePlot is a line chart.
type linePlot struct {
	x, y     axis
	lines    []line
	arrivals []point      // the offered load, which is drawn behind the lines; may be nil
	width    float64      // 0 means draw.Width
	left     float64      // the position of the y-axis; 0 means plotLeft
	swept    *plot.XScale // it places the values that x cannot; nil unless x is a swept dimension
	banded   bool         // the intervals of the points form a band around each line
	dividers []float64    // the values of x that get a vertical line
	hidesX   bool         // another plot below it has the labels of the x-axis
}

// line is the series of one protocol. It has a gap wherever a value is missing.
type line struct {
	lineLook
	points    []point
	noMarkers bool // it is drawn without markers, because it is a prediction
	dense     bool // it has so many points that only a few get markers
}

type point struct {
	x, y          float64
	interval      plot.Estimate // that of y
	shift         float64       // moves its marker to the right, but not the line; see spreadMarkers
	ringed        bool
	tooltip       string
	startsSegment bool // it starts a new segment of the line
	unsteady      bool // its runs are not in steady state
}

const (
	plotLeft    = 66.0
	rightMargin = 16.0
	plotRight   = draw.Width - rightMargin
	plotBottom  = 214.0
)

// frame draws the axes and the grid, except for the labels below the x-axis.
func (p *linePlot) frame() *draw.Canvas {
	c, width := &draw.Canvas{}, cmp.Or(p.width, draw.Width)
	left, bottom := cmp.Or(p.left, plotLeft), p.y.Start
	p.y.drawTitleBeside(c)
	for _, v := range p.y.Marks {
		c.Line("grid", left, p.y.At(v), width, p.y.At(v))
		c.Text("mark", left-5, p.y.At(v)+4, draw.End, p.y.label(v))
	}
	var frame draw.Path
	frame.Move(left, top)
	frame.Line(left, bottom)
	frame.Line(width, bottom)
	for _, v := range p.x.Marks {
		frame.Move(p.x.At(v), bottom)
		frame.Line(p.x.At(v), bottom+4)
	}
	c.Path("axis", frame)
	return c
}

func (p *linePlot) draw() (*draw.Canvas, float64) {
	p.lines = slices.DeleteFunc(p.lines, func(l line) bool { return len(l.points) == 0 })
	slices.SortFunc(p.lines, func(a, b line) int { return byLayer(a.lineLook, b.lineLook) })
	c, height := &draw.Canvas{}, p.y.Start
	for i := 0; p.banded && i < len(p.lines); i++ { // A printed band is opaque, so it comes before the grid.
		p.drawBand(c, &p.lines[i])
	}
	c.Add(p.frame())
	for _, x := range p.dividers {
		c.Line("axis", p.x.At(x), top, p.x.At(x), p.y.Start)
	}
	if !p.hidesX {
		height = p.x.drawBelow(c, p.y.Start, cmp.Or(p.width, draw.Width))
	}
	// The page's script uses these attributes to read values from lines without markers.
	c.Begin("", "", "bottom", ftoa(p.y.Start), "top", ftoa(p.y.End), "most", ftoa(p.y.To), "left", ftoa(p.x.Start), "right", ftoa(p.x.End), "last", ftoa(p.x.To))
	if p.arrivals != nil {
		c.Begin("", "arrivals")
		c.Path(arrivalClass, p.path(p.arrivals))
		c.End()
	}
	for _, l := range p.lines {
		c.Begin(l.class, l.Shown())
		c.Path("line "+seriesstyle.Line(l.style), p.path(l.points))
		c.End()
	}
	for i := range p.lines { // No line may cover a marker.
		if p.lines[i].dense {
			p.drawFewMarkers(c, i)
		} else {
			p.drawPoints(c, &p.lines[i])
		}
	}
	c.End()
	return c, height
}

// lineLook has what tells the line of a protocol from the others.
type lineLook struct {
	Protocol
	style int
	class string
}

func (s *Set) lookOf(v *overview.Entry) lineLook {
	return lineLook{protocolOf(v), s.styles[v.Name], s.class(v)}
}

// byLayer compares two protocols by the order in which their lines are drawn.
func byLayer(a, b lineLook) int {
	return cmp.Or(seriesstyle.Layer(a.style)-seriesstyle.Layer(b.style), cmp.Compare(a.Name, b.Name))
}

func (p *linePlot) drawPoints(c *draw.Canvas, l *line) {
	c.Begin(l.class, "")
	for _, at := range l.points {
		x, y := p.at(at)+at.shift, p.y.At(at.y)
		if at.unsteady {
			c.Text("mark", x, y-7, draw.Middle, prose.UnsteadyMark)
		}
		if at.ringed {
			drawRing(c, x, y)
		}
		if !l.noMarkers {
			drawErrorBar(c, "spread", at.interval, p.y.Scale, x)
			c.Begin("", at.tooltip)
			l.drawMarker(c, position{x, y})
			c.End()
		}
	}
	c.End()
}

// timeLine returns the line of a variant's time series.
func (s *Set) timeLine(v *overview.Entry, points []point) line {
	return line{lineLook: s.lookOf(v), points: points, noMarkers: s.predictions.isPredicted(v.Name), dense: true}
}

// drawFewMarkers draws those of the dense line with the given index.
func (p *linePlot) drawFewMarkers(c *draw.Canvas, index int) {
	l := &p.lines[index]
	if l.noMarkers {
		return
	}
	c.Begin(l.class, "")
	for _, share := range staggered(index, len(p.lines)) {
		at := l.points[int(share*float64(len(l.points)))]
		l.drawMarker(c, position{p.at(at), p.y.At(at.y)})
	}
	c.End()
}

func (p *linePlot) path(points []point) (path draw.Path) {
	for _, at := range points {
		if x, y := p.at(at), p.y.At(at.y); at.startsSegment {
			path.Move(x, y)
		} else {
			path.Line(x, y)
		}
	}
	return path
}

// drawLines compares the protocols over the numeric values of a dimension.
func (p *panel) drawLines(c *Chart, s *Set, m *measure, y axis) {
	left, _ := s.area()
	x, scale := p.xAxis(left, c.width)
	out := linePlot{x: x, y: y, left: left, width: c.width, swept: &scale}
	for _, protocol := range s.Protocols {
		l := line{noMarkers: s.predictions.isPredicted(protocol.Name)}
		begins := true
		for i, conf := range p.confs {
			variant := conf.named(protocol.Name)
			v, ok := plot.Estimate{}, variant != nil
			if ok {
				v, ok = m.estimate(variant)
			}
			if !ok {
				begins = true
				continue
			}
			l.lineLook = s.lookOf(variant)
			l.points = append(l.points, point{
				x: p.xs[i].Position().Magnitude, y: v.Mean, interval: v, tooltip: m.tooltip(variant, p.axis.Name()+" "+p.xs[i].Tick()),
				startsSegment: begins, unsteady: m.unsteady(variant), ringed: s.isOptimum(variant),
			})
			begins = false
		}
		out.lines = append(out.lines, l)
	}
	c.Legend = s.legend(p.confs)
	if s.forPaper && out.spreadMarkers() { // On a screen, a reader can pick one line instead.
		c.notes = append(c.notes, "Markers that coincide are set side by side")
	}
	out.drawAlong(c, p.xs)
}

// drawAlong draws a plot whose x-axis has the swept values xs.
func (p *linePlot) drawAlong(c *Chart, xs []dimension.Value) {
	scale, bottom := p.swept, p.y.Start
	c.Canvas, c.Height = p.draw()
	if last := xs[len(xs)-1]; math.IsInf(last.Position().Magnitude, 1) {
		text := last.Tick()
		if draw.TextWidth(text+p.x.label(scale.To))/2 > scale.Beyond-scale.End {
			text = "∞"
		}
		drawBeyond(c.Canvas, bottom, scale.End, scale.Beyond, text)
	}
	if scale.Zero < scale.Start {
		drawBeyond(c.Canvas, bottom, scale.Start, scale.Zero, "0")
	}
}

// drawBeyond labels the position of a value that lies beyond an end of the scale, and breaks the axis between them.
func drawBeyond(c *draw.Canvas, bottom, end, at float64, label string) {
	gap := (end + at) / 2
	var marks draw.Path
	marks.Move(at, bottom)
	marks.Line(at, bottom+4)
	for _, x := range []float64{gap - 2, gap + 2} {
		marks.Move(x-2, bottom+4)
		marks.Line(x+2, bottom-4)
	}
	c.Box("hollow", gap-2, bottom-1, 4, 2)
	c.Path("axis", marks)
	c.Text("mark", at, bottom+17, draw.Middle, label)
}

// at returns the horizontal position of a point.
func (p *linePlot) at(at point) float64 {
	if p.swept != nil {
		return p.swept.Place(at.x)
	}
	return p.x.At(at.x)
}

// legend returns a legend entry for each protocol that ran in any of the given configurations.
func (s *Set) legend(confs []*configuration) []Sample {
	var lines []line
	for _, place := range s.placesIn(confs) {
		lines = append(lines, s.emptyLine(place))
	}
	return lineLegend(lines, s.width)
}

// lineLegend returns a legend entry for each line, in a chart of the given width.
func lineLegend(lines []line, chartWidth float64) (out []Sample) {
	const shortest = 20 // a marker, with a little of its line on each side
	free := chartWidth + entryGap - draw.TextWidth(" "+unfairMark)
	for _, l := range lines {
		free -= sampleGap + nameWidth(l.Shown()) + entryGap
	}
	// The samples are shortened if all entries then fit one row.
	width := math.Floor(free / float64(len(lines)))
	if width < shortest || width > seriesstyle.SampleWidth {
		width = seriesstyle.SampleWidth
	}
	for _, l := range lines {
		out = append(out, l.sample(width))
	}
	return out
}

// placesIn returns the indexes in Protocols of those that ran in any of the configurations.
func (s *Set) placesIn(confs []*configuration) (places []int) {
	for place, p := range s.Protocols {
		if anyVariant(func(v *overview.Entry) bool { return v.Name == p.Name }, confs...) {
			places = append(places, place)
		}
	}
	return places
}

// Sample returns the legend entry of the protocol with the given index in Protocols.
func (s *Set) Sample(place int) Sample {
	return new(s.emptyLine(place)).sample(seriesstyle.SampleWidth)
}

// emptyLine returns the line of a protocol as a legend needs it, without points.
func (s *Set) emptyLine(place int) line {
	p := s.Protocols[place]
	return line{lineLook: lineLook{Protocol: p, style: s.styles[p.Name]}, noMarkers: s.predictions.isPredicted(p.Name)}
}

func (l *line) sample(width float64) Sample {
	marker := pointClass(l.Serializable)
	if l.noMarkers {
		marker = ""
	}
	return Sample{l.Shown(), seriesstyle.SampleWithin(l.style, marker, width), width}
}

// lineSample returns a legend entry that shows a line and its marker.
func lineSample(text string, style int, markerClass string) Sample {
	return Sample{Text: text, Canvas: seriesstyle.Sample(style, markerClass), Width: seriesstyle.SampleWidth}
}
