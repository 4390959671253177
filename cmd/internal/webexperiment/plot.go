package webexperiment

import (
	"slices"
	"strings"

	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
	"interleave/reports/render/plot"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// plotter turns the panels of a sweep into pages.
type plotter struct {
	series    seriesSet
	main      []measure
	extents   map[measure]plot.Extent // see cover
	timelines *timelineLinks
	// incomplete has the first finished run of each variant that waits for others.
	incomplete map[*reports.Result]bool
	optima     map[*reports.Result]bool // see plot.Rings
}

func newPlotter(names []seriesName, main []measure, timelines *timelineLinks) plotter {
	return plotter{series: newSeriesSet(names), main: main, extents: map[measure]plot.Extent{}, timelines: timelines}
}

func (p *plotter) isComplete(runs []*reports.Result) bool {
	return len(runs) > 0 && !p.incomplete[runs[0]]
}

// mean has no confidence interval until all runs of the variant have finished.
func (p *plotter) mean(m measure, runs []*reports.Result) (plot.Estimate, bool) {
	mean, ok := m.of(runs)
	if !p.isComplete(runs) {
		return plot.Symmetric(result.Interval{Mean: mean.Mean, Half: stats.NoInterval}), ok
	}
	return m.Ends(mean, runs), ok
}

// cover extends the axes to the values of the panels.
func (p *plotter) cover(panels []panel, measures []measure) {
	for _, m := range measures {
		e := p.extents[m]
		for _, panel := range panels {
			for _, c := range panel.configurations {
				for _, v := range c.Variants {
					if mean, ok := p.mean(m, v.Runs); ok {
						e.Cover(mean)
					}
				}
			}
			for _, first := range panel.configurations[0].Variants {
				if last, ok := runsIn(panel.configurations[len(panel.configurations)-1], first.ID); ok && panel.xs != nil {
					from, _ := m.Of(first.Runs)
					to, _ := m.Of(last)
					e.AddGrowth(panel.xs, from.Mean, to.Mean)
				}
			}
		}
		p.extents[m] = e
	}
}

// page returns the charts of the main measures.
func (p *plotter) page(panel *panel) page {
	out := page{Title: panel.title}
	if panel.xs != nil {
		out.Sweep = panel.sweepAxis()
		for _, id := range p.series.in(panel.configurations...) {
			out.Sweep.Series = append(out.Sweep.Series, p.series.byID[id])
		}
		for i, c := range panel.configurations {
			out.Sweep.Points[i].Timelines = p.timelines.ofConfiguration(c)
		}
	}
	for _, m := range p.main {
		out.Charts = append(out.Charts, p.chart(panel, m))
	}
	return out
}

func (p *plotter) scale(panel *panel, m measure) valueScale {
	return newValueScale(p.extents[m], m.By.Metric().Unit, m.By.Metric().FormatCell, panel.xs != nil)
}

func (p *plotter) chart(panel *panel, m measure) chart {
	scale := p.scale(panel, m)
	c := chart{Title: m.title, Unit: m.unitOver(panel.runs()), Ticks: scale.ticks(), Footnotes: p.footnotes(panel)}
	if scale.Logarithmic {
		c.Unit += ", log scale"
	}
	if panel.xs != nil {
		for _, id := range p.series.in(panel.configurations...) {
			var line []value
			for _, conf := range panel.configurations {
				line = append(line, p.value(conf, id, m, scale))
			}
			c.Lines = append(c.Lines, line)
		}
		return c
	}
	for _, conf := range panel.configurations {
		group := barGroup{Label: title(conf.Values), Timelines: p.timelines.ofConfiguration(conf)}
		for _, id := range p.series.in(conf) {
			s := p.series.byID[id]
			group.Bars = append(group.Bars, bar{Series: s, Value: p.value(conf, id, m, scale), Pale: s.Weak})
		}
		c.Groups = append(c.Groups, group)
	}
	return c
}

func (p *plotter) value(c *rank.Configuration, id string, m measure, scale valueScale) value {
	runs, planned := runsIn(c, id)
	switch {
	case !planned:
		return value{Text: "–"}
	case len(runs) == 0:
		return value{Text: "…"}
	}
	out := value{Text: "–"}
	if mean, ok := p.mean(m, runs); ok {
		out = scale.estimate(mean)
		if mean.Half > 0 {
			out.Interval = ranktext.IntervalText(rank.NewVariant(id, m.By.For(runs), runs))
		}
		out.Optimum = p.isRinged(*c.WithID(id))
		if m.Kind == plot.Starvation.Kind && p.isComplete(runs) {
			label := strings.TrimSuffix(p.series.byID[id].Title+" · "+title(c.Values), " · ")
			out.Worst = victimOf(runs, m.By.Metric().Class, label)
		}
		if out.Unsteady = p.isUnsteady(runs); out.Unsteady {
			out.Text = prose.UnsteadyMark + out.Text
		}
	}
	if out.Failed = hasFailed(runs); out.Failed {
		out.Interval = finding.Mark(finding.Failed)
	}
	if p.timelines.bySeries(c) {
		out.Timelines = p.timelines.ofOne(runs)
	}
	return out
}

// isRinged is false on a page that has only the best values.
func (p *plotter) isRinged(v rank.Variant) bool {
	return len(v.Runs) > 0 && p.optima[v.Runs[0]] && !isAtBestValue(v)
}

func (p *plotter) isUnsteady(runs []*reports.Result) bool {
	return p.isComplete(runs) && steady.Of(runs...).NotSteady()
}

func hasFailed(runs []*reports.Result) bool {
	return slices.ContainsFunc(runs, func(r *reports.Result) bool { return r.Verdict.Failed() })
}

// footnotes explains the symbols of a panel's charts.
func (p *plotter) footnotes(panel *panel) (notes []string) {
	note := func(text string, applies func(rank.Variant) bool) {
		if panel.has(applies) {
			notes = append(notes, text)
		}
	}
	note(ranktext.RingsNote(p.main[0].By), p.isRinged)
	note("* "+ranktext.WeakerHeading, func(v rank.Variant) bool { return p.series.byID[v.ID].Weak })
	note(prose.UnsteadyMark+" "+finding.Mark(finding.Unsteady), func(v rank.Variant) bool { return p.isUnsteady(v.Runs) })
	note("× a run failed", func(v rank.Variant) bool { return panel.xs != nil && hasFailed(v.Runs) })
	note("Each value is at its own peak load", isAtPeak)
	if slices.ContainsFunc(panel.configurations, p.timelines.bySeries) {
		notes = append(notes, "A name links to its timelines")
	}
	return notes
}

func isAtPeak(v rank.Variant) bool { return len(v.Runs) > 0 && v.Runs[0].Peak != nil }
