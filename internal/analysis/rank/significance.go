package rank

import (
	"math"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// clearLead is the factor by which a throughput must exceed that of a run without a confidence interval to count
// as a significant lead.
const clearLead = 2

// A difference is negligible if it is at most NegligibleRatio of the mean of the two values. A difference between
// shares is also negligible if it is at most NegligibleShare, because the ratio of two rare events means little.
const (
	NegligibleRatio = 0.02
	NegligibleShare = 0.005
)

// Negligible reports whether two values are so close that they tie, however precisely they are known.
func Negligible(unit metric.Unit, x, y float64) bool {
	difference := math.Abs(x - y)
	return difference <= NegligibleRatio*math.Abs(x+y)/2 || unit == metric.Share && difference <= NegligibleShare
}

// Differs reports whether the difference between the values of v and o is more than negligible.
func (v *Variant) Differs(o *Variant) bool {
	return !Negligible(v.By.Metric().Unit, v.Value.Mean, o.Value.Mean)
}

// Beats reports whether v has a lead over o that is statistically significant and not negligible. A seed gives
// every protocol the same transactions, so differences are paired by seed if there are several.
func (v *Variant) Beats(o *Variant) bool {
	switch {
	case !v.Value.Known() || !v.Ranked() || !o.competes():
		return false
	case !o.Ranked():
		return true
	default:
		return v.By.Sign()*v.Value.Mean > v.By.Sign()*o.Value.Mean && v.Differs(o) && v.leads(o) && !o.MayCatchUp(v)
	}
}

// competes reports whether v can win or lose a comparison. A variant that cannot sustain its load loses to every
// ranked one. Any other variant that is not ranked is neither better nor worse.
func (v *Variant) competes() bool {
	e := v.Exclusion()
	return e == NotExcluded || e == Collapsed || e == NoPeak
}

// leads reports whether v's lead over o is statistically significant. REQUIRES: v's value has a confidence interval.
func (v *Variant) leads(o *Variant) bool {
	if !o.Value.Known() {
		return v.farAhead(o)
	}
	// A count often has the same difference for every seed by chance. The sample variance is then 0 and the t-test does
	// not apply. Use the sign test, which needs six differences of the same sign or, for a share of the requests, the
	// intervals, which allow for the number of requests.
	const signTestPairs, roundingError = 6, 1e-9
	m := v.By.Metric()
	d, pairs := v.lead(o)
	switch constant := d.Half <= roundingError*math.Abs(d.Mean); {
	case pairs < 2, constant && m.OfRequests:
		return float64(v.By.Sign()*(v.Value.Mean-o.Value.Mean)) > v.Value.Half+o.Value.Half
	case constant && m.Unit == metric.Count:
		return d.Mean > 0 && pairs >= signTestPairs
	default:
		return d.Mean > d.Half
	}
}

// lead returns v's mean improvement over o on their common seeds, and the number of those seeds.
func (v *Variant) lead(o *Variant) (d result.Interval, pairs int) {
	all, others := v.paired(o)
	for i := range all {
		all[i] = v.By.Sign() * (all[i] - others[i])
	}
	return result.Interval(stats.Mean95(all)), len(all)
}
