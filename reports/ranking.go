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

// RankResultsBy is RankBy that also accepts the abort reasons and counters that occur in results.
func RankResultsBy(name string, results []*Result) (Ranking, error) {
	by, err := rank.Parse(name, results)
	return Ranking{by}, err
}

// Default reports whether the ranking is by the throughput of all requests.
func (by Ranking) Default() bool { return by.by.Default() }

// Metric returns the metric of the ranking.
func (by Ranking) Metric() metric.Metric { return by.by.Metric() }

// Crossovers returns the confirmed crossovers among the results, with changes of the overall lead first.
// docs/sweeps.md describes the test.
func (by Ranking) Crossovers(results []*Result) []Crossover {
	return rank.ConfirmedCrossovers(by.by, results)
}

// WriteAnswer is the function WriteAnswer with this ranking.
func (by Ranking) WriteAnswer(w io.Writer, results []*Result, width int) error {
	return summary.Write(w, by.by, results, width)
}

// WriteTable is the function WriteTable with this ranking.
func (by Ranking) WriteTable(w io.Writer, results []*Result, width int) error {
	return details.Write(w, by.by, results, width)
}

// WriteTables is WriteAnswer without the limit of one screen. The last swept setting makes the
// columns, and each combination of the others has its own table. Named rows come first, in order.
func (by Ranking) WriteTables(w io.Writer, results []*Result, width int, named []namedrows.Row) error {
	return summary.WriteNamedTables(w, by.by, results, width, named)
}

// NamedTables returns the tables of WriteTables and their common heading. There are none without
// named rows, or with faults.
func (by Ranking) NamedTables(results []*Result, named []namedrows.Row) (heading string, tables []namedrows.Table) {
	if len(named) == 0 {
		return "", nil
	}
	return summary.NamedTables(rank.Compare(by.by, results), named)
}

// WriteJSON is the function WriteJSON with the crossovers of this ranking.
func (by Ranking) WriteJSON(w io.Writer, results []*Result, commit string) error {
	return export.WriteJSON(w, by.by, results, commit)
}
