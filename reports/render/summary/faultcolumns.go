package summary

import (
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// A faultColumn is a column of the table of runs with faults.
type faultColumn struct {
	head string
	// cells returns the mean over the seeds, and the half-width of its confidence interval or "".
	cells func(*rank.Variant) (mean, half string)
}

const (
	baselineHead = "txn/s, no" + layout.NoBreak + "faults"
	overheadHead = "main overhead"
)

// faultColumns returns the columns that apply to the runs. If compared is set, they have baselines without faults.
func (s *screen) faultColumns(runs []*result.Result, compared bool) []faultColumn {
	some := func(holds func(*result.Result) bool) bool { return slices.ContainsFunc(runs, holds) }
	failures := some((*result.Result).HadFailures)
	deadlines := result.HasDeadlines(runs...)
	rateHead := s.By.Metric().Title() + " (txn/s)"
	if compared && !deadlines {
		rateHead = "txn/s, faults"
	}
	var all []faultColumn
	add := func(applies bool, head string, cells func(*rank.Variant) (mean, half string)) {
		if applies {
			all = append(all, faultColumn{head, cells})
		}
	}
	add(compared, baselineHead, availabilityCells(runtext.FaultFreeThroughput))
	add(true, rateHead, s.rateCells)
	add(some(func(r *result.Result) bool { return r.Availability.ThroughputLost != nil }), "lost", availabilityCells(runtext.ThroughputLost))
	add(deadlines, metric.Missed, availabilityCells(runtext.MissedShare))
	add(failures, runtext.UnavailableTime.Title, availabilityCells(runtext.UnavailableTime))
	// In an open loop, the degraded time is usually the rest of the time to recover.
	add(some(func(r *result.Result) bool { return !runset.JudgedByBacklog(r) }), runtext.DegradedTime.Title, availabilityCells(runtext.DegradedTime))
	add(failures, runtext.LongestFailover.Title, availabilityCells(runtext.LongestFailover))
	add(true, runtext.TimeToRecover.Title, availabilityCells(runtext.TimeToRecover))
	add(some(func(r *result.Result) bool { return r.RecoveryVerdict() == result.Collapsed }), overheadHead, overheadCells)
	add(!deadlines, "starved", func(v *rank.Variant) (mean, half string) { return starvedColumn.cell(v), "" })
	add(showsFailed(s.Comparison), metric.Failed, func(v *rank.Variant) (mean, half string) { return failedColumn.cell(v), "" })
	return all
}

func availabilityCells(m runtext.AvailabilityMetric) func(*rank.Variant) (mean, half string) {
	return func(v *rank.Variant) (mean, half string) {
		return runtext.AvailabilityCells(v.Runs, m)[0], runtext.AvailabilityHalfWidths(v.Runs, m)[0]
	}
}

func (s *screen) rateCells(v *rank.Variant) (mean, half string) {
	mean = units.Rate(v.Value.Mean)
	if slices.ContainsFunc(v.Runs, func(r *result.Result) bool { return r.Verdict.Failed() }) {
		mean = s.Style.Bad("FAILED")
	}
	if v.Value.Known() {
		half = "±" + units.Rate(v.Value.Half)
	}
	return mean, half
}

// overheadCells describes the seeds that collapsed.
func overheadCells(v *rank.Variant) (mean, half string) {
	if runs := runset.Unrecovered(v.Runs); runs != nil && runs[0].RecoveryVerdict() == result.Collapsed {
		mean = prose.Unbroken(finding.Overhead(runset.MeanBacklog(runs)))
	}
	return prose.OrNone(mean), ""
}

// intervalsBeside returns the row of a variant, with the half-width of each confidence interval after its mean.
func intervalsBeside(v *rank.Variant, columns []faultColumn) [][]string {
	rows := intervalsBelow(v, columns)
	for _, halves := range rows[1:] {
		for i, half := range halves {
			if i > 0 && half != "" {
				rows[0][i] += layout.NoBreak + half
			}
		}
	}
	return rows[:1]
}

// intervalsBelow returns the row of a variant and, if it has several seeds, one with its confidence intervals.
func intervalsBelow(v *rank.Variant, columns []faultColumn) [][]string {
	means, halves := []string{v.Name}, []string{layout.NoBreak + layout.NoBreak + prose.CIHead}
	for _, c := range columns {
		mean, half := c.cells(v)
		means, halves = append(means, mean), append(halves, half)
	}
	if len(v.Runs) > 1 && v.Value.Known() {
		return [][]string{means, halves}
	}
	return [][]string{means}
}
