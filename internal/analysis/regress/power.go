package regress

import (
	"math"

	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// missRate is the probability that a loss of the minimum detectable size goes undetected: the power is 90%.
const missRate = 0.1

// Power describes which losses of throughput the test of one configuration detects.
type Power struct {
	Run   *result.Result // one of the configuration's runs
	Seeds int
	// Critical is the smallest measured loss that is significant, as a share of the throughput. It is 1 if the
	// throughput cannot be tested.
	Critical float64
	margin   float64 // the amount by which a true loss must exceed a threshold to be measured above it
}

// DetectableLoss returns the minimum detectable effect: the smallest true loss, as a share of the throughput, that
// is reported as a regression with 90% power. The measured loss must both be significant and exceed the
// tolerance. The result is 1 if no loss is detectable.
func (p Power) DetectableLoss(tolerance float64) float64 {
	return min(1, max(tolerance, p.Critical)+p.margin)
}

// power returns the power of the test of c, a change of the throughput of run, in a family of the given number of
// tests.
func (c *Change) power(run *result.Result, family int) Power {
	if c.DF == 0 || c.Old == 0 {
		return Power{Run: run, Seeds: c.Seeds, Critical: 1}
	}
	err := c.err / c.Old
	return Power{run, c.Seeds, float64(c.critical(family, c.DF)*err) + c.Allowance/c.Old, stats.StudentQuantile(missRate, c.DF) * err}
}

// Forecast returns the power of a future comparison with these results as its baseline. Only the Tolerance, Naming,
// Tests and Power of the report are meaningful. It assumes the hardest case: that every configuration changes, and that
// the change alters every random draw, so that pairing by seed removes no variance. results must not be empty.
func Forecast(results []*result.Result, tolerance float64) *Report {
	rep := CompareNearest(results, results, tolerance)
	groups := configurations(result.SettingNames(results), result.Printable(results))
	throughputs := make([]Change, len(groups))
	for i, runs := range groups {
		pairs := pairSeeds(runs, runs)
		changes := changesOf(pairs, tolerance)
		for _, c := range changes {
			if c.DF > 0 {
				rep.Tests++
			}
		}
		throughputs[i] = changes[0].decorrelated(runs)
	}
	for i := range groups {
		rep.Power = append(rep.Power, throughputs[i].power(groups[i][0], rep.Tests))
	}
	return rep
}

// decorrelated takes the change between runs and themselves, and returns it with the standard error that estimate
// is expected to find if the new runs are independent of them. The differences then have twice the variance of
// the runs.
func (c Change) decorrelated(runs []*result.Result) Change {
	if c.DF == 0 {
		return c
	}
	values := make([]float64, len(runs))
	for i, r := range runs {
		values[i] = c.scaled(r)
	}
	_, squares := stats.MeanAndSquares(values)
	between := 2 * squares / float64(c.DF) / float64(len(runs))
	c.err = math.Sqrt(float64(c.err*c.err) + between)
	if !c.own {
		// A sample standard deviation is too small by about 1/(4 DF) on average, which matters with so few degrees of
		// freedom. The two-sample test has twice as many, and is the more powerful one.
		c.err /= 1 - 1/float64(4*c.DF)
		c.DF *= 2
	}
	return c
}
