package regress

import (
	"math"

	"interleave/reports/analysis/stats"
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
	// highCritical is set in a forecast, where Critical is only an estimate. The critical loss of the future test
	// exceeds it with probability missRate.
	highCritical float64
}

// DetectableLoss returns the minimum detectable effect: the smallest true loss, as a share of the throughput, that
// is reported as a regression with 90% power. The measured loss must both be significant and exceed the
// tolerance. The result is 1 if no loss is detectable.
func (p Power) DetectableLoss(tolerance float64) float64 {
	threshold := max(tolerance, p.Critical)
	// A loss is missed if it is measured too low, or if the threshold turns out higher. These errors are
	// uncorrelated, so their margins add in quadrature.
	rise := max(0, p.highCritical-threshold)
	return min(1, threshold+math.Hypot(p.margin, rise))
}

// power returns the power of the test of c, a change of the throughput of run, in a family of the given number of
// tests.
func (c *Change) power(run *result.Result, family int) Power {
	if c.DF == 0 || c.Old == 0 {
		return Power{Run: run, Seeds: c.Seeds, Critical: 1}
	}
	err := c.err / c.Old
	return Power{
		Run: run, Seeds: c.Seeds,
		Critical: float64(c.critical(family, c.DF)*err) + c.Allowance/c.Old,
		margin:   stats.StudentQuantile(missRate, c.DF) * err,
	}
}

// Forecast returns the power of a future comparison with these results as its baseline. Only the Tolerance, Naming,
// Tests and Power of the report are meaningful. It assumes the hardest case: that every configuration changes, and that
// the change alters every random draw, so that pairing by seed removes no variance. results must not be empty.
func Forecast(results []*result.Result, tolerance Tolerance) *Report {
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
		throughputs[i] = changes[0]
	}
	for i := range groups {
		rep.Power = append(rep.Power, throughputs[i].forecast(groups[i], rep.Tests))
	}
	return rep
}

// forecast takes the change between runs and themselves, and returns the power of its test if the new runs are
// independent of them. The differences then have twice the variance of the runs.
func (c Change) forecast(runs []*result.Result, family int) Power {
	if c.DF == 0 || c.Old == 0 {
		return c.power(runs[0], family)
	}
	values := make([]float64, len(runs))
	for i, r := range runs {
		values[i] = c.scaled(r, c.floor)
	}
	_, squares := stats.MeanAndSquares(values)
	between := 2 * squares / float64(c.DF) / float64(len(runs))
	c.err = math.Sqrt(float64(c.err*c.err) + between)
	p := c.power(runs[0], family)
	if !c.own {
		// The two-sample test has twice the degrees of freedom, and is the more powerful one. The margin keeps those
		// of the baseline, which is all that the error is estimated from.
		p.Critical = c.critical(family, 2*c.DF) * c.err / c.Old
	}
	// The test will average the variance of these runs with that of the new ones, which may be larger by chance.
	p.highCritical = p.Critical * math.Sqrt((1+varianceRatio(missRate, c.DF))/2)
	return p
}

// varianceRatio returns the value that the ratio of two independent estimates of one variance, each with df degrees
// of freedom, exceeds with the given probability. For such a ratio F, √df (√F − 1/√F) / 2 has Student's t distribution.
func varianceRatio(above float64, df int) float64 {
	return math.Exp(2 * math.Asinh(stats.StudentQuantile(above, df)/math.Sqrt(float64(df))))
}
