package stats

import (
	"cmp"
	"math"
	"slices"
)

// Holm reports which null hypotheses to reject, with a family-wise error rate of at most alpha under
// any dependence between the tests (Holm 1979, A simple sequentially rejective multiple test procedure).
func Holm(pValues []float64, alpha float64) []bool {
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

// HodgesLehmann estimates the center of one or more values as the median of their pairwise means
// (Hodges and Lehmann 1963), which outliers hardly affect. low and high bound the confidence interval
// of Wilcoxon's signed-rank test, with an error probability of level on each side. If there are too few
// values for that level, ok is false, and low and high are the smallest and the largest value.
func HodgesLehmann(values []float64, level float64) (center, low, high float64, ok bool) {
	var means []float64 // of each pair, and of each value with itself
	for i := range values {
		for j := range i + 1 {
			means = append(means, (values[i]+values[j])/2)
		}
	}
	slices.Sort(means)
	critical := signedRank(len(values), level)
	end := max(critical, 1) - 1
	return Median(means), means[end], means[len(means)-1-end], critical > 0
}

// signedRank returns the smallest w for which P(W ≤ w) exceeds level, where W is Wilcoxon's
// signed-rank statistic of n values under the null hypothesis. It is 0 if n is too small for the level.
func signedRank(n int, level float64) int {
	ways := make([]float64, n*(n+1)/2+1) // the number of subsets of the ranks with each sum
	ways[0] = 1
	for rank := 1; rank <= n; rank++ {
		for sum := len(ways) - 1; sum >= rank; sum-- {
			ways[sum] += ways[sum-rank]
		}
	}
	below, all := 0.0, math.Pow(2, float64(n))
	for sum, w := range ways {
		if below += w; below > level*all {
			return sum
		}
	}
	return len(ways)
}
