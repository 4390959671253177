package regress

import (
	"math"
	"testing"

	"interleave/internal/testutil/oracle"
	"interleave/reports/result"
)

var (
	rateMetric, meanMetric, abortMetric = mainMetrics[0], mainMetrics[1], mainMetrics[3]
	counterMetric                       = &Metric{sign: -1, secondary: true}
)

func TestStandardErrorOfAChange(t *testing.T) {
	for _, c := range []struct {
		name                            string
		old, new                        []float64
		own, shift, variance, df, tests float64
	}{
		// The differences 9, 10 and 11 have a variance of 1.
		{"paired", []float64{100, 200, 300}, []float64{91, 190, 289}, 0, -10, 1. / 3, 2, 2},
		// Each side has a variance of 4, and the differences have one of 16.
		{"two samples", []float64{98, 100, 102}, []float64{92, 90, 88}, 0, -10, 8. / 3, 4, 2},
		{"two samples, gain", []float64{92, 90, 88}, []float64{97, 100, 103}, 0, 10, 13. / 3, 4, 2},
		// The variance of 16 on 2 degrees of freedom is pooled with one of 9 + 9 on 8.
		{"pooled", []float64{98, 100, 102}, []float64{92, 90, 88}, 3, -10, 17.6 / 3, 10, 1},
		{"one seed", []float64{100}, []float64{90}, 3, -10, 18, 8, 1},
		{"untestable", []float64{100}, []float64{90}, 0, -10, 0, 0, 1},
	} {
		var pairs []pair
		for i := range c.old {
			p := pair{edited(rate(c.old[i])), edited(rate(c.new[i]))}
			if c.own > 0 {
				withError(c.own)(p.old)
				withError(c.own)(p.new)
			}
			pairs = append(pairs, p)
		}
		got := rateMetric.change(pairs)
		expect(t, c.name, []float64{got.Difference, got.shift, got.err * got.err, float64(got.DF)}, []float64{c.shift, c.shift, c.variance, c.df})
		if c.df > 0 {
			student := oracle.StudentsT{Sigma: math.Sqrt(c.variance), Nu: c.df}
			expect(t, c.name, got.pValue(-1), min(1, c.tests*student.CDF(c.shift)))
			expect(t, c.name, got.pValue(1), min(1, c.tests*student.Survival(c.shift)))
			expect(t, c.name, got.critical(5, got.DF)*got.err, student.Quantile(1-0.002/c.tests))
			expect(t, c.name, got.HalfWidth(), student.Quantile(0.975))
		}
	}
	expect(t, "no change", (&Change{}).pValue(1), 0.5)
	mixed := []pair{{edited(), edited()}, {edited(withError(1)), edited(withError(1))}}
	expect(t, "one run lacks an interval", rateMetric.change(mixed).own, false)
}

func TestUnpairedChange(t *testing.T) {
	for _, c := range []struct {
		name              string
		old, new          []float64
		own, variance, df float64
	}{
		// The sums of squares are 8 and 2, so the pooled variance is 10/3.
		{"unequal sides", []float64{98, 100, 102}, []float64{89, 91}, 0, 10. / 3 * (1./3 + 1./2), 3},
		{"equal differences", []float64{98, 100, 102}, []float64{88, 90, 92}, 0, 8. / 3, 4},
		{"one new run", []float64{98, 100, 102}, []float64{90}, 0, 4 * (1./3 + 1), 2},
		// A variance of 9 on 8 degrees of freedom adds 72 to the sums of squares.
		{"own intervals", []float64{98, 100, 102}, []float64{89, 91}, 3, 82. / 11 * (1./3 + 1./2), 11},
	} {
		sample := func(rates []float64) (runs []*result.Result) {
			for _, x := range rates {
				r := edited(rate(x))
				if c.own > 0 {
					withError(c.own)(r)
				}
				runs = append(runs, r)
			}
			return runs
		}
		got := rateMetric.change(crossed(sample(c.old), sample(c.new)))
		expect(t, c.name, []float64{got.Old, got.New, got.shift, got.err * got.err, float64(got.DF), got.tests}, []float64{100, 90, -10, c.variance, c.df, 1})
	}
}

// moved returns a change with the given t statistic on 10 degrees of freedom. The one-sided critical values are 2.228
// at 2.5%, 2.764 at 1% and 3.169 at 0.5%.
func moved(m *Metric, old, new, t float64, edits ...func(*Change)) Change {
	c := Change{
		Metric: m, pairs: []pair{{edited(), edited()}}, Seeds: 3, Old: old, New: new, Difference: new - old, Scale: old,
		shift: new - old, err: math.Abs(new-old) / t, DF: 10, tests: 1, own: true,
	}
	for _, e := range edits {
		e(&c)
	}
	return c
}

