package charts

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/analysis/rank"
	"interleave/internal/render/plot"
	"interleave/internal/render/seriesstyle"
	"interleave/reports"
	"interleave/reports/draw"
)

// linePlot is a line chart.
type linePlot struct {
	x, y     axis
	lines    []line
	arrivals []point      // the offered load, which is drawn behind the lines; may be nil
	width    float64      // 0 means draw.Width
	swept    *plot.XScale // it places the values that x cannot; nil unless x is a swept dimension
}

// line is the series of one protocol. It has a gap wherever a value is missing.
type line struct {
	variant   *rank.Variant
	points    []point
	noMarkers bool // it is drawn without markers, because it has many points or is a prediction
}

type point struct {
	x, y, half    float64 // half is the half-width of y's confidence interval; 0 or less if there is none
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
	p.y.drawTitleBeside(c)
	for _, v := range p.y.Marks {
		c.Line("grid", plotLeft, p.y.At(v), width, p.y.At(v))
		c.Text("mark", plotLeft-5, p.y.At(v)+4, draw.End, p.y.label(v))
	}
	var frame draw.Path
	frame.Move(plotLeft, top)
	frame.Line(plotLeft, plotBottom)
	frame.Line(width, plotBottom)
	for _, v := range p.x.Marks {
		frame.Move(p.x.At(v), plotBottom)
		frame.Line(p.x.At(v), plotBottom+4)
	}
	c.Path("axis", frame)
	return c
}

func (p *linePlot) draw(s *Set) (*draw.Canvas, float64) {
	c := p.frame()
	height := p.x.drawBelow(c, plotBottom, cmp.Or(p.width, draw.Width))
	// The page's script uses these attributes to read values from lines without markers.
	c.Begin("", "", "bottom", ftoa(p.y.Start), "top", ftoa(p.y.End), "most", ftoa(p.y.To), "left", ftoa(p.x.Start), "right", ftoa(p.x.End), "last", ftoa(p.x.To))
	if p.arrivals != nil {
		c.Begin("", "arrivals")
		c.Path(arrivalClass, p.path(p.arrivals))
		c.End()
	}
	for i := range p.lines {
		p.line(c, s, &p.lines[i])
	}
	c.End()
	return c, height
}

func (p *linePlot) line(c *draw.Canvas, s *Set, l *line) {
	if len(l.points) == 0 {
		return
	}
	style := s.styles[l.variant.ID]
	c.Begin(s.class(l.variant), displayName(l.variant))
	c.Path("line "+seriesstyle.Line(style), p.path(l.points))
	for _, at := range l.points {
		x, y := p.at(at.x), p.y.At(at.y)
		if at.half > 0 && !l.noMarkers {
			c.Line("spread", x, p.y.At(at.y-at.half), x, p.y.At(at.y+at.half))
			for _, end := range []float64{at.y - at.half, at.y + at.half} {
				if p.y.From < end && end < p.y.To { // a bar that the axis cuts off has no cap
					c.Line("spread", x-3, p.y.At(end), x+3, p.y.At(end))
				}
			}
		}
		if at.unsteady {
			c.Text("mark", x, y-7, draw.Middle, reports.Doubt)
		}
		if !l.noMarkers {
			c.Begin("", at.tooltip)
			c.Path(pointClass(l.variant.Serializable()), seriesstyle.Marker(style, x, y))
			c.End()
		}
	}
	c.End()
}

func (p *linePlot) path(points []point) (path draw.Path) {
	for _, at := range points {
		if x, y := p.at(at.x), p.y.At(at.y); at.startsSegment {
			path.Move(x, y)
		} else {
			path.Line(x, y)
		}
	}
	return path
}

func pointClass(serializable bool) string {
	if serializable {
		return "point"
	}
	return "point hollow"
}

// lines compares the protocols over the numeric values of a dimension.
func (p *panel) lines(s *Set, m *measure, y axis, width float64) (*draw.Canvas, float64) {
	x, scale := p.xAxis(width)
	out := linePlot{x: x, y: y, width: width, swept: &scale}
	for _, protocol := range s.Protocols {
		l := line{noMarkers: s.predictions.isPredicted(protocol.Name)}
		begins := true
		for i, conf := range p.confs {
			variant := conf.withID(protocol.Name)
			v, ok := reports.Interval{}, variant != nil
			if ok {
				v, ok = m.of(variant)
			}
			if !ok {
				begins = true
				continue
			}
			l.variant = variant
			l.points = append(l.points, point{p.xs[i].Position().Magnitude, v.Mean, v.Half, m.tooltip(variant, p.axis.Name()+" "+p.xs[i].Tick()), begins, m.unsteady(variant)})
			begins = false
		}
		out.lines = append(out.lines, l)
	}
	c, height := out.draw(s)
	if last := p.xs[len(p.xs)-1]; math.IsInf(last.Position().Magnitude, 1) {
		text := last.Tick()
		if draw.TextWidth(text+x.label(scale.To))/2 > scale.Beyond-scale.End {
			text = "∞"
		}
		drawBeyond(c, scale.End, scale.Beyond, text)
	}
	if scale.Zero < scale.Start {
		drawBeyond(c, scale.Start, scale.Zero, "0")
	}
	return c, height
}

// drawBeyond labels the position of a value that lies beyond an end of the scale, and breaks the axis between them.
func drawBeyond(c *draw.Canvas, end, at float64, label string) {
	gap := (end + at) / 2
	var marks draw.Path
	marks.Move(at, plotBottom)
	marks.Line(at, plotBottom+4)
	for _, x := range []float64{gap - 2, gap + 2} {
		marks.Move(x-2, plotBottom+4)
		marks.Line(x+2, plotBottom-4)
	}
	c.Box("hollow", gap-2, plotBottom-1, 4, 2)
	c.Path("axis", marks)
	c.Text("mark", at, plotBottom+17, draw.Middle, label)
}

// at returns the position of an x.
func (p *linePlot) at(x float64) float64 {
	if p.swept != nil {
		return p.swept.Place(x)
	}
	return p.x.At(x)
}

// legend returns a legend entry for each protocol that ran in any of the given configurations.
func (s *Set) legend(confs []*configuration) (out []Sample) {
	for _, place := range s.placesIn(confs) {
		out = append(out, s.Sample(place))
	}
	return out
}

// placesIn returns the indexes in Protocols of those that ran in any of the configurations: named rows in their order,
// and then the others by name.
func (s *Set) placesIn(confs []*configuration) (places []int) {
	for place, p := range s.Protocols {
		if anyVariant(func(v rank.Variant) bool { return v.ID == p.Name }, confs...) {
			places = append(places, place)
		}
	}
	slices.SortFunc(places, func(a, b int) int {
		x, y := &s.Protocols[a], &s.Protocols[b]
		return cmp.Or(cmp.Compare(s.positions[x.Name], s.positions[y.Name]), cmp.Compare(x.Shown(), y.Shown()))
	})
	return places
}

// Sample returns the legend entry of the protocol with the given index in Protocols.
func (s *Set) Sample(place int) Sample {
	p := &s.Protocols[place]
	if s.predictions.isPredicted(p.Name) {
		return lineSample(p.Shown(), s.styles[p.Name], "")
	}
	return lineSample(p.Shown(), s.styles[p.Name], pointClass(p.Serializable))
}

// lineSample returns a legend entry that shows a line and its marker.
func lineSample(text string, style int, markerClass string) Sample {
	return Sample{Text: text, Canvas: seriesstyle.Sample(style, markerClass), Width: seriesstyle.SampleWidth}
}
