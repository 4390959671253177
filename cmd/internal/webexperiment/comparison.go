package webexperiment

import (
	"cmp"
	"slices"

	"interleave/cmd/internal/webtext"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/charts"
	"interleave/reports/render/label"
	"interleave/reports/render/plot"
	"interleave/reports/render/summary"
	"interleave/reports/result"
)

// comparison makes the pages of a finished sweep.
type comparison struct {
	plotter
	focus    *rank.Configuration // its charts come first
	classes  []measure
	exported []charts.Chart
}

// comparisonView shows the results of a sweep. exported has the figures that the command line writes for them.
func comparisonView(results []*reports.Result, exported []charts.Chart, timelines *timelineLinks, maps ...charts.Map) *view {
	arranged := arrange(results)
	panels := panelsOf(arranged, arranged.Configurations)
	c := comparison{newPlotter(namesIn(arranged), measuresFor(false), timelines), &arranged.Configurations[arranged.Focus()], classMeasures(results), exported}
	if best := arranged.AtBestValues(); best != nil { // The first charts have the values of the table.
		panels, c.focus = append(bestPanels(best), panels...), &best.Configurations[best.Focus()]
	}
	measures := slices.Concat(measuresFor(false), []measure{worded(plot.Goodput), worded(plot.Missed)}, c.classes)
	c.optima = plot.Rings(arranged)

	document := summary.Build(arranged, summary.Page(webtext.Browser))
	text := document.Details
	details := section{Title: "Details", Blocks: slices.Concat(
		titled("Settings", slices.Concat([]string{text.Settings}, text.OwnSettings, text.Placements)),
		titled("Starvation", text.Starved[:min(1, len(text.Starved))]), // The charts lead to the single runs.
	)}
	v := &view{Failures: blocks("failure", document.Failures)}
	v.HasLead = slices.ContainsFunc(arranged.Configurations, func(conf rank.Configuration) bool {
		leader, _ := conf.LeadingPair()
		return leader != nil
	})
	v.setAnswer(document.Answer, c.series.byID)
	for i, panel := range panels {
		if slices.Contains(panel.configurations, c.focus) {
			v.Focus = i
		}
		clear(c.extents) // On a common scale, one fast page would flatten the others.
		c.cover(panels[i:i+1], measures)
		c.main = measuresFor(result.HasDeadlines(panel.runs()...))
		p := c.page(&panel)
		p.Sections = append(p.Sections, section{Title: "Values", Blocks: tables(summary.Values(arranged, panel.runs())...)}, details)
		v.Pages = append(v.Pages, p)
	}
	for i := range maps {
		m := newMap(&maps[i], panels, timelines)
		if m.Tables = v.Answer.Tables; i > 0 { // The first map is that of the answer.
			m.Tables = summary.BesideMap(arranged, maps[i].Cells[0].Standing.Variants[0].By)
		}
		v.Maps = append(v.Maps, m)
	}
	v.AddResults(results)
	v.Notes, v.MoreNotes = label.CapitalsIn(results, v.Notes...), label.CapitalsIn(results, v.MoreNotes...)
	return v
}

// arrange arranges results in the default layout, in which nothing can be wrong.
func arrange(results []*reports.Result) *rank.View {
	v, _ := rank.NewView(rank.By{}, results, dimension.Layout{})
	return v
}

// page returns the charts of a panel.
func (c *comparison) page(whole *panel) page {
	p, runs := c.plotter.page(whole), whole.runs()
	for _, m := range c.classes {
		p.Charts = append(p.Charts, c.chart(whole, m))
	}
	for i, m := range slices.Concat(c.main, c.classes) {
		p.Charts[i].Files = c.files(whole, m)
	}
	at := slices.Index(whole.configurations, c.focus)
	if at < 0 {
		at = len(whole.configurations) - 1
	}
	if p.Sweep != nil {
		p.Sweep.Cursor = at
	}

	// Phases, recovery and peaks have figures for each configuration. The first screen has room for those of one.
	focused := panel{configurations: whole.configurations[at : at+1]}
	first := slices.Concat(c.phaseCharts(focused.runs()), c.recoveryCharts(focused.runs()))
	if focused.has(isAtPeak) {
		first = append(first, c.loadCurves(focused.runs())...)
	}
	p.Charts = slices.Concat(first, p.Charts)
	p.addFigures("Phases", c.phaseCharts(runs))
	p.addFigures("Recovery", c.recoveryCharts(runs))
	p.addFigures("Load curves", c.loadCurves(runs))
	p.addFigures("Latency distribution", c.distributions(runs))
	return p
}

// phaseCharts returns each time series of runs with phases.
func (c *comparison) phaseCharts(runs []*reports.Result) (all []chart) {
	if !slices.ContainsFunc(runs, (*result.Result).ChangesOverTime) {
		return nil
	}
	for _, e := range c.figuresOf(runs, "over-time") {
		if e.Of != charts.AllPhaseSeries {
			all = append(all, figure(e))
		}
	}
	return all
}

// recoveryCharts returns the commits over time if the runs have faults, and also the backlog if they are open loops.
func (c *comparison) recoveryCharts(runs []*reports.Result) (all []chart) {
	if !slices.ContainsFunc(runs, (*result.Result).Faulted) || slices.ContainsFunc(runs, (*result.Result).ChangesOverTime) {
		return nil
	}
	for _, e := range c.figuresOf(runs, "over-time") {
		if e.Of != "aborts" {
			all = append(all, figure(e))
		}
	}
	return all
}

func (c *comparison) loadCurves(runs []*reports.Result) (all []chart) {
	for _, e := range c.figuresOf(runs, "load-curve") {
		curve := figure(e)
		if runs[0].Peak != nil {
			curve.Footnotes = []string{"The peak is the fewest clients that come within 2% of the highest acceptable throughput, or within its noise"}
		}
		all = append(all, curve)
	}
	return all
}

func (c *comparison) distributions(runs []*reports.Result) (all []chart) {
	for _, e := range c.figuresOf(runs, "latency-cdf") {
		all = append(all, figure(e))
	}
	return all
}

// files returns the exported figures of a measure over a panel.
func (c *comparison) files(p *panel, m measure) (files []chartFile) {
	for _, e := range c.figuresOf(p.runs(), m.Kind) {
		if cmp.Or(e.Of, metric.All) == m.By.Metric().Class && e.AtBestValues() == p.has(isAtBestValue) {
			files = append(files, chartFile{e.FileName(), e.Caption()})
		}
	}
	return files
}

// figuresOf returns the exported figures of a kind that show any of the runs.
func (c *comparison) figuresOf(runs []*reports.Result, kind string) (all []*charts.Chart) {
	commands := map[string]bool{}
	for _, r := range runs {
		commands[runset.RequestedCommand(r)] = true
	}
	shown := func(row charts.Row) bool { return len(row.Runs) > 0 && commands[runset.RequestedCommand(row.Runs[0])] }
	for i := range c.exported {
		if e := &c.exported[i]; e.Kind == kind && slices.ContainsFunc(e.Data.Rows, shown) {
			all = append(all, e)
		}
	}
	return all
}
