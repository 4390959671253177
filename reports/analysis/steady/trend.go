package steady

import (
	"math"
	"time"

	"interleave/reports/analysis/stats"
	"interleave/reports/result/note"
)

// Transient is a first part of the window whose mean differs from that of the rest.
type Transient = note.Transient

// FindTransient detects an initial transient in the means of batches of the given length. The truncation point minimizes
// the standard error of the remaining mean (MSER: White 1997, An effective truncation heuristic for bias reduction in
// simulation output), within the first half of the window. There is a transient if the confidence interval of the
// remainder excludes the overall mean.
func FindTransient(values []float64, batch time.Duration) Transient {
	cut, least := 0, math.Inf(1)
	for i := range len(values)/2 + 1 {
		n := float64(len(values) - i)
		_, squares := stats.MeanAndSquares(values[i:])
		if e := squares / float64(n*n); e < least {
			cut, least = i, e
		}
	}
	all, _ := stats.MeanAndSquares(values)
	rest := stats.Series95(values[cut:])
	if cut == 0 || rest.Half != stats.NoInterval && math.Abs(all-rest.Mean) <= rest.Half {
		return Transient{}
	}
	before, _ := stats.MeanAndSquares(values[:cut])
	return Transient{Length: time.Duration(cut) * batch, Before: before, After: rest.Mean}
}

// AutocorrelationTime returns for how long a series of batches stays on one side of its mean, given their deviations from
// it. For a lag-1 autocorrelation of r, that is r/(1−r) batches. It returns 0 if the series varies by less than
// latencyPrecision. A queue at capacity is a random walk, for which this time grows with the run.
func AutocorrelationTime(deviations []float64, mean float64, batch time.Duration) time.Duration {
	n, r := float64(len(deviations)), stats.Autocorrelation(deviations)
	if _, squares := stats.MeanAndSquares(deviations); r <= 0 || math.Sqrt(squares/n) <= latencyPrecision*mean {
		return 0
	}
	return time.Duration(r / max(1-r, 1/n) * float64(batch))
}
