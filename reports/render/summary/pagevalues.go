package summary

import (
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// Values returns the main metrics of some runs of a view, and their availability if they have faults. Unlike the table
// of Answer, these have a row for every variant of every configuration.
func Values(v *rank.View, runs []*result.Result) []answer.Table {
	c := v.Part(runs)
	metrics := &pageTable{Comparison: c, view: v}
	metrics.addMetrics(metricColumn)
	if !c.Faulted() {
		return []answer.Table{metrics.byRow(len(runs))}
	}
	faults := &pageTable{Comparison: c.OnlyFaulted(), view: v}
	faults.addFaults(newScreen(c, prose.Printer{}))
	return []answer.Table{faults.byRow(len(runs)), metrics.byRow(len(runs))}
}
