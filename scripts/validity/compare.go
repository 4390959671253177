package main

import (
	"slices"

	"interleave/experiments/calibrate"
	"interleave/experiments/search"
	"interleave/reports"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

var (
	comparedThroughput, comparedAborts = metricNamed("throughput"), metricNamed("abort_ratio")
	comparedP99, comparedOutage        = metricNamed("p99"), metricNamed("longest_outage")
)

func metricNamed(name string) metric.Metric { return result.KnownMetrics().MustParse(name) }

// measuredCell is a combination of settings that was measured once or several times, with its prediction.
type measuredCell struct {
	calreport.Row
	spec    *spec.Run
	columns []string // of its first measurement
}

// compare is simulate calibrate without --fit.
func compare(name, table, specText string, ignore []string, execute search.Executor) ([]measuredCell, error) {
	return fitAndCompare(name, table, specText, calibrate.Options{Ignore: ignore}, execute)
}

// fitAndCompare is simulate calibrate.
func fitAndCompare(name, table, specText string, o calibrate.Options, execute search.Executor) ([]measuredCell, error) {
	plan, err := calibrate.New(name, table, calibrate.NewSource(specText), o)
	if err != nil {
		return nil, err
	}
	report, err := plan.Run(execute)
	if err != nil {
		return nil, err
	}
	cells := make([]measuredCell, len(report.Rows))
	for i := range cells {
		cells[i].Row = report.Rows[i]
		cells[i].spec, cells[i].columns = plan.Row(i)
	}
	return cells, nil
}

// tolerating returns an executor under which any other verdict than ok and the given ones is an error.
func tolerating(verdicts ...reports.Verdict) search.Executor {
	return func(_ string, jobs []pool.Job) ([]*reports.Result, error) { return executeJobs(jobs, verdicts) }
}

// selected returns the cells that keep accepts.
func selected(cells []measuredCell, keep func(*measuredCell) bool) []measuredCell {
	return slices.DeleteFunc(slices.Clone(cells), func(c measuredCell) bool { return !keep(&c) })
}

func accuracyOf(cells []measuredCell, m metric.Metric) calreport.Accuracy {
	return calreport.AccuracyOf(reportRows(cells), m)
}

func reportRows(cells []measuredCell) []calreport.Row {
	rows := make([]calreport.Row, len(cells))
	for i := range cells {
		rows[i] = cells[i].Row
	}
	return rows
}

// within reports whether the cell's error in a metric is at most tolerance.
func (c *measuredCell) within(m metric.Metric, tolerance float64) bool {
	e, defined := c.Error(m)
	return defined && -tolerance <= e && e <= tolerance
}