func assessed(changes ...Change) *Report {
	rep := &Report{Tolerance: Uniform(0.05)}
	for _, c := range changes {
		rep.addChanged(c.pairs, []Change{c}, workChange{})
	}
	rep.assess()
	return rep
}

func TestAssessmentAtEachThreshold(t *testing.T) {
	untestable := func(c *Change) { c.DF = 0 }
	short := func(c *Change) { c.FewCommits = true }
	sustained := func(c *Change) { c.sustained = true }
	noIntervals := func(c *Change) { c.own = false }
	fourSeeds := func(c *Change) { c.Seeds = 4 }
	floor200 := func(c *Change) { c.floor = 200 }
	known := func(c *Change) { c.regressedBefore = true }
	for i, c := range []struct {
		change Change
		want   Assessment
		listed string
	}{
		{moved(rateMetric, 100, 100, 9), NotAssessed, ""},
		{moved(&Metric{}, 100, 900, 9), NotAssessed, ""},
		{moved(rateMetric, 100, 90, 2.22), NotSignificant, ""},
		{moved(rateMetric, 100, 90, 2.24), TooFewSeeds, "doubt"},
		{moved(rateMetric, 100, 90, 2.76), TooFewSeeds, "doubt"},
		{moved(rateMetric, 100, 90, 2.77, noIntervals), Regression, "finding"},
		{moved(rateMetric, 100, 110, 2.76), TooFewSeeds, ""},
		{moved(rateMetric, 100, 110, 2.77), Improvement, "improved"},
		{moved(meanMetric, 100, 90, 2.77), Improvement, "improved"},
		{moved(rateMetric, 100, 95, 9), WithinTolerance, "tolerated"},
		{moved(rateMetric, 100, 95, 2.5), WithinTolerance, ""},
		{moved(rateMetric, 100, 105, 9), WithinTolerance, ""},
		{moved(rateMetric, 100, 94.99, 9), Regression, "finding"},
		{moved(rateMetric, 100, 96, 9, untestable), SeedsNeeded, ""},
		{moved(rateMetric, 100, 90, 9, untestable), SeedsNeeded, "doubt"},
		{moved(rateMetric, 100, 90, 9, untestable, short), TooFewCommits, "doubt"},
		{moved(rateMetric, 100, 90, 9, short), Regression, "finding"},
		{moved(rateMetric, 100, 70, 1, sustained), Regression, "finding"},
		{moved(rateMetric, 100, 90, 1.38), NotSignificant, ""}, // The 90% quantile is 1.372, so a loss of 20% is just ruled out.
		{moved(rateMetric, 100, 90, 1.37), TooFewSeeds, "doubt"},
		{moved(rateMetric, 100, 95, 0.1), NotSignificant, ""},
		{moved(rateMetric, 100, 90, 2.11, fourSeeds), NotSignificant, ""}, // The critical value at 3% is 2.120.
		{moved(rateMetric, 100, 90, 2.13, fourSeeds), TooFewSeeds, "doubt"},
		{moved(abortMetric, 0, 0.1, 1, func(c *Change) { c.Scale = 1 }), TooFewSeeds, "doubt"},
		{moved(abortMetric, 0.5, 0, 1), NotSignificant, ""},
		{moved(tailLatency, 100, 200, 9, floor200), WithinTolerance, ""},
		{moved(tailLatency, 100, 201, 9, floor200), Regression, "finding"},
		{moved(abortMetric, 0, 0.099, 9, noIntervals), TooFewSeeds, "doubt"},
		{moved(abortMetric, 0, 0.1, 9, noIntervals), Regression, "finding"},
		{moved(tailLatency, 100, 120, 9, noIntervals), TooFewSeeds, "doubt"},
		{moved(tailLatency, 100, 120, 9, noIntervals, fourSeeds), Regression, "finding"},
		{moved(tailLatency, 100, 200, 9, noIntervals, short), TooFewSeeds, "doubt"},
		{moved(tailLatency, 100, 199, 9, noIntervals), TooFewSeeds, "doubt"},
		{moved(tailLatency, 100, 200, 9, noIntervals), Regression, "finding"},
		{moved(counterMetric, 100, 900, 9, noIntervals), TooFewSeeds, "doubt"},
		{moved(counterMetric, 100, 900, 9, untestable), SeedsNeeded, "doubt"},
		{moved(rateMetric, 100, 90, 2.22, known), NotSignificant, ""},
		{moved(rateMetric, 100, 90, 2.24, known), Regression, "finding persists"},
		{moved(rateMetric, 100, 90, 9, known), Regression, "finding"},
		{moved(rateMetric, 100, 96, 8.9, known), Regression, "finding persists"}, // 4 ± 1.001
		{moved(rateMetric, 100, 96, 9, known), WithinTolerance, "tolerated"},
		{moved(rateMetric, 100, 110, 9, known), Improvement, "improved"},
		{moved(rateMetric, 100, 90, 9, known, untestable), SeedsNeeded, "doubt"},
	} {
		rep := assessed(c.change)
		run, listed := rep.Changed[0], ""
		names := []string{"finding", "doubt", "tolerated", "improved", " persists"}
		for j, is := range []bool{rep.Worse(), rep.Inconclusive(), run.Tolerated != nil, run.Improved != nil, run.Changes[0].Persists} {
			if is {
				listed += names[j]
			}
		}
		expect(t, i, []any{run.Changes[0].Assessment, listed, rep.Unjudged}, []any{c.want, c.listed, c.want == SeedsNeeded && !c.change.secondary})
	}
}

