package webexperiment

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/cmd/internal/webtext"
	"interleave/internal/analysis/dimension"
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/runtext"
	"interleave/internal/render/summary"
	"interleave/reports"
	"interleave/reports/charts"
	"interleave/reports/result"
)

// comparison makes the pages of a finished sweep.
type comparison struct {
	plotter
	classes  []measure
	exported []charts.Chart
}

// comparisonView shows the results of a sweep. exported has the figures that the command line writes for them.
func comparisonView(results []*reports.Result, exported []charts.Chart, timelines *timelineLinks) *view {
	ranked := rank.Compare(rank.By{}, results)
	arranged := arrange(results)
	configurations, names := configurationsOf(arranged)
	panels := panelsOf(arranged, configurations)
	c := comparison{newPlotter(names, mainMeasures, timelines), classMeasures(results), exported}
	c.cover(panels, slices.Concat(mainMeasures, []measure{goodput, missed}, c.classes))

	text := summary.Narrate(ranked, results, webtext.Browser)
	details := section{Title: "Details", Blocks: slices.Concat(
		titled("Settings", slices.Concat([]string{text.Settings}, text.OwnSettings, text.Placements)),
		titled("Summary", text.Headline),
		titled("Starvation", text.Starved[:min(1, len(text.Starved))]), // The charts lead to the single runs.
	)}
	v := &view{Method: method(configurations), Checks: checks(ranked), Failures: blocks("failure", text.Failures)}
	// The view opens its first page, which must not hide a collapse on another.
	if at := slices.IndexFunc(panels, func(p panel) bool { return runset.Unrecovered(p.runs()) != nil }); at > 0 {
		panels = slices.Concat(panels[at:at+1], panels[:at], panels[at+1:])
	}
	for _, panel := range panels {
		c.main = measuresFor(result.HasDeadlines(panel.runs()...))
		p := c.page(&panel)
		p.Sections = append(p.Sections, details)
		v.Pages = append(v.Pages, p)
	}
	v.AddResults(results)
	for _, text := range ranktext.WithoutDeadline(ranked) {
		v.AddText(text)
	}
	for _, reason := range runtext.UndefinedStarvation(metric.All, ranked.Results) {
		v.Add(message.Text(reason + "."))
	}
	for _, text := range []string{ranktext.Overloaded(ranked), ranktext.LatencyBound(ranked, webtext.Browser)} {
		if text != "" {
			v.AddText(text + ".")
		}
	}
	return v
}

// arrange arranges results in the default layout, in which nothing can be wrong.
func arrange(results []*reports.Result) *rank.View {
	v, _ := rank.NewView(rank.By{}, results, dimension.Layout{})
	return v
}

func configurationsOf(ranked *rank.View) (all []*configuration, names []seriesName) {
	protocols := runset.Protocols(ranked.Results)
	asGiven := func(a, b rank.Variant) int {
		x, y := a.Runs[0], b.Runs[0]
		return cmp.Or(cmp.Compare(runset.RowPosition(x), runset.RowPosition(y)), slices.Index(protocols, x.Protocol())-slices.Index(protocols, y.Protocol()))
	}
	for _, conf := range ranked.Configurations {
		c := &configuration{values: conf.Values}
		for _, v := range slices.SortedStableFunc(slices.Values(conf.Variants), asGiven) {
			c.variants = append(c.variants, variant{id: v.ID, runs: v.Runs})
			name := seriesName{id: v.ID, protocol: v.Runs[0].Protocol(), details: v.Details, weak: !v.Serializable()}
			if v.Runs[0].Row != nil {
				name.row = v.Name
			}
			names = append(names, name)
		}
		all = append(all, c)
	}
	return all, names
}

// page concludes from the runs of the panel alone, so that each sentence is about the chart beside it.
func (c *comparison) page(panel *panel) page {
	p, runs := c.plotter.page(panel), panel.runs()
	var conclusions []*rank.Conclusion
	for i, m := range c.main {
		conclusion := rank.Conclude(m.By, runs)
		conclusions = append(conclusions, conclusion)
		sentences := ranktext.Headline(conclusion)
		if m == starvation {
			sentences = append(sentences, ranktext.WhoStarves(conclusion.Comparison)...)
		}
		p.Charts[i].Conclusion = strings.Join(sentences, " ")
		p.Charts[i].Files = c.files(runs, m)
	}
	p.Heading = asHeading(strings.ReplaceAll(p.Charts[0].Conclusion, "`", ""))
	// As in the HTML report, runs with faults are judged by their availability, because they have no steady state.
	if texts := append(ranktext.Recoveries(conclusions[0].OnlyFaulted()), ranktext.Unavailability(conclusions[0].Comparison)...); texts != nil {
		p.Heading, p.Blocks = asHeading(strings.ReplaceAll(texts[0], "`", "")), table(c.availabilityTable(panel))
	}
	p.Caveats = blocks("text", slices.Concat(ranktext.CaveatSentences(conclusions, webtext.Browser, drawn...))...)
	if p.Sweep != nil {
		p.Sweep.Cursor = widestSpread(panel.configurations)
	}
	p.Sections = []section{{Title: "Values", Blocks: table(c.valueTable(panel, conclusions))}}
	if c.classes != nil {
		byClass := section{Title: "By class of transaction"}
		for _, m := range c.classes {
			chart := c.chart(panel, m)
			chart.Files = c.files(runs, m)
			byClass.Charts = append(byClass.Charts, chart)
		}
		p.Sections = append(p.Sections, byClass)
	}
	distributions := section{Title: "Latency distribution"}
	for _, e := range c.figuresOf(runs, "latency-cdf") {
		distributions.Charts = append(distributions.Charts, figure(e, "Percentiles"))
	}
	if distributions.Charts != nil {
		p.Sections = append(p.Sections, distributions)
	}
	c.addLoadCurves(&p, panel)
	p.Charts = append(c.recoveryCharts(runs), p.Charts...)
	return p
}

