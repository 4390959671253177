package figures

import (
	"interleave/internal/analysis/tunereport"
	"interleave/internal/render/caption"
	"interleave/reports/charts"
)

// Tuning draws a result of simulate tune.
func Tuning(r *tunereport.Report) ([]File, error) {
	var all []charts.Chart
	for _, g := range charts.Tuning(r) {
		all = append(all, g.Charts...)
	}
	return filesOf(all, caption.TuningFile)
}