func TestConfigurationsFormOneFamily(t *testing.T) {
	untested := moved(rateMetric, 100, 90, 9, func(c *Change) { c.DF = 0 })
	for statistics, want := range map[[2]float64]int{{3.16, 3.16}: 0, {3.18, 2.76}: 1, {2.76, 3.18}: 1, {2.77, 3.18}: 2} {
		rep := assessed(untested, moved(rateMetric, 100, 90, statistics[0]), moved(rateMetric, 100, 90, statistics[1]))
		expect(t, statistics, []any{rep.Regressions(), rep.Tests, len(rep.Power), rep.Unjudged}, []any{want, 2, 3, true})
	}
}

func TestToleranceOfARareEvent(t *testing.T) {
	for shares, want := range map[[2]float64]Assessment{
		{0.001, 0.008}: Regression, {0.008, 0.001}: Improvement,
		{0, 0.00049}: WithinTolerance, {0, 0.00051}: Regression,
		{0.01, 0.0149}: WithinTolerance, {0.01, 0.0151}: Regression, {0.0149, 0.01}: WithinTolerance, {0.0151, 0.01}: Improvement,
		{0.3, 0.349}: WithinTolerance, {0.3, 0.351}: Regression,
	} {
		side := func(share float64) []*result.Result {
			return fiveSeeds(starving(share), func(r *result.Result) { r.AbortRatio = share })
		}
		expect(t, shares, outcomes(compared(t, side(shares[0]), side(shares[1]))), map[string]Assessment{"starved share": want, "abort rate": want})
	}
}

func TestSeedsRequiredForAChange(t *testing.T) {
	onFiveSeeds := func(c *Change) { c.pairs, c.Seeds = zip(fiveSeeds(), fiveSeeds()), 5 }
	required := func(c Change) int { return c.RequiredSeeds(1) }
	// With 20 seeds the error halves, and t must reach 2.485 + 1.316 on 25 degrees of freedom. The interval of a loss of 10%
	// includes 0 here, so it suffices to detect one of 20%.
	for statistic, want := range map[float64]int{0.951: 20, 0.949: 21, 50: 6, 0.01: 1000} {
		expect(t, statistic, required(moved(rateMetric, 100, 90, statistic, onFiveSeeds)), want)
	}
	expect(t, "few seeds", required(moved(rateMetric, 100, 90, 50)), 5)
	expect(t, "moved peak", required(moved(rateMetric, 100, 90, 1, onFiveSeeds, func(c *Change) { c.Allowance = 1 })), 10)
}

func TestRepeatedTestsShareTheErrorRate(t *testing.T) {
	half := func(c *Change) { c.lookShare = 0.5 }
	for statistic, want := range map[float64]int{3.16: 0, 3.18: 1} {
		expect(t, statistic, assessed(moved(rateMetric, 100, 90, statistic, half)).Regressions(), want)
	}
}

func TestSizeAndIntervalOnALogarithmicScale(t *testing.T) {
	// The interval spans a factor of 1.25 each way: from 160 to 250.
	for old, want := range map[float64][]float64{100: {40, 1}, 400: {50, 0.5}} {
		c := moved(tailLatency, old, 200, 1)
		c.err = math.Log(1.25) / 2.2281
		expect(t, old, []float64{c.HalfWidth(), c.Size()}, want)
	}
}