// recoveryCharts returns the arrivals, the commits and the backlog over time, if the runs are open loops with faults.
func (c *comparison) recoveryCharts(runs []*reports.Result) (all []chart) {
	series := c.figuresOf(runs, "over-time")
	if !slices.ContainsFunc(series, func(e *charts.Chart) bool { return e.Of == "backlog" }) {
		return nil
	}
	for _, e := range series {
		if e.Of != "aborts" {
			all = append(all, figure(e, sentenceCase(e.Of)+" over time"))
		}
	}
	return all
}

// widestSpread returns the index of the configuration in which the throughputs differ most.
func widestSpread(configurations []*configuration) (index int) {
	widest := 0.0
	for i, c := range configurations {
		least, most := math.Inf(1), 0.0
		for j := range c.variants {
			if v, ok := throughput.of(&c.variants[j]); ok {
				least, most = min(least, v.Mean), max(most, v.Mean)
			}
		}
		if most-least > widest {
			index, widest = i, most-least
		}
	}
	return index
}

// valueTable has a row for each variant of each configuration, and a column for each main measure.
func (c *comparison) valueTable(panel *panel, conclusions []*rank.Conclusion) *layout.Table {
	t := &layout.Table{Heads: []string{"Protocol", c.main[0].title + " (txn/s)"}, Names: 1}
	for _, m := range c.main[1:] {
		t.Heads = append(t.Heads, m.title)
	}
	if conclusions[len(conclusions)-1].By == rank.ByWorstClass {
		t.Heads[len(t.Heads)-1] += ", worst class"
	}
	for _, conf := range panel.configurations {
		if text := title(conf.values); text != "" {
			t.Add(text)
		}
		for _, v := range conf.variants {
			row := []string{c.series.byID[v.id].Title}
			for i, m := range c.main {
				cell := c.cell(panel, conf, v.id, m)
				if isBest(conclusions[i], conf, v) {
					cell = "best " + cell
				}
				row = append(row, cell)
			}
			t.Add(row...)
		}
	}
	return t
}

// availabilityTable has a row for each variant of each configuration with faults.
func (c *comparison) availabilityTable(panel *panel) *layout.Table {
	metrics := []runtext.AvailabilityMetric{runtext.UnavailableTime, runtext.DegradedTime, runtext.LongestFailover, runtext.TimeToRecover}
	if !slices.ContainsFunc(panel.runs(), (*result.Result).HadFailures) {
		metrics = []runtext.AvailabilityMetric{runtext.TimeToRecover}
	}
	t := &layout.Table{Heads: append([]string{"Protocol"}, runtext.AvailabilityHeads(metrics)...), Names: 1}
	for _, conf := range panel.configurations {
		if !slices.ContainsFunc(conf.variants, func(v variant) bool { return slices.ContainsFunc(v.runs, (*result.Result).Faulted) }) {
			continue
		}
		if text := title(conf.values); text != "" {
			t.Add(text)
		}
		for _, v := range conf.variants {
			t.Add(append([]string{c.series.byID[v.id].Title}, runtext.AvailabilityIntervals(v.runs, metrics...)...)...)
		}
	}
	return t
}

// isBest reports whether v beats all others in its configuration. A conclusion on one panel has its own configurations,
// so they are matched by their runs.
func isBest(conclusion *rank.Conclusion, conf *configuration, v variant) bool {
	same := func(a variant, b rank.Variant) bool {
		return runset.RequestedCommand(a.runs[0]) == runset.RequestedCommand(b.Runs[0])
	}
	foreign := func(b rank.Variant) bool {
		return !slices.ContainsFunc(conf.variants, func(a variant) bool { return same(a, b) })
	}
	return slices.ContainsFunc(conclusion.Standings, func(s rank.Standing) bool {
		return s.Best() != "" && same(v, s.Leaders[0]) && !slices.ContainsFunc(s.Variants, foreign)
	})
}

// files returns the exported figures of a measure over the runs.
func (c *comparison) files(runs []*reports.Result, m measure) (files []chartFile) {
	for _, e := range c.figuresOf(runs, m.Kind) {
		if cmp.Or(e.Of, metric.All) == m.By.Metric().Class {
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
