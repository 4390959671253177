package page

import (
	"html/template"

	"interleave/internal/analysis/rank"
	"interleave/internal/render/ranktext"
	"interleave/reports"
	"interleave/reports/charts"
)

// chartMetrics has the metric of each kind of chart that compares the protocols, except for the chart of the ranking.
var chartMetrics = map[string]rank.By{
	"throughput": rank.ByThroughput, "aborts": rank.ByAbortRate, "latency": rank.ByP99, "starvation": rank.ByStarved,
}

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
	by, known := chartMetrics[chart.Kind]
	if !known {
		by = rank.ByMetric(c.Overview.Ranking.Metric())
	} else if chart.Of != "" {
		by = by.OfClass(chart.Of)
	}
	var runs []*reports.Result
	for _, row := range chart.Data.Rows {
		runs = append(runs, row.Runs...)
	}
	return sentences(ranktext.Headline(rank.Arrange(by, runs).Conclusion()))
}
