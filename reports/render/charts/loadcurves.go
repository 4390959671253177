package charts

import (
	"cmp"
	"slices"

	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/peakload"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/reports/render/label"
	"interleave/reports/render/overview"
	"interleave/reports/render/plot"
	"interleave/reports/result"
)

// loadPanel holds the data of a chart of latency against throughput. Its points come either from a sweep of the
// load, or from the searches for peak load in one configuration.
type loadPanel struct {
	panel
	curves    []loadCurve
	searched  bool               // the points come from searches
	condition string             // what a load had to meet to be a peak, or ""
	bounds    metric.Conjunction // the comparisons of condition
}

// loadCurve is the series of one protocol.
type loadCurve struct {
	variant *overview.Entry
	points  []loadPoint // in ascending order of load
	// peak is the point that is labelled, or nil if no load qualifies. In a sweep, it is one of points. After a search,
	// it has the means of the reported runs, which took no part in the search.
	peak   *loadPoint
	rising bool // no higher load was measured, so the true peak may be higher
}

// loadPoint has the measurements at one load.
type loadPoint struct {
	state      steady.State // that of the variant, if there is one
	load       float64
	throughput result.Interval
	latency    [len(curveLatencies)]plot.Estimate
	excluded   result.LoadExclusion
	conf       *configuration
	variant    *overview.Entry // nil for a point of a search, whose runs are not stored
}

// curveLatencies are the latencies that are plotted against throughput, each in its own chart.
var curveLatencies = [...]struct {
	*result.Definition
	file     string
	ofSearch func(*result.LoadPoint) int64
}{
	{&result.P99Metric, "p99", func(p *result.LoadPoint) int64 { return p.P99NS }},
	{&result.MeanLatencyMetric, "mean", func(p *result.LoadPoint) int64 { return p.MeanNS }},
}

// loadPanelsOf returns a panel for each sweep of the load, and for each configuration that runs at peak load.
func (s *Set) loadPanelsOf() (all []loadPanel) {
	for _, p := range s.panelsAlong(loadAxis(s.Overview)) {
		lp := loadPanel{panel: p, searched: p.xs == nil}
		for _, protocol := range s.Protocols {
			var c loadCurve
			if lp.searched {
				c = searchedCurve(p.confs[0], protocol.Name)
			} else {
				c = sweptCurve(&p, protocol.Name)
			}
			if c.variant != nil {
				lp.curves = append(lp.curves, c)
			}
		}
		if !slices.ContainsFunc(lp.curves, func(c loadCurve) bool { return slices.ContainsFunc(c.points, loadPoint.plottable) }) {
			continue
		}
		slices.SortFunc(lp.curves, func(a, b loadCurve) int { return tableOrder(a.variant, b.variant) })
		if lp.searched {
			runs := lp.curves[0].variant.Runs
			lp.axis.Setting, lp.condition = "clients", runs[0].Peak.SubjectTo
			// An empty condition, or one on a counter that this build lacks, has no bound to draw.
			lp.bounds, _ = metric.Goal.Parse(result.KnownMetrics(runs...), lp.condition)
		}
		all = append(all, lp)
	}
	return all
}

// loadAxis returns the swept setting that raises the load, if any. If both are swept, the arrival rate is the
// load, and the number of clients only limits the requests in service.
func loadAxis(o *overview.Overview) (a dimension.Axis) {
	for _, name := range []string{"rate", "clients"} {
		if slices.Contains(o.Heads, name) {
			a.Setting = name
			break
		}
	}
	return a
}

// searchedCurve returns the curve that the search for a protocol's peak measured. It is empty if there was no search.
func searchedCurve(conf *configuration, protocol string) loadCurve {
	v := conf.named(protocol)
	if v == nil || v.Runs[0].Peak == nil {
		return loadCurve{}
	}
	peak := v.Runs[0].Peak
	c := loadCurve{variant: v, rising: peak.Shape == result.PeakRising}
	for _, at := range peak.Curve {
		p := loadPoint{load: float64(at.Clients), throughput: result.Interval{Mean: at.Throughput, Half: stats.NoInterval}, excluded: at.Excluded, conf: conf}
		for i, l := range curveLatencies {
			p.latency[i] = plot.Symmetric(result.Interval{Mean: float64(l.ofSearch(&at)), Half: stats.NoInterval})
		}
		c.points = append(c.points, p)
	}
	if p := measuredPoint(float64(peak.Clients), conf, v); peak.Shape != result.PeakNone && p.plottable() {
		c.peak = &p
	}
	return c
}

