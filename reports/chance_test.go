package reports

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/mathext"
)

// For x ≥ 0, Student's t with ν degrees of freedom has P(T > x) = I(ν/(ν+x²); ν/2, 1/2) / 2, where I is
// the regularized incomplete beta function.
func TestStudentAbove(t *testing.T) {
	for df := 1; df <= 60; df++ {
		nu := float64(df)
		for _, x := range []float64{-3, -0.5, 0, 0.1, 1, 2.5, 6, 12} {
			want := mathext.RegIncBeta(nu/2, 0.5, nu/(nu+x*x)) / 2
			if x < 0 {
				want = 1 - want
			}
			if got := studentAbove(x, df); math.Abs(got-want) > 1e-12 {
				t.Errorf("t above %v with %d degrees of freedom: %v, want %v", x, df, got, want)
			}
		}
		for _, p := range []float64{0.4, 0.1, 0.01, 0.0001} {
			want := math.Sqrt(nu/mathext.InvRegIncBeta(nu/2, 0.5, 2*p) - nu)
			if got := studentQuantile(p, df); math.Abs(got/want-1) > 1e-6 {
				t.Errorf("above with probability %v, %d degrees of freedom: %v, want %v", p, df, got, want)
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
