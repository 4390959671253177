package page

import (
	"cmp"
	"html/template"
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/render/plot"
	"interleave/internal/render/ranktext"
	"interleave/reports"
	"interleave/reports/charts"
)

// concludedChart is a chart with the conclusion of its own metric.
type concludedChart struct {
	Chart      charts.Chart
	Conclusion template.HTML
}

// Concluded adds its conclusion to each chart.
func (c content) Concluded(all []charts.Chart) (out []concludedChart) {
	for i := range all {
		out = append(out, concludedChart{all[i], c.conclusion(&all[i])})
	}
	return out
}

// conclusion compares the runs that a chart shows by its metric.
func (c content) conclusion(chart *charts.Chart) template.HTML {
	by := rank.ByMetric(c.Overview.Ranking.Metric())
	if i := slices.IndexFunc(plot.Main, func(m plot.Measure) bool { return m.Kind == chart.Kind }); i >= 0 {
		by = plot.Main[i].In(cmp.Or(chart.Of, metric.All)).By
	}
	var runs []*reports.Result
	for _, row := range chart.Data.Rows {
		runs = append(runs, row.Runs...)
	}
	return sentences(ranktext.Headline(rank.Arrange(by, runs).Conclusion()))
}
