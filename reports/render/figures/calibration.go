package figures

import (
	"interleave/reports/analysis/calreport"
	"interleave/reports/render/caption"
	"interleave/reports/render/charts"
)

// Calibration draws a result of simulate calibrate.
func Calibration(r *calreport.Report) ([]File, error) {
	return filesOf(charts.Calibration(r), caption.CalibrationFile)
}
