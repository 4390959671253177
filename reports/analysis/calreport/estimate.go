package calreport

import (
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/result"
)

// Estimates returns the means of metrics over runs that differ only in their seed, and the half-widths of their 95%
// confidence intervals, as simulate run gives them. It omits a metric that a run lacks.
func Estimates(metrics []metric.Metric, runs []*result.Result) (means, halves Values) {
	means, halves = Values{}, Values{}
	for _, m := range metrics {
		v := rank.NewVariant("", rank.ByMetric(m), runs)
		if !v.Undefined {
			means[Key(m)] = v.Value.Mean
		}
		if v.Value.Known() {
			halves[Key(m)] = v.Value.Half
		}
	}
	return means, halves
}

// RowOf returns the Estimates of both sides. A run that has failed or committed nothing has no error.
func RowOf(metrics []metric.Metric, measured, predicted []*result.Result) (row Row) {
	if !slices.ContainsFunc(slices.Concat(measured, predicted), func(r *result.Result) bool { return r.Verdict.Failed() || r.Committed == 0 }) {
		row.Measured, row.MeasuredHalf = Estimates(metrics, measured)
		row.Predicted, row.PredictedHalf = Estimates(metrics, predicted)
	}
	return row
}
