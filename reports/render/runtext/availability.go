package runtext

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// AvailabilityMetric is a metric of runs with faults, as a column of a table.
type AvailabilityMetric struct {
	Name  string // the name in CSV
	Title string

	of     func(*result.Result) (value float64, defined bool)
	format func(float64) string
}

// The columns of the tables of runs with faults.
var (
	ThroughputLost      = availabilityMetric(&result.ThroughputLostMetric, formatLoss)
	UnavailableTime     = availabilityMetric(&result.UnavailableMetric, prose.Time)
	DegradedTime        = availabilityMetric(&result.DegradedMetric, prose.Time)
	LongestFailover     = availabilityMetric(&result.FailoverMetric, prose.Time)
	TimeToRecover       = availabilityMetric(&result.RecoveryMetric, prose.Time)
	MissedShare         = availabilityMetric(&result.MissedMetric, units.Share)
	FaultFreeThroughput = AvailabilityMetric{format: units.Rate, of: func(r *result.Result) (float64, bool) {
		if !r.Faulted() {
			return 0, false
		}
		rate := r.Availability.FaultFreeThroughput()
		return rate, rate > 0
	}}
)

func availabilityMetric(d *result.Definition, format func(float64) string) AvailabilityMetric {
	return AvailabilityMetric{d.Name, d.Title(), d.Lookup, format}
}

// AvailabilityMetrics returns the metrics in the order of their columns.
func AvailabilityMetrics() []AvailabilityMetric {
	return []AvailabilityMetric{ThroughputLost, UnavailableTime, LongestFailover, TimeToRecover, DegradedTime}
}

// Mean returns the mean over the runs for which the metric is defined, as display text and as a plain
// number. raw is empty if there is no mean.
func (m AvailabilityMetric) Mean(runs []*result.Result) (text, raw string) {
	if worst := runset.Unrecovered(runs); m.Name == TimeToRecover.Name && worst != nil {
		return verdictCell(worst, len(runs)), "" // a mean over only the runs that recovered would be too low
	}
	values := m.values(runs)
	n, mean := len(values), stats.Mean95(values).Mean
	switch {
	case n == 0 && m.Name == TimeToRecover.Name && slices.ContainsFunc(runs, func(r *result.Result) bool { return r.RecoveryVerdict() == result.NoBaseline }):
		return "baseline too short", ""
	case n == 0, m.Name == UnavailableTime.Name && !slices.ContainsFunc(runs, (*result.Result).HadFailures):
		return "–", ""
	case mean == 0 && m.Name == TimeToRecover.Name:
		return dropCell(runs), units.Exact(0)
	case mean == 0 && m.Name == UnavailableTime.Name:
		var resolution int64 // shorter outages are indistinguishable from normal gaps
		for _, r := range runs {
			if r.Faulted() {
				resolution = max(resolution, r.Availability.MinOutageNS)
			}
		}
		return "< " + units.Time(resolution), units.Exact(0)
	}
	return m.format(mean), units.Exact(mean)
}

// dropCell gives the mean size of the drops in runs that never fell far enough to have a time to recover.
func dropCell(runs []*result.Result) string {
	var drops []float64
	for _, r := range runs {
		if r.Faulted() && r.Availability.SignificantDrop() > 0 {
			drops = append(drops, r.Availability.SignificantDrop())
		}
	}
	if drops == nil {
		return "no drop"
	}
	return units.Share(stats.Mean95(drops).Mean) + " drop"
}

// verdictCell formats the state in which some of a number of seeds ended, as in "4 of 5 collapsed".
func verdictCell(runs []*result.Result, seeds int) string {
	switch state := runs[0].RecoveryVerdict(); {
	case seeds > 1:
		return fmt.Sprintf("%d of %d %s", len(runs), seeds, state)
	case state == result.Draining, state == result.StillDegraded:
		return "still " + string(state)
	default:
		return string(state)
	}
}

// values returns the metric in the runs for which it is defined.
func (m AvailabilityMetric) values(runs []*result.Result) (values []float64) {
	for _, r := range runs {
		if v, defined := m.of(r); defined {
			values = append(values, v)
		}
	}
	return values
}

// halfWidth formats the half-width of the confidence interval of Mean over the seeds. It returns "" if there is none, or
// if the mean is shown in words.
func (m AvailabilityMetric) halfWidth(runs []*result.Result) string {
	values := m.values(runs)
	i := runset.IntervalOver(runs, values)
	if _, raw := m.Mean(runs); raw == "" || len(values) < 2 || !i.Known() || i.Mean == 0 {
		return ""
	}
	return "±" + prose.Unbroken(m.format(i.Half))
}

// AvailabilityHalfWidths returns a cell with the half-width of each of AvailabilityCells, or "" where it has none.
func AvailabilityHalfWidths(runs []*result.Result, metrics ...AvailabilityMetric) (cells []string) {
	for _, m := range metrics {
		cells = append(cells, m.halfWidth(runs))
	}
	return cells
}

// formatLoss formats a share of throughput lost, which is negative if the run with faults was faster.
func formatLoss(x float64) string {
	if x < 0 && units.Visible(x) {
		return "−" + units.Share(-x)
	}
	return units.Share(max(x, 0))
}

// AvailabilityHeads returns the column headings of the metrics.
func AvailabilityHeads(metrics []AvailabilityMetric) (heads []string) {
	for _, m := range metrics {
		heads = append(heads, m.Title)
	}
	return heads
}

// AvailabilityCells returns a cell with the mean of each metric over the runs.
func AvailabilityCells(runs []*result.Result, metrics ...AvailabilityMetric) (cells []string) {
	for _, m := range metrics {
		text, _ := m.Mean(runs)
		cells = append(cells, prose.Unbroken(text))
	}
	return cells
}

// AvailabilityIntervals is like AvailabilityCells, but a mean over seeds is followed by its half-width.
func AvailabilityIntervals(runs []*result.Result, metrics ...AvailabilityMetric) []string {
	cells := AvailabilityCells(runs, metrics...)
	for i, half := range AvailabilityHalfWidths(runs, metrics...) {
		cells[i] = strings.TrimSpace(cells[i] + " " + half)
	}
	return cells
}