// sweptCurve returns a protocol's curve over the loads of a panel. Its peak is the load with the highest
// throughput among those that are sustained in a steady state.
func sweptCurve(p *panel, protocol string) (c loadCurve) {
	for i, conf := range p.confs {
		if v := conf.named(protocol); v != nil && !p.xs[i].ClosedLoop() {
			c.variant, c.points = v, append(c.points, measuredPoint(p.xs[i].Position().Magnitude, conf, v))
		}
	}
	for i := range c.points {
		if at := &c.points[i]; at.excluded == "" && !at.state.NotSteady() && at.plottable() && (c.peak == nil || at.throughput.Mean > c.peak.throughput.Mean) {
			c.peak, c.rising = at, i == len(c.points)-1
		}
	}
	return c
}

// measuredPoint returns the means of a variant's runs.
func measuredPoint(load float64, conf *configuration, v *overview.Entry) loadPoint {
	p := loadPoint{load: load, throughput: v.Throughput, conf: conf, variant: v}
	if result.HasDeadlines(v.Runs...) {
		p.throughput, _ = plot.Goodput.Of(v.Runs)
	}
	seeds := rank.Variant{Runs: v.Runs}
	for i, l := range curveLatencies {
		p.latency[i] = plot.Measure{By: rank.ByMetric(l.Metric)}.Ends(seeds.OverSeeds(l.Definition, metric.All), v.Runs)
	}
	condition, _ := peakload.ParseCondition(v.Runs[0].Settings().SubjectTo) // nil if it names a metric that this build lacks
	switch p.state = steady.Under(condition, v.Runs...); {
	case p.state.Failure != nil:
		p.excluded = result.LoadFailed
	case !p.state.Sustained():
		p.excluded = result.LoadUnstable
	}
	return p
}

// plottable reports whether the point has values that can be trusted and drawn. Latency is undefined without commits.
func (p loadPoint) plottable() bool {
	return p.excluded != result.LoadFailed && p.throughput.Mean > 0 && p.latency[0].Mean > 0 && p.latency[1].Mean > 0
}

// unsteady reports whether the point is drawn with a mark for runs that are not in steady state. A cross implies it.
func (p *loadPoint) unsteady() bool {
	return p.variant != nil && p.variant.Unsteady && p.excluded == ""
}

func (c *loadCurve) isPeak(at *loadPoint) bool {
	return c.peak != nil && at.variant == c.peak.variant && at.load == c.peak.load
}

// peaks returns the variant of each peak.
func (p *loadPanel) peaks() (all []*overview.Entry) {
	for _, c := range p.curves {
		if c.peak != nil {
			all = append(all, c.peak.variant)
		}
	}
	return all
}

// measurements returns the points of the curve and, after a search, its peak.
func (p *loadPanel) measurements(c *loadCurve) []loadPoint {
	if p.searched && c.peak != nil {
		return append(slices.Clone(c.points), *c.peak)
	}
	return c.points
}

// boundsOn returns the bounds that the condition puts on a latency of all requests.
func (p *loadPanel) boundsOn(latency int) metric.Conjunction {
	return slices.DeleteFunc(slices.Clone(p.bounds), func(c metric.Comparison) bool {
		return c.Metric.Name != curveLatencies[latency].Name || c.Metric.Class != metric.All || c.Bound <= 0
	})
}

// LoadCurves plots latency against throughput as the load rises. It has a group for each sweep of the load, and for each
// configuration that runs at peak load. It is empty for other comparisons.
func (s *Set) LoadCurves() []Group { return s.loadCurves(sampleCharts(s, s.loadPanels)) }

