package stats

import (
	"math"
	"testing"
)

// The differences 2, 1, -1, 6 and 3 have mean 2.2 and variance 6.7.
func TestPairedInterval(t *testing.T) {
	a, b := []float64{12, 15, 11, 19, 14}, []float64{10, 14, 12, 13, 11}
	const quantile = 4.6040949 // 0.995 of Student's t with 4 degrees of freedom
	mean, half := 2.2, quantile*math.Sqrt(6.7/5)
	if got := PairedInterval(a, b, 0.01); math.Abs(got.Mean-mean) > 1e-12 || math.Abs(got.Half-half) > 1e-6 {
		t.Errorf("got %v, want %v ± %v", got, mean, half)
	}
	if got := MeanInterval([]float64{0.1, 0.1, 0.1}, 0.05); got != (Interval{0.1, 0}) {
		t.Errorf("equal values: got %v", got)
	}
}
