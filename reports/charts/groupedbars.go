package charts

import (
	"slices"

	"interleave/internal/render/label"
	"interleave/internal/render/seriesstyle"
	"interleave/internal/render/svgtext"
	"interleave/reports"
	"interleave/reports/draw"
)

// groupedBars draws a group of upright bars for each value of the panel's axis, with a bar for each protocol.
func (p *panel) groupedBars(s *Set, m *measure, y axis, width float64) (*draw.Canvas, float64) {
	const filled, widest = 0.8, 28.0 // the share of a group that its bars take, and the width of the widest bar
	c := (&linePlot{x: axis{Scale: &draw.Scale{}}, y: y, width: width}).frame()
	places := s.placesIn(p.confs)
	room := (width - plotLeft) / float64(len(p.xs))
	barWidth, lines := min(filled*room/float64(len(places)), widest), 1
	for i, conf := range p.confs {
		middle := plotLeft + float64((float64(i)+0.5)*room)
		name := svgtext.Wrap(label.Value(p.xs[i]), max(room-2, draw.TextWidth("xx")))
		for j, line := range name {
			c.Text("mark", middle, plotBottom+17+float64(float64(j)*nameLine), draw.Middle, line)
		}
		lines = max(lines, len(name))
		for j, place := range places {
			v := conf.withID(s.Protocols[place].Name)
			if v == nil {
				continue
			}
			x := middle + float64((float64(j)-float64(len(places)-1)/2)*barWidth)
			c.Begin(s.class(v), m.tooltip(v, p.axis.Name()+" "+p.xs[i].Label()))
			if value, ok := m.of(v); ok {
				end := min(y.At(value.Mean), plotBottom-0.5)
				s.drawBar(c, place, box{position{x, (end + plotBottom) / 2}, barWidth/2 - 0.5, (plotBottom - end) / 2})
				drawWhisker(c, x, y, value, m.unsteady(v))
			} else {
				c.Text("mark", x, plotBottom-4, draw.Middle, "–")
			}
			c.End()
		}
	}
	extra := float64(float64(lines-1) * nameLine)
	title, unit := p.axis.Title()
	x := axis{Scale: &draw.Scale{Start: plotLeft, End: width}, name: title, unit: unit}
	return c, x.drawBelow(c, plotBottom+extra, width)
}

// drawWhisker draws the error bar of an upright bar, and the mark of runs that are not in steady state.
func drawWhisker(c *draw.Canvas, x float64, y axis, v reports.Interval, unsteady bool) {
	if v.Half > 0 {
		var p draw.Path
		from, to := y.At(v.Mean-v.Half), y.At(v.Mean+v.Half)
		p.Move(x, from)
		p.Line(x, to)
		for _, end := range []float64{from, to} {
			p.Move(x-2, end)
			p.Line(x+2, end)
		}
		c.Path("range", p)
	}
	if unsteady {
		c.Text("mark", x, y.At(v.Mean+max(v.Half, 0))-3, draw.Middle, reports.Doubt)
	}
}

// drawBar fills a box in the colour of the current group. Neighbouring protocols differ in texture, for greyscale.
func (s *Set) drawBar(c *draw.Canvas, place int, b box) {
	c.Box(s.barClass(s.Protocols[place]), b.x-b.halfWidth, b.y-b.halfHeight, 2*b.halfWidth, 2*b.halfHeight)
	if s.predictions.isPredicted(s.Protocols[place].Name) {
		return
	}
	texture(slices.Index(s.order, place)%int(dotted+1)).draw(c, b)
}

// barLegend is like legend, for groups of bars.
func (s *Set) barLegend(confs []*configuration) (out []Sample) {
	const width = 24.0
	for _, place := range s.placesIn(confs) {
		p := &s.Protocols[place]
		sample := Sample{Text: p.Shown(), Width: width}
		sample.Canvas.Begin(seriesstyle.Colour(s.styles[p.Name]), "")
		s.drawBar(&sample.Canvas, place, barBox(0.5, width-0.5, SampleHeight/2))
		sample.Canvas.End()
		out = append(out, sample)
	}
	return out
}
