package charts

import (
	"strings"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/draw"
	"interleave/reports/render/label"
	"interleave/reports/render/overview"
	"interleave/reports/render/plot"
)

const (
	top          = 30.0 // the top of the plot, below the title
	rowHeight    = 22.0
	barHeight    = 14.0
	valueWidth   = 62.0
	maxNameWidth = 130.0
)

// chart draws the measure m for the panel's protocols: as lines or groups of bars along its axis, or else as a bar for each.
// Its axis covers the panels of its figure. With sharesY, that has no title, because the panel to the left has the same.
func (s *Set) chart(p *panel, figure []panel, m *measure, width float64, sharesY bool) Chart {
	c := s.showing(Chart{Kind: m.Kind, Of: m.class, Under: p.title, Title: m.title(), Note: m.intervals(variantsIn(p.confs...)), notes: p.axisNotes(s)}, m.By, p.confs...)
	bars, lines := m.extents(figure, s.view.Layout.YScale)
	c.width, c.shows = width, m.name+p.against()
	var values axis
	_, bottom := s.area()
	yAxis := func(extent *plot.Extent) axis {
		values = m.axis(extent.Scale(m.kind(), p.hasLines(), 6, bottom, top))
		y := values
		if sharesY || s.small {
			y.name = ""
		}
		return y
	}
	switch {
	case p.hasLines():
		p.drawLines(&c, s, m, yAxis(lines))
	case p.xs != nil:
		c.Legend = s.barLegend(p.confs)
		c.Canvas, c.Height = p.groupedBars(s, m, yAxis(bars), width)
	default:
		c.Canvas, c.Height, values = s.bars(p.confs[0], m, bars, width)
	}
	if s.small { // The heading replaces the title of the axis.
		c.addHeading(values.title())
	} else {
		c.addHeading(m.name)
	}
	if anyVariant(func(v *overview.Entry) bool { e, _ := m.estimate(v); return isOpen(e, values) }, p.confs...) {
		c.notes = append(c.notes, arrowNote)
	}
	if s.view.Layout.YScale == dimension.Log && !values.Logarithmic {
		c.notes = append(c.notes, "The axis of "+label.InSentence(m.name)+" is linear, because not all values are positive")
	}
	if anyVariant(m.marksUnsteady, p.confs...) {
		c.subject.drawn = append(c.subject.drawn, finding.Unsteady)
	}
	return c
}

// rows is the layout of a bar chart. Names that are too long for their column are wrapped.
type rows struct {
	names     [][]string
	width     float64 // the width of the chart
	nameWidth float64 // the width of the column of names
	height    float64 // the height of each row
}

const nameLine = 13.0 // the line spacing of a wrapped name

func rowsOf(names []string, width float64) *rows {
	r := &rows{width: width, height: rowHeight}
	for _, name := range names {
		var lines []string
		for _, word := range strings.Fields(name) {
			last := len(lines) - 1
			if last >= 0 && (word == "*" || word == unfairMark || draw.TextWidth(lines[last]+" "+word) <= min(maxNameWidth, float64(width/2)-8)) {
				lines[last] += " " + word
			} else {
				lines = append(lines, word)
			}
		}
		for _, l := range lines {
			r.nameWidth = max(r.nameWidth, nameWidth(l)+8)
		}
		r.names = append(r.names, lines)
		r.height = max(r.height, float64(nameLine*float64(len(lines)))+5)
	}
	r.nameWidth = min(r.nameWidth, width/2)
	return r
}

// protocolRows returns a row for each protocol of a configuration, labelled with its short name.
func (s *Set) protocolRows(conf *configuration, by rank.By, width float64) *rows {
	unfair := s.unfairIn(conf, by)
	var names []string
	for _, v := range s.inOrder(conf) {
		names = append(names, marked(s.shortName(v), unfair[displayName(v)]))
	}
	return rowsOf(names, width)
}

// axis draws an axis below the rows, with a grid line at each tick.
func (r *rows) axis(c *draw.Canvas, x axis) (height float64) {
	for _, v := range x.Marks {
		c.Line("grid", x.At(v), top-2, x.At(v), r.bottom())
	}
	return x.drawBelow(c, r.bottom()-3, r.width)
}

func (r *rows) bottom() float64 { return top + float64(float64(len(r.names))*r.height) }

// write draws the name and the value on either side of a row's bar.
func (r *rows) write(c *draw.Canvas, row int, value string) {
	lines := r.names[row]
	y := r.middle(row) + 4
	for i, l := range lines {
		at := y + float64(nameLine*(float64(i)-float64(len(lines)-1)/2))
		c.Text("", r.nameWidth-6, at, draw.End, draw.Shortened(l, r.nameWidth-6))
	}
	c.Text("", r.width, y, draw.End, value)
}

func (r *rows) middle(i int) float64 { return top + float64((float64(i)+0.5)*r.height) }

// bars draws a bar of the measure m for each protocol of a configuration, on an axis that covers the extent.
func (s *Set) bars(conf *configuration, m *measure, extent *plot.Extent, width float64) (*draw.Canvas, float64, axis) {
	r := s.protocolRows(conf, m.By, width)
	c, x := &draw.Canvas{}, extent.Scale(m.kind(), false, 4, r.nameWidth, width-valueWidth)
	below := m.axis(x)
	if s.small {
		const spare = 5 // of the space between two bars
		r.height -= spare
		below.name = ""
	}
	height := r.axis(c, below)
	for i, v := range s.inOrder(conf) {
		y := r.middle(i)
		value, ok := m.estimate(v)
		c.Begin(s.class(v), m.tooltip(v, s.Caption(conf.title)))
		r.write(c, i, m.value(v))
		if !ok {
			c.End()
			continue
		}
		c.Box(s.barClass(protocolOf(v)), x.Start, y-barHeight/2, max(x.At(value.Mean)-x.Start, 0.5), barHeight)
		drawErrorBar(c, "range", value, x, y)
		c.End()
	}
	return c, height, m.axis(x)
}
