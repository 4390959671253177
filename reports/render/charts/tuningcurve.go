package charts

import (
	"slices"
	"strconv"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/draw"
	"interleave/reports/render/label"
	"interleave/reports/render/plot"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/result"
)

// curves plots the first two metrics against each setting that is the only one of a search.
func (t *tuning) curves() (all []*Chart) {
	var settings []dimension.Dimension
	for _, b := range t.searches {
		if points := b.Curve(); len(points) > 1 && !slices.Contains(settings, points[0].Value.Dimension()) {
			d := points[0].Value.Dimension()
			settings, all = append(settings, d), append(all, t.curve(d, &t.report.Metrics[0]), t.curve(d, &t.report.Metrics[1]))
		}
	}
	return all
}

// curve draws a line for each search that varies d or, if its values are not numbers, a bar for each value.
func (t *tuning) curve(d dimension.Dimension, m *tunereport.Metric) *Chart {
	c := &Chart{Kind: "curve", Of: m.Name + " " + d.Name(), Title: "Estimated " + m.Title + " by " + d.Name()}
	c.Data = Table{Heads: plainRow("protocol", d.Name(), "chosen", "rejected", "runs", m.Name).Cells, Left: 4}
	var values []dimension.Value
	var extent plot.Extent
	var lines []line
	var bars []intervalBar
	for _, b := range t.searches {
		style := t.styles[b.Label()]
		name := marked(label.Series(b.Label()+b.Qualifier), t.unfair[b.Label()])
		l := line{lineLook: lineLook{Protocol{b.Label(), b.Serializable(), name}, style, seriesstyle.Colour(style)}}
		points := slices.DeleteFunc(b.Curve(), func(at tunereport.CurvePoint) bool { return at.Value.Dimension() != d })
		for i, at := range points {
			bar, mean := intervalBar{name: l.Shown() + " " + at.Value.Label(), text: "rejected", search: b, pale: !at.Chosen}, ""
			if y, ok := at.Means[m.Name]; ok {
				bar.value = &stats.Interval{Mean: y, Half: stats.NoInterval}
				bar.text, mean = m.Format(y), ftoa(y)
				extent.Add(result.Interval(*bar.value))
				l.points = append(l.points, point{
					x: at.Value.Position().Magnitude, y: y, ringed: at.Chosen, tooltip: bar.name + ": " + bar.text, startsSegment: i == 0 || points[i-1].Means == nil,
				})
			}
			values, bars = append(values, at.Value), append(bars, bar)
			c.Data.Rows = append(c.Data.Rows, plainRow(b.Label(), at.Value.Text, strconv.FormatBool(at.Chosen), at.Rejected, itoa(at.Runs), mean))
		}
		lines = append(lines, l)
	}
	if scales := dimension.Scales(values); len(scales) == 1 && len(scales[0]) > 1 {
		along := panel{axis: dimension.Axis{Dimension: d}, xs: scales[0]}
		x, scale := along.xAxis(plotLeft, draw.Width)
		p := linePlot{x: x, y: metricAxis(m.Title, m, extent.Scale(m.Kind(), true, 6, plotBottom, top)), swept: &scale, lines: lines}
		p.drawAlong(c, along.xs)
		c.Legend = lineLegend(p.lines, draw.Width)
		c.Note = "Short runs of the search, without rejected values. Ringed: the chosen value"
	} else {
		c.Canvas, c.Height = t.bars(m.Title, m, bars, false)
		c.Note = "Short runs of the search. Solid: the chosen value"
	}
	c.addHeading(c.Title)
	return c
}
