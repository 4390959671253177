package calreport

import (
	"fmt"
	"math"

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

// WithIntervals formats the measured value, the predicted value and the error of a metric. A value has its
// confidence interval if that is known: "77.3 ±1%", "51.0% ±1.2", "172 ms ±9%".
func (r *Row) WithIntervals(m metric.Metric) (measured, predicted, errorText string) {
	errorText = "undefined"
	if e, defined := r.Error(m); defined {
		errorText = ErrorText(m, e)
	}
	return withInterval(m, r.Measured, r.MeasuredHalf), withInterval(m, r.Predicted, r.PredictedHalf), errorText
}

func withInterval(m metric.Metric, means, halves Values) string {
	mean, hasMean := means[Key(m)]
	switch half, hasHalf := halves[Key(m)]; {
	case !hasMean:
		return "–"
	case !hasHalf || mean == 0:
		return m.FormatCell(mean)
	case m.Unit == metric.Share:
		return fmt.Sprintf("%s ±%.1f", m.FormatCell(mean), 100*half)
	default:
		return fmt.Sprintf("%s ±%.0f%%", m.FormatCell(mean), math.Ceil(100*half/mean))
	}
}
