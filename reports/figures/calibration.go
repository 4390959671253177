package figures

import (
	"interleave/internal/analysis/calreport"
	"interleave/internal/render/caption"
	"interleave/reports/charts"
)

// Calibration draws a result of simulate calibrate.
func Calibration(r *calreport.Report) ([]File, error) {
	return filesOf(charts.Calibration(r), caption.CalibrationFile)
}
