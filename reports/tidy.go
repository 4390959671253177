package reports

import (
	"io"
	"math"
	"slices"
	"strconv"

	"interleave/internal/analysis/stats"
	"interleave/internal/render/safecsv"
)

// plainNumber writes whole numbers without an exponent, and others as short as they are exact.
func plainNumber(x float64) string {
	if x == math.Trunc(x) && math.Abs(x) < 1e15 {
		return strconv.FormatFloat(x, 'f', 0, 64)
	}
	return strconv.FormatFloat(x, 'g', -1, 64)
}

// The kinds of a row of WriteCSV.
const (
	rowRun        = "run"        // a figure of one run
	rowMean       = "mean"       // its mean over the seeds
	rowDifference = "difference" // the mean of its differences from the first protocol, seed by seed
)

// WriteCSV writes a row for each figure: of every run, of each of its transaction classes,
// and over the seeds where there are several. A row begins with the settings that differ
// between the runs, and with protocol and seed in any case.
func WriteCSV(w io.Writer, results []*Result) error {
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
	for _, m := range MeansOverSeeds(results) {
		for _, f := range m.Figures {
			write(m.first, "", "", rowMean, f.Class, f.Metric, f.Mean.Mean, f.Mean.Half)
			if f.Difference == nil {
				continue
			}
			write(m.first, "", "", rowDifference, f.Class, f.Metric, f.Difference.Mean, f.Difference.Half)
		}
	}
	return out.Flush()
}

// columns returns the names of the settings that tell the runs apart, each parameter under
// its own name: the protocol first, the seed last.
func (c *comparison) columns() []string {
	columns := []string{"protocol"}
	add := func(name string) {
		if _, one := c.shared(name); !one && !slices.Contains(columns, name) && name != "seed" {
			columns = append(columns, name)
		}
	}
	for _, n := range c.names {
		var params []string
		for _, r := range c.results {
			params = append(params, r.params(n)...)
		}
		slices.Sort(params)
		for _, p := range slices.Compact(params) {
			add(p)
		}
		if params == nil {
			add(n)
		}
	}
	return append(columns, "seed")
}
