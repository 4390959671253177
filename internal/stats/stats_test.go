package stats

import (
	"math"
	"testing"

	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"
)

func TestPairedIntervalAgreesWithGonum(t *testing.T) {
	a, b := []float64{12, 15, 11, 19, 14}, []float64{10, 14, 12, 13, 11}
	mean, deviation := stat.MeanStdDev([]float64{2, 1, -1, 6, 3}, nil)
	half := distuv.StudentsT{Sigma: 1, Nu: 4}.Quantile(0.995) * deviation / math.Sqrt(5)
	if got := PairedInterval(a, b, 0.01); math.Abs(got.Mean-mean) > 1e-12 || math.Abs(got.Half-half) > 1e-6 {
		t.Errorf("got %v, want %v ± %v", got, mean, half)
	}
	if got := MeanInterval([]float64{0.1, 0.1, 0.1}, 0.05); got != (Interval{0.1, 0}) {
		t.Errorf("equal values: got %v", got)
	}
}
