package calreport

import (
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// Estimates returns the means of metrics over runs that differ only in their seed, and the half-widths of their 95%
// confidence intervals: by batch means for one run, and otherwise over the runs. It omits a metric that a run lacks.
func Estimates(metrics []metric.Metric, runs []*result.Result) (means, halves Values) {
	means, halves = Values{}, Values{}
	for _, m := range metrics {
		var values []float64
		var interval result.Interval
		for _, r := range runs {
			var defined bool
			if interval, defined = r.Estimate(m.Class, m.Name); defined {
				values = append(values, interval.Mean)
			}
		}
		if len(values) < len(runs) {
			continue
		}
		if len(runs) > 1 {
			interval = result.Interval(stats.Mean95(values))
		}
		if means[Key(m)] = interval.Mean; interval.Known() {
			halves[Key(m)] = interval.Half
		}
	}
	return means, halves
}

// RowOf returns the means of both sides. A run that has failed or committed nothing has no error.
func RowOf(metrics []metric.Metric, measured, predicted []*result.Result) (row Row) {
	if !slices.ContainsFunc(slices.Concat(measured, predicted), func(r *result.Result) bool { return r.Verdict.Failed() || r.Committed == 0 }) {
		row.Measured, _ = Estimates(metrics, measured)
		row.Predicted, _ = Estimates(metrics, predicted)
	}
	return row
}
