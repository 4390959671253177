package rank

import (
	"math"
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// surelyMore is the factor in throughput that counts as a lead over a run without an interval.
const surelyMore = 2

// Beats reports whether c has a statistically significant lead over o. A seed gives every protocol
// the same transactions, so differences are paired by seed where there are several.
func (c *Variant) Beats(o *Variant) bool {
	if !c.Value.Known() || !c.Ranked() {
		return false
	}
	if !o.Ranked() {
		return true
	}
	return c.leads(o)
}

// leads is beats without regard to who is ranked. REQUIRES: c's value has an interval.
func (c *Variant) leads(o *Variant) bool {
	if !o.Value.Known() {
		return c.By.Default() && c.Value.Mean > surelyMore*o.Value.Mean
	}
	if d, pairs := c.lead(o); pairs > 1 {
		// Counts often repeat by chance, which leaves the t-test without a variance. The sign test
		// needs six equal signs.
		const signTestPairs = 6
		return d.Mean-d.Half > 0 && (d.Half > 0 || c.By.Metric().Unit != metric.Count || pairs >= signTestPairs)
	}
	return float64(c.By.Sign()*(c.Value.Mean-o.Value.Mean)) > c.Value.Half+o.Value.Half
}

// lead returns c's improvement over o on the seeds that both have, and the number of these.
func (c *Variant) lead(o *Variant) (d result.Interval, pairs int) {
	others := map[string]float64{}
	for i, x := range o.samples {
		others[o.Runs[i].Setting("seed")] = x.Mean
	}
	var all []float64
	for i, x := range c.samples {
		if other, ok := others[c.Runs[i].Setting("seed")]; ok {
			all = append(all, c.By.Sign()*(x.Mean-other))
		}
	}
	return result.Interval(stats.Mean95(all)), len(all)
}

// pValue is the one-sided p-value of c's lead. REQUIRES: c beats o, and o is ranked.
//
// A paired test over three seeds has two degrees of freedom, and little power at a strict level.
// The runs' own intervals have many more. Where both tests exist, the smaller p-value is doubled.
func (c *Variant) pValue(o *Variant) float64 {
	if !o.Value.Known() {
		return 0 // by surelyMore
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
	difference := c.By.Sign() * (c.Value.Mean - o.Value.Mean)
	x, xdf := c.varianceWithinRuns()
	y, ydf := o.varianceWithinRuns()
	if df := min(xdf, ydf); df > 0 && x+y > 0 {
		add(difference, x+y, df)
	}
	if d, pairs := c.lead(o); pairs > 1 {
		add(d.Mean, varianceOf(d, pairs-1), pairs-1)
	} else if tests == nil {
		add(difference, varianceOf(c.Value, c.degrees())+varianceOf(o.Value, o.degrees()), min(c.degrees(), o.degrees()))
	}
	return slices.Min(tests) * float64(len(tests))
}

// varianceOf is that of the mean of an interval with df degrees of freedom.
func varianceOf(i result.Interval, df int) float64 {
	se := i.Half / stats.Student95(df)
	return float64(se * se)
}

// degrees is the degrees of freedom of c's interval.
func (c *Variant) degrees() int {
	if len(c.Runs) > 1 {
		return len(c.Runs) - 1
	}
	return max(c.Runs[0].Confidence.Batches-1, 1)
}

// varianceWithinRuns estimates the variance of c's mean from the batch means of its runs. df is 0 if
// one of them has no interval.
func (c *Variant) varianceWithinRuns() (variance float64, df int) {
	n := float64(len(c.Runs))
	for i, r := range c.Runs {
		if !c.samples[i].Known() || r.Confidence.Batches < 2 {
			return 0, 0
		}
		variance += varianceOf(c.samples[i], r.Confidence.Batches-1) / (n * n)
		df += r.Confidence.Batches - 1
	}
	return variance, df
}
