package webexperiment

import (
	"interleave/experiments/search"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/plot"
	"interleave/reports/result"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// previewer draws the finished runs of an incomplete sweep, and concludes nothing from them. It takes its pages and
// their horizontal axes from the plan, so they stay as they are. The vertical axes only grow.
type previewer struct {
	plotter
	plan    *rank.View     // its runs have no measurements
	index   map[string]int // in the sweep, of each planned run, by its command
	heading string
	curves  growingCurves
	first   []*reports.Result // once automatic seeds are being added, the results of the planned runs
}

func newPreviewer(s *spec.Spec, runs []spec.Run, timelines *timelineLinks) (*previewer, error) {
	planned, err := store.Planned(s, runs)
	if err != nil {
		return nil, err
	}
	p := &previewer{plan: arrange(planned), index: map[string]int{}, curves: growingCurves{planned: planned, by: rankingOf(s)}}
	for i, r := range planned {
		p.index[r.Command] = i
	}
	names := namesIn(p.plan)
	for i := range names {
		names[i].weak = false // Only a result says what its protocol guarantees.
	}
	p.plotter = newPlotter(names, measuresFor(search.AnyDeadline(runs...)), timelines)
	if p.heading = "Comparing " + units.Plural(len(p.series.ids), "protocol"); len(p.series.ids) == 1 {
		p.heading = "Measuring " + names[0].inSentence()
	}
	var all plot.Extent
	all.Add(result.Interval{Mean: 1})
	p.extents[worded(plot.AbortRate)] = all // The runs with many aborts finish last.
	return p, nil
}

// view implements plan.preview.
func (p *previewer) view(now progress) *view {
	results := now.results
	if p.first != nil {
		results = p.first
	}
	p.incomplete = map[*reports.Result]bool{}
	var configurations []rank.Configuration
	for _, c := range p.plan.Configurations {
		configurations = append(configurations, p.soFar(c, results))
	}
	panels := panelsOf(p.plan, configurations)
	p.timelines.record(results)
	p.cover(panels, p.main)
	v, curves := &view{}, p.curves.draw(now.searches)
	v.Answer.Sentence = p.heading
	planned := panelsOf(p.plan, p.plan.Configurations)
	for i, panel := range panels {
		page := p.page(&panel)
		if own := curvesOf(&planned[i], curves); own != nil {
			if results == nil { // The other charts have nothing to show yet.
				page.Charts = nil
			}
			page.Charts = append(own, page.Charts...)
		}
		v.Pages = append(v.Pages, page)
	}
	return v
}

// soFar returns a planned configuration with the results that it has so far, and notes which variants lack some.
func (p *previewer) soFar(planned rank.Configuration, results []*reports.Result) rank.Configuration {
	c := rank.Configuration{Values: planned.Values}
	for _, whole := range planned.Variants {
		v := rank.Variant{ID: whole.ID}
		for _, r := range whole.Runs {
			if at := p.index[r.Command]; at < len(results) && results[at] != nil {
				v.Runs = append(v.Runs, results[at])
			}
		}
		if len(v.Runs) > 0 {
			p.incomplete[v.Runs[0]] = len(v.Runs) < len(whole.Runs)
		}
		c.Variants = append(c.Variants, v)
	}
	return c
}
