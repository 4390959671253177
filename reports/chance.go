package reports

import (
	"cmp"
	"slices"

	"interleave/internal/analysis/stats"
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

func studentAbove(t float64, df int) float64 { return stats.StudentAbove(t, df) }

func studentQuantile(above float64, df int) float64 { return stats.StudentQuantile(above, df) }
