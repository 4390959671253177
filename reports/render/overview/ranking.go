package overview

import (
	"io"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/internal/details"
	"interleave/reports/render/answer"
	"interleave/reports/render/export"
	"interleave/reports/render/namedrows"
	"interleave/reports/render/summary"
	"interleave/reports/result"
)

// Ranking is the metric by which protocols are compared. The zero value ranks by throughput, or by goodput if any
// run has a deadline.
type Ranking struct {
	by     rank.By
	layout dimension.Layout
}

// RankBy returns the ranking by a metric such as p99 or long.starved.
func RankBy(name string) (Ranking, error) { return RankResultsBy(name, nil) }

// RankResultsBy is like RankBy, but name may also be an abort reason or a counter that occurs in results.
func RankResultsBy(name string, results []*result.Result) (Ranking, error) {
	by, err := rank.Parse(name, results)
	return Ranking{by: by}, err
}

// WithLayout returns the ranking with a layout for its charts and tables.
func (by Ranking) WithLayout(l dimension.Layout) Ranking {
	by.layout = l
	return by
}

// view arranges the results for the layout. The commands report a choice that names nothing before they get here.
func (by Ranking) view(results []*result.Result) *rank.View {
	v, _ := rank.NewView(by.by, results, by.layout)
	return v
}

// Default reports whether the ranking is by the throughput or the goodput of all requests.
func (by Ranking) Default() bool { return by.by.Default() }

// Metric returns the metric of the ranking.
func (by Ranking) Metric() metric.Metric { return by.by.Metric() }

// WriteAnswer writes the summary of the results, with the protocols ranked by the metric of this
// ranking.
func (by Ranking) WriteAnswer(w io.Writer, results []*result.Result, width int) error {
	return summary.Write(w, by.by, by.layout, results, width)
}

// WriteTable writes all tables of a comparison, with the protocols ranked by the metric of this ranking.
func (by Ranking) WriteTable(w io.Writer, results []*result.Result, width int) error {
	return details.Write(w, by.by, results, width)
}

// NamedTables returns the tables of summary.AllValues and their common heading. It returns no tables if no row is named.
func (by Ranking) NamedTables(results []*result.Result) (heading string, tables []answer.Table) {
	if !namedrows.Any(results) {
		return "", nil
	}
	return summary.AllValues(by.view(results))
}

// WriteJSON writes the results as JSON, with the crossovers by the metric of this ranking.
func (by Ranking) WriteJSON(w io.Writer, results []*result.Result, commit string) error {
	return export.WriteJSON(w, by.by, results, commit)
}
