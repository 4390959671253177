package stats

import (
	"math"
	"testing"

	"interleave/internal/testutil/oracle"
)

func TestStudentAbove(t *testing.T) {
	for df := 1; df <= 60; df++ {
		student := oracle.StudentsT{Sigma: 1, Nu: float64(df)}
		for _, x := range []float64{-3, -0.5, 0, 0.1, 1, 2.5, 6, 12} {
			want := student.Survival(x)
			if got := StudentAbove(x, df); math.Abs(got-want) > 1e-12 {
				t.Errorf("t above %v with %d degrees of freedom: %v, want %v", x, df, got, want)
			}
		}
		for _, p := range []float64{0.4, 0.1, 0.01, 0.0001} {
			want := student.Quantile(1 - p)
			if got := StudentQuantile(p, df); math.Abs(got/want-1) > 1e-6 {
				t.Errorf("above with probability %v, %d degrees of freedom: %v, want %v", p, df, got, want)
			}
		}
	}
}

func TestStudent(t *testing.T) {
	// Quantiles from a printed table.
	for df, want := range map[int]float64{1: 12.706, 10: 2.228, 30: 2.042, 40: 2.021, 60: 2.000, 63: 1.998} {
		if got := Student95(df); math.Abs(got-want) > 0.001 {
			t.Errorf("%d degrees of freedom: %v, want %v", df, got, want)
		}
	}
}

// Results store intervals that were computed with these values, so no bit of them may change.
func TestStudent95IsThePrintedTable(t *testing.T) {
	for i, want := range []float64{
		12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228,
		2.201, 2.179, 2.160, 2.145, 2.131, 2.120, 2.110, 2.101, 2.093, 2.086,
		2.080, 2.074, 2.069, 2.064, 2.060, 2.056, 2.052, 2.048, 2.045, 2.042,
	} {
		if got := Student95(i + 1); got != want {
			t.Errorf("%d degrees of freedom: %v, want %v", i+1, got, want)
		}
	}
}
