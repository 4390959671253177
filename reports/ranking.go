package reports

import (
	"io"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/render/details"
	"interleave/internal/render/export"
	"interleave/internal/render/namedrows"
	"interleave/internal/render/summary"
)

// Ranking is the metric by which protocols are compared. The zero value ranks by throughput.
type Ranking struct{ by rank.By }

// RankBy returns the ranking by a metric such as p99 or long.starved.
func RankBy(name string) (Ranking, error) { return RankResultsBy(name, nil) }

// RankResultsBy is like RankBy, but name may also be an abort reason or a counter that occurs in results.
func RankResultsBy(name string, results []*Result) (Ranking, error) {
	by, err := rank.Parse(name, results)
	return Ranking{by}, err
}

// Default reports whether the ranking is by the throughput of all requests.
func (by Ranking) Default() bool { return by.by.Default() }

// Metric returns the metric of the ranking.
func (by Ranking) Metric() metric.Metric { return by.by.Metric() }

// Crossovers returns the statistically significant crossovers among the results. Those that change which protocol
// is best overall come first. docs/concepts/statistics.md describes the test.
func (by Ranking) Crossovers(results []*Result) []Crossover {
	return rank.ConfirmedCrossovers(by.by, results)
}

// WriteAnswer writes the one-screen summary of the results, with the protocols ranked by the metric of this
// ranking. The function [WriteAnswer] describes the layout.
func (by Ranking) WriteAnswer(w io.Writer, results []*Result, width int) error {
	return summary.Write(w, by.by, results, width)
}

// WriteTable writes all tables of a comparison, with the protocols ranked by the metric of this ranking. The
// function [WriteTable] lists the tables.
func (by Ranking) WriteTable(w io.Writer, results []*Result, width int) error {
	return details.Write(w, by.by, results, width)
}

// WriteTables is like WriteAnswer, but is not limited to one screen. A table has a column for each value of the
// last swept setting, and each combination of the other settings has its own table. The protocol variants that are
// listed in named are the first rows, in that order.
func (by Ranking) WriteTables(w io.Writer, results []*Result, width int, named []namedrows.Row) error {
	return summary.WriteNamedTables(w, by.by, results, width, named)
}

// NamedTables returns the tables of WriteTables and their common heading. It returns no tables if named is empty
// or the runs have faults.
func (by Ranking) NamedTables(results []*Result, named []namedrows.Row) (heading string, tables []namedrows.Table) {
	if len(named) == 0 {
		return "", nil
	}
	return summary.NamedTables(rank.Compare(by.by, results), named)
}

// WriteJSON writes the results as the function [WriteJSON] does, but finds the crossovers by the metric of this
// ranking.
func (by Ranking) WriteJSON(w io.Writer, results []*Result, commit string) error {
	return export.WriteJSON(w, by.by, results, commit)
}
