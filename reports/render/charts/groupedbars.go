package charts

import (
	"interleave/reports/render/draw"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/render/svgtext"
)

// groupedBars draws a group of upright bars for each value of the panel's axis, with a bar for each protocol.
func (p *panel) groupedBars(s *Set, m *measure, y axis, width float64) (*draw.Canvas, float64) {
	const filled, widest = 0.8, 28.0 // the share of a group that its bars take, and the width of the widest bar
	left, bottom := s.area()
	c := (&linePlot{x: axis{Scale: &draw.Scale{}}, y: y, left: left, width: width}).frame()
	places := s.placesIn(p.confs)
	room := (width - left) / float64(len(p.xs))
	barWidth, lines := min(filled*room/float64(len(places)), widest), 1
	for i, conf := range p.confs {
		middle := left + float64((float64(i)+0.5)*room)
		name := svgtext.Wrap(label.Value(p.xs[i]), max(room-2, draw.TextWidth("xx")))
		for j, line := range name {
			c.Text("mark", middle, bottom+17+float64(float64(j)*nameLine), draw.Middle, line)
		}
		lines = max(lines, len(name))
		for j, place := range places {
			v := conf.named(s.Protocols[place].Name)
			if v == nil {
				continue
			}
			x := middle + float64((float64(j)-float64(len(places)-1)/2)*barWidth)
			c.Begin(s.class(v), m.tooltip(v, p.axis.Name()+" "+p.xs[i].Label()))
			if value, ok := m.estimate(v); ok {
				end := min(y.At(value.Mean), bottom-0.5)
				s.drawBar(c, place, box{position{x, (end + bottom) / 2}, barWidth/2 - 0.5, (bottom - end) / 2})
				_, high := drawErrorBar(c, "range", value, y.Scale, x)
				if m.unsteady(v) {
					c.Text("mark", x, high.y-3, draw.Middle, prose.UnsteadyMark)
				}
				if s.isOptimum(v) {
					drawRing(c, x, end)
				}
			} else {
				c.Text("mark", x, bottom-4, draw.Middle, "–")
			}
			c.End()
		}
	}
	extra := float64(float64(lines-1) * nameLine)
	title, unit := p.axis.Title()
	x := axis{Scale: &draw.Scale{Start: left, End: width}, name: title, unit: unit}
	return c, x.drawBelow(c, bottom+extra, width)
}

// drawBar fills a box in the colour of the current group. Neighbouring protocols differ in texture, for greyscale.
func (s *Set) drawBar(c *draw.Canvas, place int, b box) {
	c.Box(s.barClass(s.Protocols[place]), b.x-b.halfWidth, b.y-b.halfHeight, 2*b.halfWidth, 2*b.halfHeight)
	if s.predictions.isPredicted(s.Protocols[place].Name) {
		return
	}
	texture(place%int(dotted+1)).draw(c, b)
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
