package webexperiment

import (
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/units"
	"interleave/internal/experiment/search"
	"interleave/reports"
	"interleave/sim/spec"
)

// previewer draws the finished runs of an incomplete sweep, and concludes nothing from them. It takes its pages and
// their horizontal axes from the plan, so they stay as they are. The vertical axes only grow.
type previewer struct {
	plotter
	scenarios []scenario
	index     map[*spec.Run]int // in the sweep, of each run of the scenarios
}

// scenario is a planned configuration.
type scenario struct {
	conditions []search.Setting
	rows       []search.Row
}

func newPreviewer(s *spec.Spec, runs []spec.Run, timelines *timelineLinks) *previewer {
	byIdentity := map[string]int{}
	for i := range runs {
		byIdentity[runs[i].Identity()] = i
	}
	rows, index := search.Rows(s, runs, rank.IsDesign), map[*spec.Run]int{}
	var names []seriesName
	for _, row := range rows {
		names = append(names, nameOf(row.Name()))
		for i := range row.Runs {
			index[&row.Runs[i]] = byIdentity[row.Runs[i].Identity()]
		}
	}
	p := &previewer{newPlotter(names, timelines), scenariosOf(rows), index}
	p.extents[abortRate] = extent{1, 1, 1, 1} // The runs with many aborts finish last.
	return p
}

// scenariosOf groups rows by their conditions. A row that a swept setting does not affect, such as 2pl in a sweep of
// spanner's clock skew, is run only once, and belongs to the scenario of each value.
func scenariosOf(rows []search.Row) (all []scenario) {
	for i := range rows {
		row := &rows[i]
		row.Conditions = slices.DeleteFunc(row.Conditions, func(c search.Setting) bool { return !row.Runs[0].Uses(c.Name) })
	}
	includes := func(s scenario, row search.Row) bool {
		return !slices.ContainsFunc(row.Conditions, func(c search.Setting) bool { return !slices.Contains(s.conditions, c) })
	}
	mostSpecificFirst := slices.SortedStableFunc(slices.Values(rows), func(a, b search.Row) int { return len(b.Conditions) - len(a.Conditions) })
	for _, row := range mostSpecificFirst {
		if !slices.ContainsFunc(all, func(s scenario) bool { return includes(s, row) }) {
			all = append(all, scenario{conditions: row.Conditions})
		}
	}
	for i := range all {
		for _, row := range rows {
			if includes(all[i], row) {
				all[i].rows = append(all[i].rows, row)
			}
		}
	}
	return all
}

// view implements plan.preview.
func (p *previewer) view(results []*reports.Result) *view {
	var configurations []*configuration
	for _, s := range p.scenarios {
		configurations = append(configurations, p.configuration(s, results))
	}
	p.timelines.record(results)
	p.cover(configurations, mainMeasures)
	heading := "Comparing " + units.Plural(len(p.series.ids), "protocol")
	if len(p.series.ids) == 1 {
		heading = "Measuring " + nameOf(p.series.ids[0]).inSentence()
	}
	v := &view{}
	for _, panel := range panelsOf(configurations) {
		page := p.page(&panel)
		page.Heading = heading
		v.Pages = append(v.Pages, page)
	}
	return v
}

// configuration returns a scenario with the results that it has so far.
func (p *previewer) configuration(s scenario, results []*reports.Result) *configuration {
	c := &configuration{}
	for _, setting := range s.conditions {
		value := runset.Value{Setting: setting.Name, Text: strings.ReplaceAll(setting.Value, "\n", ", ")}
		if setting.Name == "distribution" {
			value.Keys.Name = setting.Value
		}
		c.values = append(c.values, value)
	}
	for _, row := range s.rows {
		v := variant{id: row.Name()}
		for i := range row.Runs {
			if at := p.index[&row.Runs[i]]; at < len(results) && results[at] != nil {
				v.runs = append(v.runs, results[at])
			}
		}
		v.missing = len(v.runs) < len(row.Runs)
		c.variants = append(c.variants, v)
	}
	return c
}
