package reports

import (
	"io"
	"slices"

	"interleave/internal/analysis/stats"
	"interleave/internal/render/safecsv"
)

// The kinds of a row of WriteCSV.
const (
	rowRun        = "run"        // a figure of one run
	rowMean       = "mean"       // its mean over the seeds
	rowDifference = "difference" // the mean of its differences from the first protocol, seed by seed
)

// writeCSV writes a row for each figure: of every run, of each of its transaction classes,
// and over the seeds where there are several. A row begins with the settings that differ
// between the runs, and with protocol and seed in any case.
func writeCSV(w io.Writer, results []*Result) error {
	out := safecsv.NewWriter(w)
	columns := newComparison(results).columns()
	out.Write(append(slices.Clone(columns), "verdict", "kind", "class", "metric", "value", "half_width"))
	write := func(r *Result, seed, verdict, kind, class, metric string, value, half float64) {
		row := make([]string, 0, len(columns)+6)
		for _, n := range columns {
			if n == "seed" {
				row = append(row, seed)
				continue
			}
			row = append(row, r.exactSetting(n))
		}
		width := ""
		if half != stats.NoInterval {
			width = plainNumber(half)
		}
		out.Write(append(row, verdict, kind, class, metric, plainNumber(value), width))
	}
	metrics := csvMetrics(results)
	for _, r := range withLosses(results) {
		for _, f := range r.measures(metrics) {
			write(r, r.Setting("seed"), string(r.Verdict), rowRun, f.class, f.metric, f.value, f.half)
		}
	}
	means, firstRuns := meansWithRuns(results)
	for i, m := range means {
		for _, f := range m.Figures {
			write(firstRuns[i], "", "", rowMean, f.Class, f.Metric, f.Mean.Mean, f.Mean.Half)
			if f.Difference == nil {
				continue
			}
			write(firstRuns[i], "", "", rowDifference, f.Class, f.Metric, f.Difference.Mean, f.Difference.Half)
		}
	}
	return out.Flush()
}
