package rank

import (
	"math"
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// clearLead is the factor by which a throughput must exceed that of a run without a confidence interval to count
// as a significant lead.
const clearLead = 2

// Beats reports whether v has a statistically significant lead over o. A seed gives every protocol the
// same transactions, so differences are paired by seed if there are several.
func (v *Variant) Beats(o *Variant) bool {
	if !v.Value.Known() || !v.Ranked() {
		return false
	}
	if !o.Ranked() {
		return true
	}
	return v.leads(o)
}

// leads is like Beats, but ignores whether the variants are ranked. REQUIRES: v's value has a confidence
// interval.
func (v *Variant) leads(o *Variant) bool {
	if !o.Value.Known() {
		return v.By.Default() && v.Value.Mean > clearLead*o.Value.Mean
	}
	if d, pairs := v.lead(o); pairs > 1 {
		// A count often has the same difference for every seed by chance. The sample variance is then 0 and the
		// t-test does not apply, so use the sign test, which needs six differences of the same sign.
		const signTestPairs = 6
		return d.Mean-d.Half > 0 && (d.Half > 0 || v.By.Metric().Unit != metric.Count || pairs >= signTestPairs)
	}
	return float64(v.By.Sign()*(v.Value.Mean-o.Value.Mean)) > v.Value.Half+o.Value.Half
}

// lead returns v's mean improvement over o on their common seeds, and the number of those seeds.
func (v *Variant) lead(o *Variant) (d result.Interval, pairs int) {
	others := map[string]float64{}
	for i, x := range o.samples {
		others[o.Runs[i].Setting("seed")] = x.Mean
	}
	var all []float64
	for i, x := range v.samples {
		if other, ok := others[v.Runs[i].Setting("seed")]; ok {
			all = append(all, v.By.Sign()*(x.Mean-other))
		}
	}
	return result.Interval(stats.Mean95(all)), len(all)
}

// pValue returns the one-sided p-value of v's lead. REQUIRES: v beats o, and o is ranked.
//
// A paired test over three seeds has two degrees of freedom, and little power at a strict significance level. A
// test based on the batch means within the runs has many more. If both tests are possible, the result is twice
// the smaller p-value (a Bonferroni correction).
func (v *Variant) pValue(o *Variant) float64 {
	if !o.Value.Known() {
		return 0 // the lead exceeds clearLead
	}
	var tests []float64
	add := func(lead, variance float64, df int) {
		p := 0.0
		if variance > 0 {
			p = stats.StudentAbove(lead/math.Sqrt(variance), df)
		}
		tests = append(tests, p)
	}
	// Welch's tests take the smaller of the two degrees of freedom.
	difference := v.By.Sign() * (v.Value.Mean - o.Value.Mean)
	x, xdf := v.varianceWithinRuns()
	y, ydf := o.varianceWithinRuns()
	if df := min(xdf, ydf); df > 0 && x+y > 0 {
		add(difference, x+y, df)
	}
	if d, pairs := v.lead(o); pairs > 1 {
		add(d.Mean, varianceOf(d, pairs-1), pairs-1)
	} else if tests == nil {
		add(difference, varianceOf(v.Value, v.degrees())+varianceOf(o.Value, o.degrees()), min(v.degrees(), o.degrees()))
	}
	return slices.Min(tests) * float64(len(tests))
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
