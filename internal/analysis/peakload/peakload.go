// Package peakload has the definitions that the settings, the search for peak load and its reports share.
package peakload

import (
	"interleave/internal/analysis/metric"
	"interleave/reports/result"
)

// Requests is the minimum automatic window of a run at its peak, or of its pooled seeds together. It keeps the
// noise of a peak under contention to about the tolerance of the search.
const Requests = 18_000

// ParseCondition parses a value of the setting subject-to. The empty condition always holds.
func ParseCondition(text string) (metric.Conjunction, error) {
	if text == "" {
		return nil, nil
	}
	return metric.Threshold.Parse(result.KnownMetrics(), text)
}
