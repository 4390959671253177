package calreport

import (
	"cmp"
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// leadingMetrics come first in a report, whatever the order of the columns.
var leadingMetrics = []metric.Metric{result.ThroughputMetric.Metric, result.AbortRateMetric.Metric, result.MeanLatencyMetric.Metric, result.P99Metric.Metric}

// SortMetrics moves the most important metrics to the front, and keeps the order of the others.
func SortMetrics(metrics []metric.Metric) {
	rank := func(m metric.Metric) uint { return uint(slices.Index(leadingMetrics, m)) } // the others are last
	slices.SortStableFunc(metrics, func(a, b metric.Metric) int { return cmp.Compare(rank(a), rank(b)) })
}

func keysOf(metrics []metric.Metric) (keys []string) {
	for _, m := range metrics {
		keys = append(keys, Key(m))
	}
	return keys
}

// metricsOf is the inverse of keysOf.
func metricsOf(keys []string) (metrics []metric.Metric, _ error) {
	known := result.KnownMetrics()
	for _, key := range keys {
		m, err := known.ParseStored(key)
		if err != nil {
			return nil, err
		}
		metrics = append(metrics, m)
	}
	return metrics, nil
}
