package export

import (
	"io"
	"slices"
	"strconv"

	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/namedrows"
	"interleave/reports/render/safecsv"
	"interleave/reports/result"
)

// The columns of WriteCSV that follow the seed.
const (
	columnVerdict   = "verdict"    // the verdict of the run's checks; the last column, outcome, says whether its values can be trusted
	columnKind      = "kind"       // what the row describes: one run, or an aggregate over seeds
	columnClass     = "class"      // a transaction class, "all", a client zone such as "zone:tokyo", a phase such as "phase:sale", or a locality such as "multi-home"
	columnMetric    = "metric"     // the name of the metric
	columnValue     = "value"      // its value; times are in nanoseconds, and shares range from 0 to 1
	columnHalfWidth = "half_width" // the half-width of its 95% confidence interval; empty if there is none
)

// outcomeColumn has the kind of a run's outcome, in both formats.
const outcomeColumn = "outcome"

// The kinds of a row of WriteCSV.
const (
	rowRun        = "run"        // a metric of one run
	rowMean       = "mean"       // its mean over the seeds
	rowDifference = "difference" // its mean difference from the first protocol, paired by seed
)

// WriteCSV writes a row for each metric of each run and transaction class, and for the means over
// seeds. See runset.Set.CSVColumns for the positions of the settings. For named, see OnRequest.
func WriteCSV(w io.Writer, results []*result.Result, named ...metric.Metric) error {
	out := safecsv.NewWriter(w)
	columns, appended := runset.New(results).CSVColumns()
	rowHeads := rowColumns(results)
	missingHead, missing := missingColumn(results)
	out.Write(slices.Concat(columns, []string{columnVerdict, columnKind, columnClass, columnMetric, columnValue, columnHalfWidth}, appended, rowHeads, missingHead, []string{outcomeColumn}))
	write := func(r *result.Result, seed, verdict, outcome, kind, class, name string, value, half float64) {
		row := make([]string, 0, len(columns)+9+len(appended))
		for _, n := range columns {
			if n == "seed" {
				row = append(row, seed)
				continue
			}
			row = append(row, r.ExactSetting(n))
		}
		width := ""
		if half != stats.NoInterval {
			width = units.Exact(half)
		}
		row = append(row, verdict, kind, class, name, units.Exact(value), width)
		for _, n := range appended {
			row = append(row, r.ExactSetting(n))
		}
		row = append(row, RowCells(r.Row)[:len(rowHeads)]...)
		out.Write(slices.Concat(row, missing, []string{outcome}))
	}
	metricsOf := func(results []*result.Result) []result.Definition {
		return withRequested(result.CSVMetrics(results), named)
	}
	metrics := metricsOf(results)
	for _, r := range result.WithLosses(results) {
		outcome := r.Outcome().Kind()
		for _, f := range r.Values(metrics) {
			write(r, r.Setting("seed"), string(r.Verdict), outcome, rowRun, f.Class, f.Metric, f.Value, f.HalfWidth)
		}
	}
	means, firstRuns := runset.MeansWithRuns(results, metricsOf)
	for i, m := range means {
		for _, f := range m.Figures {
			write(firstRuns[i], "", "", "", rowMean, f.Class, f.Metric, f.Mean.Mean, f.Mean.Half)
			if f.Difference == nil {
				continue
			}
			write(firstRuns[i], "", "", "", rowDifference, f.Class, f.Metric, f.Difference.Mean, f.Difference.Half)
		}
	}
	return out.Flush()
}

// RowColumns are the last columns of a table, which it has only if the spec names its rows.
var RowColumns = []string{"row", "row_position"}

func rowColumns(results []*result.Result) []string {
	if !namedrows.Any(results) {
		return nil
	}
	return RowColumns
}

// missingColumn returns the head and the cell of the column that only an incomplete comparison has.
func missingColumn(results []*result.Result) (head, cell []string) {
	if len(results) == 0 || results[0].MissingRuns() == 0 {
		return nil, nil
	}
	return []string{"missing_runs"}, []string{strconv.Itoa(results[0].MissingRuns())}
}

// RowCells returns the cells of RowColumns for a named row, or for nil.
func RowCells(row *result.Row) []string {
	if row == nil {
		return []string{"", ""}
	}
	return []string{row.Name, strconv.Itoa(row.Position)}
}

// OnRequest reports whether CSV gains a metric if it is named. That holds for any percentile, the makespan, the late
// and failed shares, the overall shares and the clients that are shut out.
func OnRequest(m metric.Metric) bool {
	return m.NeedsHistogram() || slices.Contains([]string{metric.Makespan, metric.Late, metric.LateOverall, metric.Failed, metric.StarvedOverall, metric.ShutOut}, m.Name)
}

// withRequested appends the metrics among named that are written on request, unless metrics has them.
func withRequested(metrics []result.Definition, named []metric.Metric) []result.Definition {
	for _, m := range named {
		if OnRequest(m) && !slices.ContainsFunc(metrics, func(d result.Definition) bool { return d.Name == m.Name }) {
			d, _ := new(result.Result).Definition(m.Name) // It is defined alike in every run.
			metrics = append(metrics, d)
		}
	}
	return metrics
}
