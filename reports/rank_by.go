package reports

import (
	"fmt"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
)

// rankBy is the metric by which variants are ranked. The zero value ranks by throughput.
type rankBy struct{ chosen metric.Metric }

// RankResultsBy is RankBy that also knows the abort reasons and counters of results.
func parseRanking(name string, results []*Result) (rankBy, error) {
	m, err := knownMetrics(results...).Parse(name)
	switch {
	case err != nil, m == throughputMetric.Metric:
		return rankBy{}, err
	case m.Better == metric.Neither:
		return rankBy{}, fmt.Errorf("want a metric for which higher or lower is better, such as throughput or p99; %s only describes a run", m)
	default:
		return rankBy{m}, nil
	}
}

// Default reports whether the ranking is by the throughput of all requests.
func (by rankBy) Default() bool { return by == rankBy{} }

// Metric returns the metric of the ranking.
func (by rankBy) Metric() metric.Metric {
	if by.Default() {
		return throughputMetric.Metric
	}
	return by.chosen
}

// of returns the metric in a run, with the run's own confidence interval if it has one.
func (by rankBy) of(r *Result) (value Interval, defined bool) {
	switch {
	case !by.Default():
		return r.measure(by.chosen.Class, by.chosen.Name)
	case r.hasInterval():
		return Interval{r.Throughput, r.Confidence.Throughput.Half}, true
	default:
		return Interval{r.Throughput, stats.NoInterval}, true
	}
}

// sign turns a difference in the metric into an improvement.
func (by rankBy) sign() float64 { return float64(by.Metric().Better) }
