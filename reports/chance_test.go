package reports

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/stat/distuv"
)

func TestStudentAbove(t *testing.T) {
	for df := 1; df <= 60; df++ {
		want := distuv.StudentsT{Sigma: 1, Nu: float64(df)}
		for _, x := range []float64{-3, -0.5, 0, 0.1, 1, 2.5, 6, 12} {
			if got := studentAbove(x, df); math.Abs(got-want.Survival(x)) > 1e-12 {
				t.Errorf("t above %v with %d degrees of freedom: %v, want %v", x, df, got, want.Survival(x))
			}
		}
		for _, p := range []float64{0.4, 0.1, 0.01, 0.0001} {
			if got := studentQuantile(p, df); math.Abs(got/want.Quantile(1-p)-1) > 1e-6 {
				t.Errorf("above with probability %v, %d degrees of freedom: %v, want %v", p, df, got, want.Quantile(1-p))
			}
		}
	}
}

// TestHolm is the procedure by hand: the bounds are 0.01/4, 0.01/3, 0.01/2 and 0.01.
func TestHolm(t *testing.T) {
	for _, c := range []struct {
		chances []float64
		want    []bool
	}{
		{nil, []bool{}},
		{[]float64{0.009}, []bool{true}},
		{[]float64{0.009, 0.002, 0.5, 0.003}, []bool{false, true, false, true}},
		{[]float64{0.003, 0.003, 0.003, 0.003}, []bool{false, false, false, false}}, // the first stops it
		{[]float64{0.009, 0.001, 0.004, 0.003}, []bool{true, true, true, true}},
	} {
		if got := holmReject(c.chances, 0.01); !slices.Equal(got, c.want) {
			t.Errorf("%v: %v, want %v", c.chances, got, c.want)
		}
	}
}
