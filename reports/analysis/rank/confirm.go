package rank

import (
	"math"
	"slices"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// crossoverAlpha bounds the probability of confirming a crossover for a pair of protocols whose order never reverses
// along a series.
const crossoverAlpha = 0.05

// ConfirmedCrossovers returns the crossovers in the form that result files store, those in which first place changes
// first. A program reads them without seeing the table, and some of the many ties in a sweep look significant by chance.
// So each side of a crossover needs a lead that survives a Bonferroni correction over the series.
func ConfirmedCrossovers(by By, results []*result.Result) (all []result.Crossover) {
	const least = 4 // two protocols at two values
	if len(results) < least {
		return nil
	}
	for _, c := range Compare(by, results).Applicable().Crossovers() {
		if c.before.confirmed() && c.after.confirmed() {
			all = append(all, c.stored(by.Metric()))
		}
	}
	return all
}

// A streak is a sequence of leads of one variant over another along a series, between two crossovers.
type streak struct {
	leads [][2]*Variant // the winner and the loser
	tests int           // the length of the series
}

func (s *streak) confirmed() bool {
	return slices.ContainsFunc(s.leads, func(pair [2]*Variant) bool {
		return pair[1].Ranked() && pair[0].pValue(pair[1]) <= crossoverAlpha/float64(s.tests)
	})
}

// pValue returns the one-sided p-value of v's lead. REQUIRES: v beats o, and o is ranked.
//
// A paired test over three seeds has two degrees of freedom, and little power at a strict significance level. A
// test based on the batch means within the runs has many more. If both tests are possible, the result is twice
// the smaller p-value (a Bonferroni correction).
func (v *Variant) pValue(o *Variant) float64 {
	tests := v.pValues(o, (*Variant).varianceWithinRuns)
	return slices.Min(tests) * float64(len(tests))
}

// pValues returns the p-value of each of those tests that is possible.
func (v *Variant) pValues(o *Variant, withinRuns func(*Variant) (variance float64, df int)) (tests []float64) {
	if !o.Value.Known() {
		return []float64{0} // the lead exceeds clearLead
	}
	add := func(lead, variance float64, df int) {
		p := 0.0
		if variance > 0 {
			p = stats.StudentAbove(lead/math.Sqrt(variance), df)
		}
		tests = append(tests, p)
	}
	// Welch's tests take the smaller of the two degrees of freedom.
	difference := v.By.Sign() * (v.Value.Mean - o.Value.Mean)
	x, xdf := withinRuns(v)
	y, ydf := withinRuns(o)
	if df := min(xdf, ydf); df > 0 && x+y > 0 {
		add(difference, x+y, df)
	}
	if d, pairs := v.pairedDifference(o); pairs > 1 {
		add(v.By.Sign()*d.Mean, varianceOf(d, pairs-1), pairs-1)
	} else if tests == nil {
		add(difference, varianceOf(v.Value, v.degrees())+varianceOf(o.Value, o.degrees()), min(v.degrees(), o.degrees()))
	}
	return tests
}

// varianceOf recovers the variance of a mean from its confidence interval, which has df degrees of
// freedom.
func varianceOf(i result.Interval, df int) float64 {
	se := i.Half / stats.Student95(df)
	return float64(se * se)
}

// degrees returns the degrees of freedom of v's confidence interval.
func (v *Variant) degrees() int {
	if len(v.Runs) > 1 {
		return len(v.Runs) - 1
	}
	return max(v.Runs[0].Confidence.Batches-1, 1)
}

// varianceWithinRuns estimates the variance of v's mean from the batch means of its runs. df is 0 if any run has
// no confidence interval.
func (v *Variant) varianceWithinRuns() (variance float64, df int) {
	n := float64(len(v.Runs))
	for i, r := range v.Runs {
		if !v.samples[i].Known() || r.Confidence.Batches < 2 {
			return 0, 0
		}
		variance += varianceOf(v.samples[i], r.Confidence.Batches-1) / (n * n)
		df += r.Confidence.Batches - 1
	}
	return variance, df
}
