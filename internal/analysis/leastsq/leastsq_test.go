package leastsq

import (
	"math"
	"testing"
)

// additive returns the log residuals of times that are weighted sums of costs, and counts the evaluations.
func additive(weights [][]float64, costs []float64, evaluations *int) Residuals {
	return func(points ...[]float64) (all [][]float64, _ error) {
		for _, x := range points {
			*evaluations++
			var r []float64
			for _, w := range weights {
				trial := make([]float64, len(x))
				for j := range x {
					trial[j] = math.Exp(x[j])
				}
				r = append(r, math.Log(dot(w, trial)/dot(w, costs)))
			}
			all = append(all, r)
		}
		return all, nil
	}
}

func TestMinimizeRecoversCosts(t *testing.T) {
	weights := [][]float64{{1, 0.1}, {1, 1}, {0.1, 1}}
	for _, costs := range [][]float64{{1, 1}, {0.03, 0.1}, {30, 2}, {0.2, 5}} {
		n := 0
		s, err := Minimize(additive(weights, costs, &n), 2, math.Log(1000))
		if err != nil || !s.Converged || distance(s.X, []float64{math.Log(costs[0]), math.Log(costs[1])}) > 0.01 || n > 30 {
			t.Errorf("%v: got %+v after %d evaluations (%v)", costs, s, n, err)
		}
	}
}

func TestMinimizeStopsAtTheBound(t *testing.T) {
	if s, err := Minimize(additive([][]float64{{1}}, []float64{1e6}, new(int)), 1, 3); err != nil || s.X[0] != 3 || !s.Converged {
		t.Errorf("got %+v (%v)", s, err)
	}
}

// For a straight line through x = 1, 2 and 3, the inverse of XᵀX has the diagonal 7/3 and 1/2.
func TestUncertaintiesOfARegressionLine(t *testing.T) {
	u := Jacobian{{1, 1, 1}, {1, 2, 3}}.Uncertainties()
	got := []float64{u[0].StandardError, u[1].StandardError, u[0].Inflation, float64(u[0].Closest)}
	if want := []float64{math.Sqrt(7.0 / 3), math.Sqrt(0.5), 7, 1}; distance(got, want) > 1e-6 {
		t.Errorf("got %v, want %v", got, want)
	}
}
