package reports

import (
	"cmp"
	"math"
	"slices"
)

// falseAlarms is the share of comparisons that may call something worse although nothing but
// chance has changed it.
const falseAlarms = 0.01

// holmReject reports which null hypotheses to reject, with a family-wise error rate of at most
// alpha under any dependence between the tests (Holm 1979, A
// simple sequentially rejective multiple test procedure).
func holmReject(pValues []float64, alpha float64) []bool {
	order := make([]int, len(pValues))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(pValues[a], pValues[b]) })
	reject := make([]bool, len(pValues))
	for rank, i := range order {
		if pValues[i] > alpha/float64(len(pValues)-rank) {
			break
		}
		reject[i] = true
	}
	return reject
}

// studentAbove returns the probability that Student's t is above t (Abramowitz and Stegun
// 1964, 26.7.3 and 26.7.4).
func studentAbove(t float64, df int) float64 {
	angle := math.Atan(t / math.Sqrt(float64(df)))
	cos := math.Cos(angle)
	term, sum, from := 1.0, 0.0, 2
	if df%2 == 1 {
		term, from = cos, 3
	}
	for i := from; i <= df; i += 2 {
		sum += term
		term *= float64(i-1) / float64(i) * cos * cos
	}
	within := math.Sin(angle) * sum // how likely it is between -t and t
	if df%2 == 1 {
		within = (angle + within) * 2 / math.Pi
	}
	return (1 - within) / 2
}

// studentQuantile returns what Student's t is above with a probability below a half.
func studentQuantile(above float64, df int) float64 {
	low, high := 0.0, 1.0
	for studentAbove(high, df) > above {
		low, high = high, 2*high
	}
	for range 50 {
		if middle := (low + high) / 2; studentAbove(middle, df) > above {
			low = middle
		} else {
			high = middle
		}
	}
	return high
}
