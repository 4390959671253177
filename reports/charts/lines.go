package charts

import (
	"cmp"
	"slices"

	"interleave/internal/render/seriesstyle"
	"interleave/reports"
	"interleave/reports/draw"
)

// plot is a line chart.
type plot struct {
	x, y  axis
	lines []line
}

// line is the series of one protocol. It has a gap wherever a value is missing.
type line struct {
	entry     *reports.Entry
	points    []point
	noMarkers bool // it is drawn without markers, because it has many points
}

type point struct {
	x, y, half    float64 // half is the half-width of y's confidence interval; 0 or less if there is none
	tooltip       string
	startsSegment bool // it starts a new segment of the line
	unsteady      bool // its runs are not in steady state
}

const (
	plotLeft   = 48.0
	plotRight  = draw.Width - 16
	plotBottom = 214.0
	plotHeight = plotBottom + 40 // with the labels of the x axis
)

// frame draws the axes and the grid.
func (p *plot) frame() *draw.Canvas {
	c := &draw.Canvas{}
	c.Text("title", 0, 14, draw.Start, p.y.title())
	for _, v := range p.y.Marks {
		c.Line("grid", plotLeft, p.y.At(v), draw.Width, p.y.At(v))
		c.Text("mark", plotLeft-5, p.y.At(v)+4, draw.End, p.y.label(v))
	}
	var frame draw.Path
	frame.Move(plotLeft, top)
	frame.Line(plotLeft, plotBottom)
	frame.Line(draw.Width, plotBottom)
	for _, v := range p.x.Marks {
		frame.Move(p.x.At(v), plotBottom)
		frame.Line(p.x.At(v), plotBottom+4)
	}
	c.Path("axis", frame)
	p.x.drawLabels(c, plotBottom+17)
	c.Text("", (plotLeft+draw.Width)/2, plotBottom+34, draw.Middle, p.x.title())
	return c
}

func (p *plot) draw(s *Set) (*draw.Canvas, float64) {
	c := p.frame()
	// The page's script uses these attributes to read values from lines without markers.
	c.Begin("", "", "bottom", ftoa(p.y.Start), "top", ftoa(p.y.End), "most", ftoa(p.y.To), "left", ftoa(p.x.Start), "right", ftoa(p.x.End), "last", ftoa(p.x.To))
	for i := range p.lines {
		p.line(c, s, &p.lines[i])
	}
	c.End()
	return c, plotHeight
}

func (p *plot) line(c *draw.Canvas, s *Set, l *line) {
	if len(l.points) == 0 {
		return
	}
	style := s.styles[l.entry.Name]
	var path draw.Path
	for _, at := range l.points {
		if x, y := p.x.At(at.x), p.y.At(at.y); at.startsSegment {
			path.Move(x, y)
		} else {
			path.Line(x, y)
		}
	}
	c.Begin(s.class(l.entry), displayName(l.entry))
	c.Path("line "+seriesstyle.Line(style), path)
	for _, at := range l.points {
		x, y := p.x.At(at.x), p.y.At(at.y)
		if at.half > 0 {
			c.Line("spread", x, p.y.At(at.y-at.half), x, p.y.At(at.y+at.half))
		}
		if at.unsteady {
			c.Text("mark", x, y-7, draw.Middle, reports.Doubt)
		}
		if !l.noMarkers {
			c.Begin("", at.tooltip)
			c.Path(pointClass(l.entry.Serializable), seriesstyle.Marker(style, x, y))
			c.End()
		}
	}
	c.End()
}

func pointClass(serializable bool) string {
	if serializable {
		return "point"
	}
	return "point hollow"
}

// lines compares the protocols over the values of a setting.
func (p *panel) lines(s *Set, m *measure, e *valueRange) (*draw.Canvas, float64) {
	y := draw.UpTo(e.most, 6, plotBottom, top)
	if m.logarithmic && e.wide {
		y = draw.ByFactors(e.least, e.most, plotBottom, top)
	} else if e.negative < 0 {
		y = draw.Covering(e.negative, e.most, 6, plotBottom, top)
	}
	out := plot{x: p.xAxis(), y: m.axis(y)}
	for _, protocol := range s.Protocols {
		l := line{}
		begins := true
		for i, scene := range p.scenes {
			entry := entryNamed(scene, protocol.Name)
			if entry == nil || m.absent(entry) {
				begins = true
				continue
			}
			l.entry = entry
			v := m.of(l.entry)
			l.points = append(l.points, point{p.xs[i], v.Mean, v.Half, m.tooltip(l.entry, p.axis+" "+p.ticks[i]), begins, l.entry.Unsteady})
			begins = false
		}
		out.lines = append(out.lines, l)
	}
	return out.draw(s)
}

// legend returns a legend entry for each protocol that ran in any of the given configurations.
func (s *Set) legend(scenes []*reports.Scene) []Sample {
	var out []Sample
	for place, p := range s.Protocols {
		if anyEntry(func(e reports.Entry) bool { return e.Name == p.Name }, scenes...) {
			out = append(out, s.Sample(place))
		}
	}
	slices.SortFunc(out, func(a, b Sample) int { return cmp.Compare(a.Text, b.Text) })
	return out
}

// Sample returns the legend entry of the protocol with the given index in Protocols.
func (s *Set) Sample(place int) Sample {
	p := &s.Protocols[place]
	return lineSample(p.Shown(), s.styles[p.Name], pointClass(p.Serializable))
}

// lineSample returns a legend entry that shows a line and its marker.
func lineSample(text string, style int, markerClass string) Sample {
	return Sample{Text: text, Canvas: seriesstyle.Sample(style, markerClass), Width: seriesstyle.SampleWidth}
}
