//go:build slow

package calibrate

import (
	"math"
	"testing"

	"interleave/reports/analysis/calreport"
)

func TestCostsAreRecoveredOrRefused(t *testing.T) {
	determined, missed := 0, 0
	for seed := range uint64(30) {
		cpu, fsync := []float64{0.3, 1, 3}[seed%3], []float64{0.5, 2}[seed%2]
		text := measuredWith(cpu, fsync, 0.05, seed, 1, 1, 1, 2, 2, 200, 200, 400, 400, 400)
		_, r := calibrated(t, text, Options{Fit: []string{"cpu,fsync"}}, formula)
		for name, want := range map[string]float64{"cpu": cpu, "fsync": fsync} {
			if _, uncertain := r.Uncertain[name]; !uncertain {
				if determined++; math.Abs(r.Fitted[name]/want-1) > calreport.Precision {
					missed++
				}
			}
		}
	}
	if determined < 40 || missed > 1 {
		t.Errorf("%d of 60 costs are determined, and %d of those are off by over 10%%", determined, missed)
	}
}
