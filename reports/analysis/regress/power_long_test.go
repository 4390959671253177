//go:build long

package regress

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// noisyRuns draws one run for each seed. Its throughput is the mean of 20 independent batches, and has the standard
// deviation sd.
func noisyRuns(random *rand.Rand, seeds int, mean, sd float64, intervals bool) (runs []*result.Result) {
	const batches, sqrtBatches = 20, 4.4721
	for seed := range seeds {
		values := make([]float64, batches)
		for i := range values {
			values[i] = mean + sd*sqrtBatches*random.NormFloat64()
		}
		throughput := stats.Mean95(values)
		if !intervals {
			throughput.Half = stats.NoInterval
		}
		runs = append(runs, &result.Result{
			Spec: fmt.Appendf(nil, `{"protocol":"2pl","seed":%d}`, seed+1), Digest: fmt.Sprint(throughput.Mean), Verdict: result.VerdictOK,
			Throughput: throughput.Mean, Confidence: result.Confidence{Batches: batches, Throughput: result.Interval(throughput)},
		})
	}
	return runs
}

// A true loss of the size that Forecast states is a regression in about 90% of the comparisons, and a loss of half
// that size in far fewer. Each trial applies the loss that its own baseline states, as a user would read it.
func TestDetectableLossHasItsStatedPower(t *testing.T) {
	const trials, mean = 3000, 1000.0
	for _, c := range []struct {
		seeds         int
		sd, tolerance float64
		intervals     bool
		mostAtHalf    float64 // the highest power for half the loss
	}{
		{5, 5, 0.05, true, 0.5}, // The tolerance is the limit.
		{5, 5, 0, true, 0.5},
		{5, 30, 0.02, true, 0.5}, // The variance is the limit.
		{1, 20, 0.05, true, 0.5},
		{6, 20, 0.02, false, 0.5},
		{3, 10, 0.02, false, 0.7}, // The variance is hardly known, so the power rises slowly with the loss.
	} {
		random := rand.New(rand.NewPCG(1, uint64(c.seeds)))
		detected := func(fraction float64, trials int) (share float64) {
			for range trials {
				rep := &Report{Tolerance: Uniform(c.tolerance)}
				old := noisyRuns(random, c.seeds, mean, c.sd, c.intervals)
				loss := fraction * Forecast(old, Uniform(c.tolerance)).Power[0].DetectableLoss(c.tolerance)
				new := noisyRuns(random, c.seeds, mean*(1-loss), c.sd, c.intervals)
				pairs := make([]pair, c.seeds)
				for i := range pairs {
					pairs[i] = pair{old[i], new[i]}
				}
				rep.compare(pairs)
				rep.assess()
				share += float64(rep.Regressions()) / float64(trials)
			}
			return share
		}
		full, half := detected(1, trials), detected(0.5, trials/5)
		t.Logf("%+v: the stated loss is detected in %.1f%% of the trials, and half of it in %.0f%%", c, 100*full, 100*half)
		if full < 0.88 || full > 0.95 || half > c.mostAtHalf { // the standard error is about 0.006
			t.Errorf("%+v: want a power near 90%%, and at most mostAtHalf for half the loss", c)
		}
	}
}
