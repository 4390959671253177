// Package stats has Student's t distribution and the confidence intervals that follow from it.
package stats

import "math"

// Interval is a mean with the half width of a confidence interval.
type Interval struct {
	Mean float64 `json:"mean"`
	Half float64 `json:"half_width"`
}

// MeanAndError returns the mean and its standard error. Each is 0 if the values are too few.
func MeanAndError(values []float64) (mean, standardError float64) {
	n, squares := 0.0, 0.0
	for _, v := range values { // Welford's method is exact for equal values
		n++
		d := v - mean
		mean += d / n
		squares += float64(d * (v - mean))
	}
	if n < 2 {
		return mean, 0
	}
	return mean, math.Sqrt(squares / (n - 1) / n)
}

// MeanInterval returns the two-sided interval that misses the true mean with probability alpha.
// REQUIRES: two or more independent values.
func MeanInterval(values []float64, alpha float64) Interval {
	mean, standardError := MeanAndError(values)
	return Interval{mean, StudentQuantile(alpha/2, len(values)-1) * standardError}
}

// PairedInterval is MeanInterval of the differences a[i] − b[i].
func PairedInterval(a, b []float64, alpha float64) Interval {
	differences := make([]float64, len(a))
	for i := range a {
		differences[i] = a[i] - b[i]
	}
	return MeanInterval(differences, alpha)
}
