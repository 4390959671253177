// Package stats has the statistics that the simulator uses: means, confidence intervals, Student's t
// distribution and hypothesis tests. Its functions take numbers, and know nothing of runs.
//
// Whatever enters a result must have the same bits on every processor, and in every release that
// writes the same digests. [MeanAndSquares], [Mean95], [Series95], [Ratio95], [Student95], [WilsonHalf]
// and [Jain] guarantee that. The others may differ between processors in the last bit.
package stats

import (
	"math"
	"slices"
)

// Ratio returns a/b, or 0 if b is 0.
func Ratio[A, B ~int | ~int64 | ~uint64 | ~float64](a A, b B) float64 {
	if b == 0 {
		return 0
	}
	return float64(a) / float64(b)
}

// MeanAndSquares returns the mean of one or more values, and the sum of their squared deviations from it.
func MeanAndSquares(values []float64) (mean, squares float64) {
	for _, x := range values {
		mean += x
	}
	mean /= float64(len(values))
	for _, x := range values {
		d := x - mean
		squares += float64(d * d)
	}
	return mean, squares
}

// MeanAndError returns the mean and its standard error. Each is 0 if there are too few values.
//
// Unlike [MeanAndSquares], it uses Welford's method, which is exact for equal values: a metric that
// does not vary has a standard error of 0.
func MeanAndError(values []float64) (mean, standardError float64) {
	n, squares := 0.0, 0.0
	for _, v := range values {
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

// Median returns the median of one or more values.
func Median[T ~int64 | ~float64](values []T) T {
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// Jain returns Jain's fairness index (Σx)² / (n·Σx²), or nil if all values are 0 (Jain, Chiu and
// Hawe 1984).
func Jain(x []uint64) *float64 {
	var sum, squares float64
	for _, v := range x {
		sum += float64(v)
		squares += float64(float64(v) * float64(v))
	}
	if squares == 0 {
		return nil
	}
	j := float64(sum*sum) / float64(float64(len(x))*squares)
	return &j
}
