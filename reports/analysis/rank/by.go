package rank

import (
	"cmp"
	"fmt"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// By is the metric by which variants are ranked. The zero value ranks by throughput, or by goodput if the runs have
// deadlines; see For.
type By struct{ chosen metric.Metric }

// The rankings by the main metrics.
var (
	ByThroughput = By{result.ThroughputMetric.Metric}
	ByGoodput    = By{result.GoodputMetric.Metric}
	ByMissed     = By{result.MissedMetric.Metric}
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
func ByMetric(m metric.Metric) By { return By{m} }

// OfClass returns the ranking by the same metric of one transaction class.
func (by By) OfClass(class string) By {
	m := by.Metric()
	m.Class = class
	return ByMetric(m)
}

// For returns the ranking that answers by's question about the given runs. That is by itself, with these exceptions:
//
//   - Unless a metric was chosen, runs are ranked by goodput if any has a deadline.
//   - Runs with different rules of starvation are ranked by their late share, which they have in common.
func (by By) For(runs []*result.Result) By {
	m := by.Metric()
	switch {
	case by == By{} && result.HasDeadlines(runs...):
		return ByGoodput
	case m.CountsStarved() && runset.MixedRules(runs):
		return ByMetric(result.LateMetric.Metric).OfClass(m.Class)
	default:
		return by
	}
}

// Default reports whether the ranking is by the throughput or the goodput of all requests.
func (by By) Default() bool { return by == By{} || by == ByThroughput || by == ByGoodput }

// Metric returns the metric of the ranking.
func (by By) Metric() metric.Metric {
	return cmp.Or(by.chosen, result.ThroughputMetric.Metric)
}

// of returns the metric in a run, with the run's own confidence interval if it has one.
func (by By) of(r *result.Result) (value result.Interval, defined bool) {
	switch {
	case by != By{} && by != ByThroughput:
		value, defined = r.Estimate(by.chosen.Class, by.chosen.Name)
		// A run that commits nothing must not win because its requests have not yet become late.
		tooEarly := r.Committed == 0 && (by.chosen.OfRequests && !by.chosen.OfDeadlines() || by.chosen.CountsStarved()) && r.StarvedCount < max(r.Requests(), 1)
		return value, defined && !tooEarly
	case r.HasInterval():
		return result.Interval{Mean: r.Throughput, Half: r.Confidence.Throughput.Half}, true
	default:
		return result.Interval{Mean: r.Throughput, Half: stats.NoInterval}, true
	}
}

// Sign returns 1 if higher values of the metric are better, and -1 if lower ones are.
func (by By) Sign() float64 { return float64(by.Metric().Better) }