func (s *Set) loadCurves(panels []loadPanel) (groups []Group) {
	for i := range panels {
		groups = append(groups, s.loadGroup(&panels[i]))
	}
	return groups
}

// loadGroup returns a chart for each latency. p99 is first, unless the condition bounds only the mean.
func (s *Set) loadGroup(p *loadPanel) Group {
	g := Group{Title: p.title, Legend: s.legend(p.confs), Data: s.loadTable(p)}
	notes, drawn := p.footnotes()
	for i, l := range curveLatencies {
		c := s.showing(Chart{
			Kind: "load-curve", Of: l.file, Under: p.title, Title: l.Heading() + " against " + s.rate().By.Metric().Title(),
			Legend: g.Legend, Data: g.Data, notes: notes,
		}, rank.ByMetric(l.Metric), p.confs...)
		c.subject.metrics = append(c.subject.metrics, s.rate().By)
		c.subject.drawn = append(c.subject.drawn, drawn...)
		c.Note = s.rate().intervals(p.peaks())
		curves := newCurvePlot(s, p, i)
		c.Canvas, c.Height = curves.draw()
		if curves.hasArrows {
			c.notes = append(slices.Clone(c.notes), arrowNote)
		}
		c.addHeading(c.Title)
		g.Charts = append(g.Charts, c)
	}
	if len(p.boundsOn(0)) == 0 && len(p.boundsOn(1)) > 0 {
		slices.Reverse(g.Charts)
	}
	return g
}

// PeakCurve returns the chart of latency against throughput for the configuration scene, or for the first configuration
// at peak load if scene is nil. It returns nil if the configuration does not run at peak load.
func (s *Set) PeakCurve(scene *overview.Scene) *Chart {
	for i := range s.loadPanels {
		if p := &s.loadPanels[i]; p.searched && (scene == nil || p.confs[0] == s.converted(scene)) {
			return &s.loadGroup(p).Charts[0]
		}
	}
	return nil
}

// Peaks returns a table of each peak's load, limit, throughput and latency. It has no rows unless a search chose a load.
func (s *Set) Peaks() Table {
	confs := slices.DeleteFunc(slices.Clone(s.confs), func(conf *configuration) bool { return !isAtPeak(&conf.Variants[0]) })
	limit := column{plain("limit"), func(v *overview.Entry) Cell {
		if !isAtPeak(v) {
			return Cell{"–", ""}
		}
		return plain(cmp.Or(label.PeakLimit(v.Runs[0].Peak), "no load qualifies"))
	}}
	t := s.table(confs, slices.Concat([]column{limit}, peakColumn(confs), s.rate().columns(), measures[len(measures)-1].columns()))
	t.Left++
	return t
}

// loadTable has a row for each point, including those that are not drawn.
func (s *Set) loadTable(p *loadPanel) Table {
	t := s.table(nil, []column{{head: plain("source")}, {head: plain("peak")}, {head: plain("excluded")}, {head: plain("load")}})
	t.Left += 3
	t.Heads = append(t.Heads, s.rate().heads()...)
	var latencies [len(curveLatencies)]measure
	for i, l := range curveLatencies {
		latencies[i] = measureOf(plot.Measure{By: rank.ByMetric(l.Metric)})
		t.Heads = append(t.Heads, latencies[i].heads()...)
	}
	for i := range p.curves {
		c := &p.curves[i]
		for _, at := range p.measurements(c) {
			row, source, peak := s.row(at.conf, c.variant), "search", ""
			if row.Runs = []*reports.Result{}; at.variant != nil {
				row.Runs, source = at.variant.Runs, "runs"
			}
			if c.isPeak(&at) {
				peak = map[bool]string{false: "peak", true: "rising"}[c.rising]
			}
			row.Cells = append(row.Cells, plain(source), plain(peak), plain(string(at.excluded)), plain(ftoa(at.load)))
			row.Cells = append(row.Cells, s.rate().cells(at.throughput, true)...)
			for j := range latencies {
				row.Cells = append(row.Cells, latencies[j].cells(at.latency[j].Interval, at.throughput.Mean > 0)...)
			}
			t.Rows = append(t.Rows, row)
		}
	}
	return t
}
