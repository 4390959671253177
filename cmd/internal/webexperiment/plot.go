package webexperiment

import (
	"slices"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/steady"
	"interleave/internal/render/caveattext"
	"interleave/internal/render/plot"
	"interleave/internal/render/ranktext"
	"interleave/reports"
	"interleave/reports/result"
)

// plotter turns the panels of a sweep into pages.
type plotter struct {
	series    seriesSet
	main      []measure
	extents   map[measure]plot.Extent // shared by all panels, so that they can be compared
	timelines *timelineLinks
}

func newPlotter(names []seriesName, main []measure, timelines *timelineLinks) plotter {
	return plotter{newSeriesSet(names), main, map[measure]plot.Extent{}, timelines}
}

// cover extends the axes to the values of the panels.
func (p *plotter) cover(panels []panel, measures []measure) {
	for _, m := range measures {
		e := p.extents[m]
		for _, panel := range panels {
			for _, c := range panel.configurations {
				for i := range c.variants {
					if v, ok := m.of(&c.variants[i]); ok {
						e.Cover(m.Ends(result.Interval(v), c.variants[i].runs))
					}
				}
			}
			for _, first := range panel.configurations[0].variants {
				if last := panel.configurations[len(panel.configurations)-1].variant(first.id); last != nil && panel.xs != nil {
					from, _ := m.Of(first.runs)
					to, _ := m.Of(last.runs)
					e.AddGrowth(panel.xs, from.Mean, to.Mean)
				}
			}
		}
		p.extents[m] = e
	}
}

// page returns the charts of the main measures, without any conclusion.
func (p *plotter) page(panel *panel) page {
	out := page{Title: panel.title}
	if panel.xs != nil {
		out.Sweep = panel.sweepAxis()
		for _, id := range p.series.in(panel) {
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
		for _, id := range p.series.in(panel) {
			var line []value
			for _, conf := range panel.configurations {
				line = append(line, p.value(conf, id, m, scale))
			}
			c.Lines = append(c.Lines, line)
		}
		return c
	}
	for _, conf := range panel.configurations {
		group := barGroup{Label: title(conf.values), Timelines: p.timelines.ofConfiguration(conf)}
		for _, v := range conf.variants {
			s := p.series.byID[v.id]
			group.Bars = append(group.Bars, bar{Series: s, Value: p.value(conf, v.id, m, scale), Pale: s.Weak})
		}
		c.Groups = append(c.Groups, group)
	}
	return c
}

func (p *plotter) value(c *configuration, id string, m measure, scale valueScale) value {
	v := c.variant(id)
	switch {
	case v == nil:
		return value{Text: "–"}
	case len(v.runs) == 0:
		return value{Text: "…"}
	}
	out := value{Text: "–"}
	if mean, ok := m.of(v); ok {
		out = scale.estimate(m.Ends(result.Interval(mean), v.runs))
		if m.Kind == starvation.Kind && !v.missing {
			label := strings.TrimSuffix(p.series.byID[id].Title+" · "+title(c.values), " · ")
			out.Worst = victimOf(v.runs, m.By.Metric().Class, label)
		}
		if out.Unsteady = isUnsteady(*v); out.Unsteady {
			out.Text = reports.Doubt + out.Text
		}
	}
	if out.Failed = hasFailed(*v); out.Failed {
		out.Half = caveattext.Mark(caveat.Failed)
	}
	if p.timelines.bySeries(c) {
		out.Timelines = p.timelines.ofRun(v.runs[0])
	}
	return out
}

func isUnsteady(v variant) bool { return !v.missing && steady.Of(v.runs...).NotSteady() }

func hasFailed(v variant) bool {
	return slices.ContainsFunc(v.runs, func(r *reports.Result) bool { return r.Verdict.Failed() })
}

// drawn lists the kinds of caveat for which the charts have symbols. They appear while the sweep is still in progress.
var drawn = []caveat.Kind{caveat.Weaker, caveat.Unsteady, caveat.Failed}

// footnotes explains the symbols of a panel's charts.
func (p *plotter) footnotes(panel *panel) (notes []string) {
	note := func(text string, applies func(variant) bool) {
		if slices.ContainsFunc(panel.configurations, func(c *configuration) bool { return slices.ContainsFunc(c.variants, applies) }) {
			notes = append(notes, text)
		}
	}
	note("* "+ranktext.WeakerHeading, func(v variant) bool { return p.series.byID[v.id].Weak })
	note(reports.Doubt+" "+caveattext.Mark(caveat.Unsteady), isUnsteady)
	note("× a run failed", func(v variant) bool { return panel.xs != nil && hasFailed(v) })
	note("Each value is at its own peak load", func(v variant) bool { return len(v.runs) > 0 && v.runs[0].Peak != nil })
	if slices.ContainsFunc(panel.configurations, p.timelines.bySeries) {
		notes = append(notes, "A name links to its timelines")
	}
	return notes
}

// cell returns a value with its interval as text.
func (p *plotter) cell(panel *panel, c *configuration, id string, m measure) string {
	v := p.value(c, id, m, p.scale(panel, m))
	return strings.TrimSpace(v.Text + " " + v.Half)
}
