package reports

import (
	"slices"

	"interleave/internal/base/units"
)

// AvailabilityMetric is one number that runs with faults are compared by.
type AvailabilityMetric struct {
	Name  string // in CSV
	Title string

	of     func(*Result) (value float64, defined bool)
	format func(float64) string
}

var (
	throughputLost  = availabilityMetric(&throughputLostMetric, formatLoss)
	unavailableTime = availabilityMetric(&unavailableMetric, floatTime)
	degradedTime    = availabilityMetric(&degradedMetric, floatTime)
	longestFailover = availabilityMetric(&failoverMetric, floatTime)
	timeToRecover   = availabilityMetric(&recoveryMetric, floatTime)
	faultFreeColumn = AvailabilityMetric{format: units.Rate, of: func(r *Result) (float64, bool) {
		if !r.Faulted() {
			return 0, false
		}
		rate := r.Availability.faultFreeThroughput()
		return rate, rate > 0
	}}
)

func availabilityMetric(d *definition, format func(float64) string) AvailabilityMetric {
	return AvailabilityMetric{d.Name, d.Title(), d.lookup, format}
}

// availabilityMetrics returns the metrics in the order of their columns.
func availabilityMetrics() []AvailabilityMetric {
	return []AvailabilityMetric{throughputLost, unavailableTime, longestFailover, timeToRecover, degradedTime}
}

// Mean returns the mean over the runs for which the metric is defined, for people and for
// programs. raw is empty if there is none.
func (m AvailabilityMetric) Mean(runs []*Result) (text, raw string) {
	if m.Name == timeToRecover.Name && slices.ContainsFunc(runs, (*Result).degraded) {
		return "still degraded", "" // a mean over the other runs would be too low
	}
	var sum, n float64
	for _, r := range runs {
		if v, defined := m.of(r); defined {
			sum, n = sum+v, n+1
		}
	}
	switch {
	case n == 0 && m.Name == timeToRecover.Name && slices.ContainsFunc(runs, (*Result).Faulted) && runs[0].Measured == nil:
		return "baseline too short", ""
	case n == 0:
		return "–", ""
	case sum == 0 && m.Name == timeToRecover.Name:
		return "no drop", plainNumber(0)
	case sum == 0 && m.Name == unavailableTime.Name:
		var resolution int64 // shorter outages cannot be told from normal gaps
		for _, r := range runs {
			if r.Faulted() {
				resolution = max(resolution, r.Availability.MinOutageNS)
			}
		}
		return "< " + units.Time(resolution), plainNumber(0)
	}
	return m.format(sum / n), plainNumber(sum / n)
}

// formatLoss writes a share that is negative if the run with faults was faster.
func formatLoss(x float64) string {
	if x <= -0.001 {
		return "−" + units.Share(-x)
	}
	return units.Share(max(x, 0))
}

func titles(metrics []AvailabilityMetric) (heads []string) {
	for _, m := range metrics {
		heads = append(heads, m.Title)
	}
	return heads
}

func cellsOf(runs []*Result, metrics ...AvailabilityMetric) (cells []string) {
	for _, m := range metrics {
		text, _ := m.Mean(runs)
		cells = append(cells, unbroken(text))
	}
	return cells
}

func lastingLossText(l *LastingLoss) string {
	return "throughput stayed at " + units.Rate(l.After) + "/s, down from " + units.Rate(l.Before) + "/s, because " + l.Cause
}
