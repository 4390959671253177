package rank

import (
	"slices"

	"interleave/reports/analysis/stats"
)

// A family is the configurations of a sweep of several settings, which are the cells of a map. A reader takes in all of
// them at once, so their tests share the error rate Alpha (a Bonferroni correction).
type family struct {
	members     []Configuration
	cells       int            // the number of members that share the error rate
	dispersions map[By]float64 // caches dispersion
}

// formFamily makes the configurations a family if several settings are swept. Otherwise, automatic seeds need a family's
// test, but each configuration has its own error rate.
func (c *Comparison) formFamily() {
	if len(c.Swept) > 1 {
		c.setFamily(&family{c.Configurations, len(c.Configurations), map[By]float64{}})
	} else if c.Results[0].AutoSeeds {
		c.setFamily(&family{c.Configurations, 1, map[By]float64{}})
	}
}

func (c *Comparison) setFamily(f *family) {
	for i := range c.Configurations {
		c.Configurations[i].family = f
	}
}

// beats is Variant.beats for two variants of the configuration. In a family, the lead must also survive the correction.
func (conf *Configuration) beats(v, o *Variant) bool { return conf.beatsAsOneOf(1, v, o) }

// separates reports whether the first of some rivals is ahead of any other, after a correction over all their pairs. A
// shared lead needs this, because it arises whenever one of many rivals falls behind.
func (conf *Configuration) separates(rivals []Variant) bool {
	pairs := len(rivals) * (len(rivals) - 1) / 2
	return slices.ContainsFunc(rivals[1:], func(o Variant) bool { return conf.beatsAsOneOf(pairs, &rivals[0], &o) })
}

// beatsAsOneOf is beats for one of several pairs that share the configuration's error rate in its family.
func (conf *Configuration) beatsAsOneOf(pairs int, v, o *Variant) bool {
	f := conf.family
	if !v.beats(o, Alpha) {
		return false
	}
	if f == nil || !o.Ranked() {
		return true
	}
	const sides, tests = 2, 2
	return float64(pairs)*slices.Min(v.pValues(o, f.variance)) <= Alpha/sides/tests/float64(f.cells)*v.errorShare(o)
}

// variance estimates that of v's mean from its runs' own intervals, as corrected by the dispersion.
func (f *family) variance(v *Variant) (variance float64, df int) {
	variance, df = v.varianceOfKnownRuns()
	return float64(variance * f.dispersion(v.By)), df
}

// varianceOfKnownRuns is like varianceWithinRuns, but lets the runs that have an interval stand for the others, because
// a run that is pooled with other seeds need not have one.
func (v *Variant) varianceOfKnownRuns() (variance float64, df int) {
	var known Variant
	for i, r := range v.Runs {
		if v.samples[i].Known() && r.Confidence.Batches > 1 {
			known.Runs, known.samples = append(known.Runs, r), append(known.samples, v.samples[i])
		}
	}
	variance, df = known.varianceWithinRuns()
	return variance * float64(len(known.Runs)) / float64(len(v.Runs)), df
}

// dispersion returns the factor by which the variance between seeds exceeds what the runs' own intervals predict, and at
// least 1. The corrected test owes its power to those intervals, but they are too narrow if runs are short. Three seeds
// of one variant cannot show that, whereas all variants of a family together can.
func (f *family) dispersion(by By) float64 {
	if known, ok := f.dispersions[by]; ok {
		return known
	}
	var ratios []float64
	for _, conf := range f.members {
		for _, v := range conf.Variants {
			if v.evaluate(by); len(v.Runs) < 2 || !v.Ranked() || !v.Value.Known() {
				continue
			}
			if within, _ := v.varianceOfKnownRuns(); within > 0 {
				ratios = append(ratios, v.varianceBetweenRuns()/within)
			}
		}
	}
	f.dispersions[by] = max(1, stats.Mean95(ratios).Mean)
	return f.dispersions[by]
}

// varianceBetweenRuns estimates the variance of v's mean from the values of its seeds. REQUIRES: there are several.
func (v *Variant) varianceBetweenRuns() float64 {
	var values []float64
	for _, sample := range v.samples {
		values = append(values, sample.Mean)
	}
	_, squares := stats.MeanAndSquares(values)
	return squares / float64(len(values)*(len(values)-1))
}
