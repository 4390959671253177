package figures

import (
	"interleave/internal/analysis/sensreport"
	"interleave/internal/render/caption"
	"interleave/reports/charts"
)

// Sensitivity draws a result of simulate sensitivity.
func Sensitivity(r *sensreport.Report) ([]File, error) {
	return filesOf(charts.Tornadoes(r), caption.SensitivityFile)
}
