package figures

import (
	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/caption"
	"interleave/reports/render/charts"
)

// Tuning draws a result of simulate tune.
func Tuning(r *tunereport.Report) ([]File, error) {
	var all []charts.Chart
	for _, g := range charts.Tuning(r) {
		all = append(all, g.Charts...)
	}
	return filesOf(all, caption.TuningFile)
}
