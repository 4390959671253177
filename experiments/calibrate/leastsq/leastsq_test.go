package leastsq

import (
	"errors"
	"io"
	"math"
	"slices"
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
		s, err := Minimize(additive(weights, costs, &n), []float64{0, 0}, math.Log(1000))
		if err != nil || !s.Converged || distance(s.X, []float64{math.Log(costs[0]), math.Log(costs[1])}) > 0.01 || n > 30 {
			t.Errorf("%v: got %+v after %d evaluations (%v)", costs, s, n, err)
		}
	}
}

func TestMinimizeBeginsAtItsStart(t *testing.T) {
	n, root := 0, []float64{math.Log(30)}
	if s, err := Minimize(additive([][]float64{{1}}, []float64{30}, &n), root, 9); err != nil || s.X[0] != root[0] || n > 2 {
		t.Errorf("got %+v after %d evaluations (%v), want the start after its derivative", s, n, err)
	}
}

func TestMinimizeStopsAtTheBound(t *testing.T) {
	if s, err := Minimize(additive([][]float64{{1}}, []float64{1e6}, new(int)), []float64{0}, 3); err != nil || s.X[0] != 3 || !s.Converged {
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

// The slope is (y₃ − y₁)/2, and the intercept (4y₁ + y₂ − 2y₃)/3. A residual has the opposite sign of y.
func TestInfluenceAndClosestUnknown(t *testing.T) {
	u := Jacobian{{1, 1, 1}, {1, 2, 3}}.Uncertainties()
	wantNear(t, slices.Concat(u[0].Influence, u[1].Influence), -4.0/3, -1.0/3, 2.0/3, 0.5, 0, -0.5)
	// The estimates are y₁ − y₂ − 2y₃, 100y₂, y₃ and y₄. The first has the largest covariance with the second, but the
	// largest correlation with the third.
	var closest []float64
	for _, u := range (Jacobian{{1, 0, 0, 0}, {0.01, 0.01, 0, 0}, {2, 0, 1, 0}, {0, 0, 0, 1}}).Uncertainties() {
		closest = append(closest, float64(u.Closest))
	}
	wantNear(t, closest, 2, 0, 0, -1)
}

func wantNear(t *testing.T, got []float64, want ...float64) {
	t.Helper()
	if !slices.EqualFunc(got, want, func(a, b float64) bool { return math.Abs(a-b) < 1e-6 }) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// pointwise evaluates f at each point, and appends the point's coordinates to visited.
func pointwise(visited *[]float64, f func(x []float64) []float64) Residuals {
	return func(points ...[]float64) (all [][]float64, _ error) {
		for _, x := range points {
			*visited = append(*visited, x...)
			all = append(all, f(x))
		}
		return all, nil
	}
}

func TestCentralDifferencesAreExactForQuadratics(t *testing.T) {
	f := pointwise(new([]float64), func(x []float64) []float64 { return []float64{x[0] * x[0], -5 * x[0] * x[1]} })
	j, err := JacobianAt(f, []float64{3, 2})
	if err != nil {
		t.Fatal(err)
	}
	wantNear(t, append(slices.Concat(j...), j.Effect(0)), 6, -10, 0, -15, 10)
}

func TestStepHoldsAnUnknownAtItsBound(t *testing.T) {
	const free = 2 / 4.001 // Jᵀr / (JᵀJ + ridge)
	for _, c := range []struct{ x, residual, want float64 }{{3, -1, 0}, {3, 1, -free}, {-3, 1, 0}, {-3, -1, free}, {2, -1, free}} {
		wantNear(t, Jacobian{{2}}.step(Solution{X: []float64{c.x}, Residuals: []float64{c.residual}}, 3), c.want)
	}
}

// No point is better than the start, so the search makes all of its trials.
func TestLineSearchTrials(t *testing.T) {
	const m = math.Ln10
	for _, c := range []struct {
		bound      float64
		step, want []float64
	}{
		{9, []float64{-2 * m, 1}, []float64{-m, 1, -m / 2, 0.25, -m / 4, 0.125, -m / 8, 0.0625}},
		{9, []float64{0.006, 0}, []float64{0.006, 0, 0.003, 0}},
		{9, []float64{0.003, 0}, []float64{0.003, 0}},
		{9, []float64{0.0029, 0}, nil},
		{0.5, []float64{2, -1}, []float64{0.5, -0.5, 0.5, -0.5, 0.5, -0.25, 0.25, -0.125}},
	} {
		var visited []float64
		start := Solution{X: []float64{0, 0}, Residuals: []float64{1}}
		s, _ := lineSearch(pointwise(&visited, func([]float64) []float64 { return start.Residuals }), start, c.step, c.bound)
		wantNear(t, visited, c.want...)
		wantNear(t, s.X, 0, 0)
	}
}

// A line takes two evaluations for its slope and one for the step. After a long step, the slope is measured again.
func TestEvaluationsOfALine(t *testing.T) {
	for root, want := range map[float64]int{0.14: 3, 0.16: 5, 100: 15 * 3} {
		var visited []float64
		s, err := Minimize(pointwise(&visited, func(x []float64) []float64 { return []float64{x[0] - root} }), []float64{0}, 1000)
		if err != nil || len(visited) != want || s.Converged != (root < 100) {
			t.Errorf("root %v: %+v after %d evaluations, want %d (%v)", root, s, len(visited), want, err)
		}
	}
}

func TestFailedEvaluationEndsTheSearch(t *testing.T) {
	for _, failing := range []int{1, 2} { // the number of points in a trial, and in a derivative
		f := func(points ...[]float64) ([][]float64, error) {
			if len(points) == failing {
				return nil, io.EOF
			}
			return [][]float64{{2}, {1}}, nil
		}
		if _, err := Minimize(f, []float64{0}, 9); !errors.Is(err, io.EOF) {
			t.Errorf("%d points fail: %v", failing, err)
		}
	}
}
