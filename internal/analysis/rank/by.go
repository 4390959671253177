package rank

import (
	"fmt"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// By is the metric by which variants are ranked. The zero value ranks by throughput.
type By struct{ chosen metric.Metric }

// The rankings by the four main metrics.
var (
	ByThroughput = By{}
	ByAbortRate  = By{result.AbortRateMetric.Metric}
	ByP99        = By{result.P99Metric.Metric}
	ByStarved    = By{result.StarvedMetric.Metric}
)

// Parse returns the ranking by a metric such as p99 or long.starved. It also accepts the abort reasons
// and counters that occur in results.
func Parse(name string, results []*result.Result) (By, error) {
	m, err := result.KnownMetrics(results...).Parse(name)
	switch {
	case err != nil:
		return By{}, err
	case m.Better == metric.Neither:
		return By{}, metric.WantError(fmt.Sprintf("a metric for which higher or lower is better, such as throughput or p99; %s only describes a run", m))
	default:
		return ByMetric(m), nil
	}
}

// ByMetric returns the ranking by m. If neither higher nor lower values of m are better, variants have values and
// differences, but none beats another.
func ByMetric(m metric.Metric) By {
	if m == result.ThroughputMetric.Metric {
		return By{}
	}
	return By{m}
}

// OfClass returns the ranking by the same metric of one transaction class.
func (by By) OfClass(class string) By {
	m := by.Metric()
	m.Class = class
	return ByMetric(m)
}

// Default reports whether the ranking is by the throughput of all requests.
func (by By) Default() bool { return by == By{} }

// Metric returns the metric of the ranking.
func (by By) Metric() metric.Metric {
	if by.Default() {
		return result.ThroughputMetric.Metric
	}
	return by.chosen
}

// of returns the metric in a run, with the run's own confidence interval if it has one.
func (by By) of(r *result.Result) (value result.Interval, defined bool) {
	switch {
	case !by.Default():
		return r.Estimate(by.chosen.Class, by.chosen.Name)
	case r.HasInterval():
		return result.Interval{Mean: r.Throughput, Half: r.Confidence.Throughput.Half}, true
	default:
		return result.Interval{Mean: r.Throughput, Half: stats.NoInterval}, true
	}
}

// Sign returns 1 if higher values of the metric are better, and -1 if lower ones are.
func (by By) Sign() float64 { return float64(by.Metric().Better) }
