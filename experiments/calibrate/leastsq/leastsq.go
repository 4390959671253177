// Package leastsq solves small nonlinear least-squares problems whose residuals are expensive and slightly noisy,
// and estimates how well the residuals determine each unknown.
//
// The method is Gauss-Newton with a ridge term and step halving.
// Derivatives are finite differences over a wide step, so that noise does not dominate them. The
// constants suit unknowns and residuals that are logarithms.
package leastsq

import (
	"math"
	"slices"
)

// Residuals returns the residuals at each of several points. It may evaluate the points in parallel.
type Residuals func(points ...[]float64) ([][]float64, error)

const (
	differenceStep = 0.4       // of a finite difference
	maxStep        = math.Ln10 // of one unknown in one iteration
	tolerance      = 0.003     // a step below this ends the search
	// reuseBelow is the distance within which the last Jacobian is used again.
	reuseBelow    = 0.15
	maxIterations = 15
	maxHalvings   = 4
	// ridge keeps a step finite if unknowns are collinear or have no effect.
	ridge = 1e-3
)

// Solution is a point and its residuals.
type Solution struct {
	X, Residuals []float64
	Converged    bool // false if the search ran out of iterations
}

// Minimize searches from start for the unknowns that minimize the sum of squared residuals. Each stays
// between -bound and bound.
func Minimize(f Residuals, start []float64, bound float64) (Solution, error) {
	s, n := Solution{X: start}, len(start)
	var jacobian Jacobian
	moved := math.Inf(1) // since the Jacobian was computed
	for range maxIterations {
		if moved > reuseBelow {
			all, err := f(append(neighbours(s.X, differenceStep), s.X)...)
			if err != nil {
				return s, err
			}
			s.Residuals, moved = all[n], 0
			jacobian = differences(all[:n], slices.Repeat(all[n:], n), differenceStep)
		}
		next, err := lineSearch(f, s, jacobian.step(s, bound), bound)
		if err != nil {
			return s, err
		}
		step := distance(s.X, next.X)
		if s, moved = next, moved+step; step == 0 {
			s.Converged = true
			break
		}
	}
	return s, nil
}

// lineSearch returns the first point along step that improves on s, or else s.
func lineSearch(f Residuals, s Solution, step []float64, bound float64) (Solution, error) {
	longest := distance(step, make([]float64, len(step)))
	for i := range maxHalvings {
		x := make([]float64, len(step))
		for j := range x {
			// The first trial limits each unknown separately, so that one with little effect does not hold back
			// the others. Later trials keep the direction, which is one of descent.
			move := min(max(step[j], -maxStep), maxStep)
			if i > 0 {
				move = math.Ldexp(step[j]*min(1, maxStep/longest), -i)
			}
			x[j] = min(max(s.X[j]+move, -bound), bound)
		}
		if longest < tolerance || distance(x, s.X) < tolerance {
			break
		}
		r, err := f(x)
		if err != nil {
			return s, err
		}
		if dot(r[0], r[0]) < dot(s.Residuals, s.Residuals) {
			return Solution{X: x, Residuals: r[0]}, nil
		}
	}
	return s, nil
}

// neighbours returns x with each unknown in turn moved by step.
func neighbours(x []float64, step float64) [][]float64 {
	points := make([][]float64, len(x))
	for j := range x {
		points[j] = slices.Clone(x)
		points[j][j] += step
	}
	return points
}

// distance is the largest difference between two points in any unknown.
func distance(a, b []float64) (d float64) {
	for i := range a {
		d = max(d, math.Abs(a[i]-b[i]))
	}
	return d
}

func dot(a, b []float64) (sum float64) {
	for i := range a {
		sum += float64(a[i] * b[i])
	}
	return sum
}
