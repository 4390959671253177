package figures

import (
	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/caption"
	"interleave/reports/render/charts"
)

// Sensitivity draws a result of simulate sensitivity.
func Sensitivity(r *sensreport.Report) ([]File, error) {
	return filesOf(charts.Tornadoes(r), caption.SensitivityFile)
}
