// Package peakload has the definitions that the settings, the search for peak load and its reports share.
package peakload

import (
	"fmt"

	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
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
	condition, err := metric.Threshold.Parse(result.KnownMetrics(), text)
	for _, m := range condition.Metrics() {
		if n := requestsFor(m); n > maxRequests {
			return nil, fmt.Errorf("%s needs %s requests in each run of the search: want a percentile that needs at most %s",
				m, units.Count(n), units.Count(maxRequests))
		}
	}
	return condition, err
}

// maxRequests limits the window that a condition may ask of each of the dozens of runs of a search.
const maxRequests = 1_000_000

// RequestsFor returns the window in which the percentiles of a condition are defined, or 0 if any window will do.
func RequestsFor(condition metric.Conjunction) (requests int) {
	for _, m := range condition.Metrics() {
		requests = max(requests, int(requestsFor(m)))
	}
	return requests
}

// TooRare reports whether m is a percentile of a class that has less of the commits of r than RequestsFor allows for.
func TooRare(m metric.Metric, r *result.Result) bool {
	k := r.MeasuredClass(m.Class)
	return m.NeedsHistogram() && k != nil && k.Committed*rarestClass < r.Committed
}

// rarestClass is the inverse of the smallest class share for which a search sizes its runs. The true share is
// not known before a run.
const rarestClass = 20

// requestsFor has a margin for chance, and for requests that do not commit.
func requestsFor(m metric.Metric) uint64 {
	const margin = 2
	if m.Class == metric.All {
		return margin * m.MinCommits()
	}
	return margin * rarestClass * m.MinCommits()
}

// MinGain is the share of throughput below which a gain is not worth a higher load.
const MinGain = 0.03

// RisesBeyond reports whether throughput is known to rise beyond the load that a search chose. If the loads above it are
// too close to show that, the slope is taken from a lower one.
func RisesBeyond(p *result.Peak) bool {
	const minSpan = 1.25
	from, highest := 0.0, 0.0
	for _, point := range p.Curve {
		if point.Clients > p.Clients {
			highest = max(highest, point.Throughput)
		} else if minSpan*float64(point.Clients) <= float64(p.Curve[len(p.Curve)-1].Clients) {
			from = point.Throughput
		}
	}
	return highest >= (1+MinGain)*from
}
