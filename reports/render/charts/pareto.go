package charts

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/draw"
	"interleave/reports/render/plot"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/render/tunetext"
	"interleave/reports/result"
)

// pareto plots by two metrics every configuration that the tuner did not reject, with the Pareto front of each
// protocol. The values of the default and the tuned configuration come from fresh seeds, which the search did not
// use.
func (t *tuning) pareto(mx, my *tunereport.Metric) *Chart {
	c := &Chart{Kind: "pareto", Title: "Pareto front of " + my.Title + " and " + mx.Title, Note: "Pale markers and fronts: search estimates. Error bars: 95% CI"}
	c.Data = Table{Heads: plainRow("protocol", "kind", "settings", "on_front", "runs", mx.Name, my.Name).Cells, Left: 4}
	p := linePlot{x: metricAxis(mx.Title, mx, t.scale(mx, my, plotLeft+10, plotRight)), y: metricAxis(my.Title, my, t.scale(my, mx, plotBottom, top))}
	c.Canvas, c.Height = p.draw()
	for _, b := range t.searches {
		style := t.styles[b.Label()]
		front := tunereport.Front(b.Explored, mx, my)
		c.Canvas.Begin(seriesstyle.Colour(style), "")
		for _, e := range b.Explored {
			if e.Means == nil {
				continue
			}
			x, y := e.Means[mx.Name], e.Means[my.Name]
			onFront := slices.ContainsFunc(front, func(f tunereport.Point) bool { return f.Settings == e.Settings })
			c.Data.Rows = append(c.Data.Rows, plainRow(b.Label(), "search", e.Settings, strconv.FormatBool(onFront), itoa(e.Runs), ftoa(x), ftoa(y)))
			if !covers(p.x, x) || !covers(p.y, y) {
				continue
			}
			c.Canvas.Begin("", b.Label()+" "+cmp.Or(e.Settings, "default")+": "+mx.Format(x)+", "+my.Format(y))
			c.Canvas.Path("fill pale", seriesstyle.ScaledMarker(style, p.x.At(x), p.y.At(y), markerScale))
			c.Canvas.End()
		}
		var line draw.Path
		for i, e := range front {
			if x, y := p.x.At(e.Means[mx.Name]), p.y.At(e.Means[my.Name]); i == 0 {
				line.Move(x, y)
			} else {
				line.Line(x, y)
			}
		}
		if len(front) > 1 {
			c.Canvas.Path("spread "+seriesstyle.Line(style), line)
		}
		c.Canvas.End()
	}
	for _, b := range t.searches {
		t.markers(c, &p, b, mx, my)
	}
	c.addHeading("Pareto front")
	return c
}

// markers draws the default and the tuned configuration, with their confidence intervals and legend entries.
func (t *tuning) markers(c *Chart, p *linePlot, b *tunereport.Best, mx, my *tunereport.Metric) {
	style := t.styles[b.Label()]
	for i, config := range []*tunereport.Configuration{&b.Default, &b.Tuned} {
		if config.Metrics == nil {
			continue
		}
		kind, class, sample := "default", pointClass(false), markerSample
		if i == 1 { // the legend shows the line of the front with the tuned configuration
			kind, class, sample = tunedLabel(b), pointClass(true), lineSample
		}
		vx, vy := config.Metrics[mx.Name], config.Metrics[my.Name]
		x, y := p.x.At(vx.Mean), p.y.At(vy.Mean)
		c.Canvas.Begin(seriesstyle.Colour(style), b.Label()+" "+kind+": "+tunetext.Value(mx, config)+", "+tunetext.Value(my, config))
		c.drawCross(p, vx, vy)
		c.Canvas.Path(class, seriesstyle.Marker(style, x, y))
		c.Canvas.End()
		c.Data.Rows = append(c.Data.Rows, plainRow(b.Label(), kind, config.Settings, "", itoa(b.Seeds), ftoa(vx.Mean), ftoa(vy.Mean)))
		c.Legend = append(c.Legend, sample(t.name(b, kind, i == 0), style, class))
	}
}

// scale returns a scale for the metric m that covers the Pareto fronts and the default and tuned configurations.
// Dominated outliers may fall outside it. Times that span a wide range get a log scale.
func (t *tuning) scale(m, other *tunereport.Metric, start, end float64) *draw.Scale {
	least, most := math.Inf(1), 0.0
	for _, b := range t.searches {
		for _, e := range tunereport.Front(b.Explored, m, other) {
			least, most = min(least, e.Means[m.Name]), max(most, e.Means[m.Name])
		}
		for _, config := range []*tunereport.Configuration{&b.Default, &b.Tuned} {
			if v, ok := config.Metrics[m.Name]; ok {
				ends := plot.Symmetric(result.Interval(v))
				least, most = min(least, ends.Floor()), max(most, ends.High)
			}
		}
	}
	if m.Unit == tunereport.Time && least > 0 && most > 10*least {
		return draw.ByFactors(least, most, start, end)
	}
	return draw.UpTo(most, 7, start, end)
}

func covers(a axis, v float64) bool { return a.From <= v && v <= a.To }
