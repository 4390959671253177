package rank

import (
	"math"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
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
	return !Negligible(v.By.Metric().Unit, v.Value.Mean, o.Value.Mean) && !v.tiesWithinZone(o)
}

// Beats reports whether v has a lead over o that is statistically significant and not negligible, and that it does not
// owe to doing other work, and that the gate does not withhold.
func (v *Variant) Beats(o *Variant) bool { return v.beats(o, Alpha) && v.Supported(*o) }

func (v *Variant) beats(o *Variant, alpha float64) bool {
	return v.isAhead(o, alpha) && !v.didOtherWork(o)
}

// IsAheadOf reports whether v has a lead over o that is statistically significant and not negligible. Unlike Beats, it does not
// ask whether the two are comparable.
func (v *Variant) IsAheadOf(o *Variant) bool { return v.isAhead(o, Alpha) }

func (v *Variant) isAhead(o *Variant, alpha float64) bool {
	exclusion := o.Exclusion()
	if !v.Value.Known() || !exclusion.competes() {
		return false
	}
	ahead := exclusion != NotExcluded || v.By.Sign()*v.Value.Mean > v.By.Sign()*o.Value.Mean && v.Differs(o) && v.leads(o, alpha) && !o.MayCatchUp(v)
	return ahead && v.Ranked()
}

// competes reports whether v can win or lose a comparison. A variant that cannot sustain its load loses to every
// ranked one. Any other variant that is not ranked is neither better nor worse.
func (v *Variant) competes() bool { return v.Exclusion().competes() }

func (e Exclusion) competes() bool { return e == NotExcluded || e == Collapsed || e == NoPeak }

// leads reports whether v's lead over o is statistically significant. REQUIRES: v's value has a confidence interval.
func (v *Variant) leads(o *Variant, alpha float64) bool {
	if !o.Value.Known() {
		return v.farAhead(o)
	}
	d := v.Minus(o, alpha)
	return d.Known() && v.By.Sign()*d.Mean > d.Half
}

// Minus returns the value of v minus that of o, with a confidence interval that has the error rate alpha. A seed gives
// every protocol the same transactions, so the difference is paired by seed if there are several. It has no interval
// unless both values have one.
func (v *Variant) Minus(o *Variant, alpha float64) result.Interval {
	d := result.Interval{Mean: v.Value.Mean - o.Value.Mean, Half: stats.NoInterval}
	if !v.Value.Known() || !o.Value.Known() {
		return d
	}
	// A count often has the same difference for every seed by chance. The sample variance is then 0 and the t-test does
	// not apply. Use the sign test or, for a share of the requests, the intervals, which allow for the number of requests.
	const roundingError = 1e-9
	m := v.By.Metric()
	paired, pairs := v.pairedDifference(o)
	switch constant := paired.Half <= roundingError*math.Abs(paired.Mean); {
	case pairs < 2, constant && m.OfRequests:
		d.Half = (v.Value.Half + o.Value.Half) * widening(alpha, min(v.degrees(), o.degrees()))
	case constant && m.Unit == metric.Count && math.Ldexp(2, -pairs) > alpha:
	default:
		d.Mean = paired.Mean
		d.Half = float64(paired.Half*widening(alpha, pairs-1)) + runset.WindowBias(&m, m.Class, v.Runs, o.Runs)
	}
	return d
}

// widening returns the factor that turns the half-width of a 95% t interval into that for the error rate alpha.
func widening(alpha float64, df int) float64 {
	if alpha == Alpha {
		return 1
	}
	return stats.StudentQuantile(alpha/2, df) / stats.Student95(df)
}

// pairedDifference returns the mean of v minus o on their common seeds, and the number of those seeds.
func (v *Variant) pairedDifference(o *Variant) (d result.Interval, pairs int) {
	all, others := v.paired(o)
	if x, y := v.pairedSlices(o); x != nil {
		all, others = x, y
	}
	for i := range all {
		all[i] -= others[i]
	}
	return result.Interval(stats.Mean95(all)), len(all)
}
