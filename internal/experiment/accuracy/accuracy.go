// Package accuracy compares simulated runs with runs on real servers.
package accuracy

import (
	"math"
	"slices"

	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// Estimate is a mean with the half-width of its 95% confidence interval, which is NaN if it has none.
type Estimate struct{ Mean, Half float64 }

// HasInterval reports whether the half-width is known.
func (e Estimate) HasInterval() bool { return !math.IsNaN(e.Half) }

// Metric is one of the quantities that are compared.
type Metric int

// The metrics. Times are in seconds.
const (
	Throughput Metric = iota
	AbortRate
	P99
	LongestGap // without a commit, after a fault; 0 without an outage
	NumMetrics
)

// Sample has the metrics of one run, or of several seeds.
type Sample [NumMetrics]Estimate

// Of returns the metrics of a run, with their intervals by batch means.
func Of(r *result.Result) Sample {
	estimate := func(mean float64, i *result.Interval, unit float64) Estimate {
		if r.Confidence.Batches == 0 || i == nil || !i.Known() {
			return Estimate{mean / unit, math.NaN()}
		}
		return Estimate{mean / unit, i.Half / unit}
	}
	var gap int64
	if r.Availability != nil {
		for _, o := range r.Availability.Outages {
			gap = max(gap, o.ToNS-o.FromNS)
		}
	}
	c := &r.Confidence
	return Sample{
		Throughput: estimate(r.Throughput, &c.Throughput, 1), AbortRate: estimate(r.AbortRatio, &c.AbortRatio, 1),
		P99: estimate(float64(r.Latency.P99NS), c.P99NS, 1e9), LongestGap: estimate(float64(gap), nil, 1e9),
	}
}

// Mean combines runs that differ only in their seed. Several have Student's t intervals.
func Mean(runs []Sample) Sample {
	mean := runs[0]
	for m := 0; m < len(mean) && len(runs) > 1; m++ {
		values := make([]float64, len(runs))
		for i := range runs {
			values[i] = runs[i][m].Mean
		}
		mean[m] = Estimate(stats.MeanInterval(values, 0.05))
	}
	return mean
}

// Cell is one combination of settings.
type Cell struct{ Measured, Predicted Sample }

// Error returns the prediction's signed error: as a difference for the abort rate, and otherwise
// relative to the measurement. That is infinite if only the measurement is 0.
func (c *Cell) Error(m Metric) float64 {
	difference := c.Predicted[m].Mean - c.Measured[m].Mean
	if m == AbortRate || difference == 0 {
		return difference
	}
	return difference / c.Measured[m].Mean
}

// Errors are the absolute errors of some cells in one metric, in ascending order.
type Errors []float64

// ErrorsOf returns the errors of at least one cell.
func ErrorsOf(cells []Cell, m Metric) Errors {
	errors := make(Errors, len(cells))
	for i := range cells {
		errors[i] = math.Abs(cells[i].Error(m))
	}
	slices.Sort(errors)
	return errors
}

// Median returns the middle error, or the mean of the two in the middle.
func (e Errors) Median() float64 { return stats.Median(e) }

// Max returns the largest error.
func (e Errors) Max() float64 { return e[len(e)-1] }

// Within counts the errors of at most limit.
func (e Errors) Within(limit float64) int {
	if over := slices.IndexFunc(e, func(x float64) bool { return x > limit }); over >= 0 {
		return over
	}
	return len(e)
}
