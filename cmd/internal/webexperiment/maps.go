package webexperiment

import (
	"fmt"
	"slices"

	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/charts"
)

// winnerMap shows who wins where in one metric. It covers all pages.
type winnerMap struct {
	Metric   string    `json:"metric"`
	Name     string    `json:"name"` // of the metric, for a link
	Sentence string    `json:"sentence"`
	Chart    chart     `json:"chart"`
	Cells    []mapCell `json:"cells"`
	// Tables stand beside the map in place of those of the answer, and have the values of its metric.
	Tables []answer.Table `json:"tables"`
}

// mapCell is a configuration. Its position and size are fractions of the picture's.
type mapCell struct {
	Left   float64  `json:"left"`
	Top    float64  `json:"top"`
	Width  float64  `json:"width"`
	Height float64  `json:"height"`
	Lines  []string `json:"lines"` // its settings and verdict, and then the value of each series
	// Page and Point say where the charts show it.
	Page      int    `json:"page"`
	Point     int    `json:"point"`
	Timelines string `json:"timelines,omitempty"` // a link of Watch
}

// selectMap shows the map of the metric that a link names, if it names one, or else says that there is no such map.
func (v *view) selectMap(name string, results []*reports.Result) {
	if name == "" {
		return
	}
	by, err := rank.Parse(name, results)
	at := slices.IndexFunc(v.Maps, func(m winnerMap) bool { return m.Name == by.For(results).Metric().String() })
	if err == nil && at >= 0 {
		v.MapFocus = at
		return
	}
	v.Answer.Caveats = append(v.Answer.Caveats, fmt.Sprintf("The link's metric %.40q has no effect here, because it has no map.", name))
}

// newMap converts a map whose configurations are on the pages of the panels.
func newMap(m *charts.Map, panels []panel, timelines *timelineLinks) winnerMap {
	svg, height := m.Screen()
	out := winnerMap{Metric: m.Metric, Name: m.Name, Sentence: m.Sentence, Chart: chart{Title: m.Title, Unit: m.Note, SVG: svg, Files: []chartFile{{Name: m.FileName()}}}}
	for _, c := range m.Cells {
		cell := mapCell{Left: c.X / m.Width(), Top: c.Y / height, Width: c.Width / m.Width(), Height: c.Height / height, Lines: c.Lines}
		shows := func(conf *rank.Configuration) bool {
			lacks := func(v dimension.Value) bool { return !slices.Contains(conf.Values, v) }
			return !slices.ContainsFunc(c.Standing.Values, lacks)
		}
		for i, p := range slices.Backward(panels) { // The first pages have each protocol at its best values, if the map has.
			if at := slices.IndexFunc(p.configurations, shows); at >= 0 {
				cell.Page, cell.Point, cell.Timelines = i, at, timelines.ofConfiguration(p.configurations[at])
			}
		}
		if cell.Timelines == "" { // The protocols have different settings, so Watch can show only one.
			cell.Timelines = timelines.ofOne(slices.Concat(c.Standing.Contenders()[0].Runs, runsOfVariants(c.Standing.Variants)))
		}
		out.Cells = append(out.Cells, cell)
	}
	return out
}
