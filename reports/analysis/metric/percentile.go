package metric

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/units"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/percentile"
)

// summarized are the percentiles that the results of every release have as numbers, without a histogram. They are
// defined from the first commit on.
var summarized = []float64{50, 90, 99, 99.9}

var (
	resemblesPercentile = lazyregexp.New(`(?i)(^|[._])p[-_]?[\d.,]+(_ns)?$`)
	percentileName      = lazyregexp.New(`^(?:latency_)?p(\d+(?:\.(\d+))?)(?:_ns)?$`)
)

// Latency returns the metric of a statistic of latency, such as mean or p95.
func Latency(statistic string) Metric {
	return Metric{
		Class: All, Name: "latency_" + statistic + "_ns", Short: statistic, Label: statistic + " latency",
		Unit: Time, Better: Lower, PerClass: true,
	}
}

// Percentile returns the metric of the p-th percentile of latency.
func Percentile(p float64) Metric {
	m := Latency("p" + strconv.FormatFloat(p, 'f', -1, 64))
	if !slices.Contains(summarized, p) {
		m.Help = m.Label + "; needs " + units.Count(percentile.MinSamples(p)) + " commits; any percentile can be named like this"
	}
	return m
}

// ParsePercentile returns the percentile that a name such as p95 or latency_p95_ns stands for.
func ParsePercentile(name string) (p float64, ok bool) {
	match := percentileName().FindStringSubmatch(name)
	if match == nil || len(strings.TrimRight(match[2], "0")) > percentile.Decimals {
		return 0, false
	}
	p, err := strconv.ParseFloat(match[1], 64)
	return p, err == nil && p > 0 && p < 100
}

// NeedsHistogram reports whether the metric is a percentile that results before version 0.7 lack.
func (m Metric) NeedsHistogram() bool { return m.MinCommits() > 0 }

// MinCommits returns the number of commits of its class below which a percentile from the histogram is undefined in
// a run. It returns 0 for any other metric.
func (m Metric) MinCommits() uint64 {
	p, ok := ParsePercentile(m.Name)
	if !ok || slices.Contains(summarized, p) {
		return 0
	}
	return percentile.MinSamples(p)
}

// FormatUndefined returns the text for a value that is undefined, with the reason if the metric has only one.
func (m Metric) FormatUndefined() string {
	if m.Name == Makespan {
		return "undefined (a warm-up, or a limit on the requests or the duration, cut the workload short)"
	}
	if m.Name == Starved || m.Name == StarvedOverall || m.CountsLate() || m.Name == ShutOut {
		return "undefined (no requests, or too short a run or deadline)"
	}
	if m.Name == Missed {
		return "undefined (no deadline, or no requests)"
	}
	if !m.NeedsHistogram() {
		return "undefined"
	}
	commits := " commits"
	if m.Class != All {
		commits += " of " + m.Class
	}
	return "undefined (a run needs " + units.Count(m.MinCommits()) + commits + ")"
}

// Tail returns the share of the requests on which a latency says nothing. The mean counts as the median, and the maximum as p99.
func (m Metric) Tail() (share float64, isLatency bool) {
	switch m.Name {
	case Latency("mean").Name:
		return 0.5, true
	case Latency("max").Name:
		return outcome.MaxFailed, true
	default:
		p, ok := ParsePercentile(m.Name)
		return math.Round((100-p)*1e9) / 1e11, ok // 100 - 99.9 is slightly below 0.1
	}
}
