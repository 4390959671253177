package leastsq

import (
	"math"
	"slices"
)

// Jacobian holds derivatives: element [j][i] is that of residual i with respect to unknown j.
type Jacobian [][]float64

// JacobianAt estimates the derivatives at x by central differences.
func JacobianAt(f Residuals, x []float64) (Jacobian, error) {
	all, err := f(slices.Concat(neighbours(x, differenceStep), neighbours(x, -differenceStep))...)
	if err != nil {
		return nil, err
	}
	return differences(all[:len(x)], all[len(x):], 2*differenceStep), nil
}

func differences(above, below [][]float64, step float64) Jacobian {
	jacobian := make(Jacobian, len(above))
	for j := range above {
		for i := range above[j] {
			jacobian[j] = append(jacobian[j], (above[j][i]-below[j][i])/step)
		}
	}
	return jacobian
}

// Effect returns the largest magnitude among the derivatives with respect to an unknown.
func (jacobian Jacobian) Effect(unknown int) float64 {
	return distance(jacobian[unknown], make([]float64, len(jacobian[unknown])))
}

// step returns the Gauss-Newton step from s. It holds an unknown that is at a bound and would cross it.
func (jacobian Jacobian) step(s Solution, bound float64) []float64 {
	free := slices.Clone(jacobian)
	gradient := make([]float64, len(free))
	for j := range free {
		if gradient[j] = dot(free[j], s.Residuals); math.Abs(s.X[j]) == bound && gradient[j]*s.X[j] < 0 {
			free[j], gradient[j] = make([]float64, len(s.Residuals)), 0
		}
	}
	step := make([]float64, len(free))
	for j, row := range free.normalInverse(ridge) {
		step[j] = -dot(row, gradient)
	}
	return step
}

// Uncertainty describes how well independent residuals of equal variance determine one unknown.
type Uncertainty struct {
	// StandardError is in units of the residuals' standard deviation.
	StandardError float64
	// Inflation is the variance inflation factor: how many times smaller the variance would be if the other unknowns
	// were known.
	Inflation float64
	// Closest is the other unknown whose estimate is most correlated with this one, or -1.
	Closest int
	// Influence is the derivative of the estimate with respect to an error in each residual.
	Influence []float64
}

// Uncertainties returns the uncertainty of each unknown, from the linearized covariance.
func (jacobian Jacobian) Uncertainties() []Uncertainty {
	const regularization = 1e-9 // gives an undetermined unknown a huge variance instead of an infinite one
	covariance := jacobian.normalInverse(regularization)
	all := make([]Uncertainty, len(jacobian))
	for j, row := range covariance {
		all[j] = Uncertainty{math.Sqrt(row[j]), row[j] * dot(jacobian[j], jacobian[j]), -1, make([]float64, len(jacobian[j]))}
		for k, derivatives := range jacobian {
			for i, d := range derivatives {
				all[j].Influence[i] -= float64(row[k] * d)
			}
		}
		strongest := 0.0
		for k := range row {
			if correlation := math.Abs(row[k]) / math.Sqrt(row[j]*covariance[k][k]); k != j && correlation > strongest {
				all[j].Closest, strongest = k, correlation
			}
		}
	}
	return all
}

// normalInverse returns the inverse of JᵀJ + λI, by Gauss-Jordan elimination. The matrix is positive definite, so
// it needs no pivoting.
func (jacobian Jacobian) normalInverse(lambda float64) [][]float64 {
	n := len(jacobian)
	rows := make([][]float64, n)
	for j := range rows {
		rows[j] = make([]float64, 2*n)
		for k := range n {
			rows[j][k] = dot(jacobian[j], jacobian[k])
		}
		rows[j][j] += lambda
		rows[j][n+j] = 1
	}
	for j, pivotRow := range rows {
		pivot := pivotRow[j]
		for k := range pivotRow {
			pivotRow[k] /= pivot
		}
		for i, row := range rows {
			if factor := row[j]; i != j {
				for k := range row {
					row[k] -= float64(factor * pivotRow[k])
				}
			}
		}
	}
	for j := range rows {
		rows[j] = rows[j][n:]
	}
	return rows
}
