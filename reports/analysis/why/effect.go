package why

import (
	"math"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// Effect is what a control does to a lead, or the reason why that is unknown.
type Effect string

// The effects.
const (
	Reverses  Effect = "reverses"  // the rival is significantly ahead
	Removes   Effect = "removes"   // the lead is significantly smaller, and little or nothing of it remains
	Reduces   Effect = "reduces"   // it is significantly smaller
	Unchanged Effect = "unchanged" // its change is small, or within the noise
	Increases Effect = "increases" // it is significantly larger
	Unclear   Effect = "unclear"   // it has no confidence interval, and has not changed enough to need none

	Failed      Effect = "failed"      // a run was invalid, as in a livelock
	TooShort    Effect = "too-short"   // a run under a heavy load has not reached a steady state
	Ineffective Effect = "ineffective" // the runs still have the cost

	Fixed       Effect = "fixed"       // a protocol fixes the setting
	Unsupported Effect = "unsupported" // the workload has no way to remove the cost, or the metric cannot be measured in a control
	Costly      Effect = "costly"      // the runs would take far longer than those of the comparison
	NotRun      Effect = "not-run"     // the other settings do not allow the runs, or they have not been asked for
)

const (
	leastChange   = 0.1  // A change counts only if it is at least this share of the lead.
	mostRemainder = 0.25 // A lead is removed only if at most this share of it remains.
	evidentChange = 2    // A factor that changes by this factor needs no confidence interval, as in package rank.
)

// lead returns the lead of the pair, which is negative or below 1 if the rival is ahead.
func (p Pair) lead() result.Lead {
	l := result.Lead{Leader: p.Leader.Value.Mean, Rival: p.Rival.Value.Mean}
	larger, smaller := p.Leader, p.Rival
	if p.Leader.By.Sign() < 0 {
		larger, smaller = smaller, larger
	}
	l.Difference = larger.Minus(smaller, rank.Alpha)
	x, y := larger.Value, smaller.Value
	if min(x.Mean, y.Mean) <= 0 {
		return l
	}
	factor := result.Interval{Mean: x.Mean / y.Mean, Half: stats.NoInterval}
	if paired, ok := larger.RatioTo(smaller); ok && paired.Known() {
		factor = paired
	} else if x.Known() && y.Known() { // The delta method adds the relative errors of two single runs.
		factor.Half = float64(factor.Mean * combined(x.Half/x.Mean, y.Half/y.Mean))
	}
	if factor.Half < factor.Mean { // Otherwise the smaller value may be 0, and the factor anything.
		l.Factor = &factor
	}
	return l
}

// combined returns the error of a sum of two independent values that have the errors a and b.
func combined(a, b float64) float64 { return math.Sqrt(float64(a*a) + float64(b*b)) }

// effectOn compares the lead of a control with the reference. Removing a cost changes the scale of both values, so it compares
// their factors if there are any. REQUIRES: the control has a lead, with a factor only if the reference has one.
func (c Control) effectOn(reference result.Lead) Effect {
	before, after, none := reference.Difference, c.Lead.Difference, 0.0
	hasFactors := c.Lead.Factor != nil
	if hasFactors {
		before, after, none = *reference.Factor, *c.Lead.Factor, 1
	}
	change := math.Abs(after.Mean - before.Mean)
	hasIntervals := before.Known() && after.Known()
	isSignificant := hasFactors && max(before.Mean, after.Mean) >= evidentChange*min(before.Mean, after.Mean)
	if hasIntervals {
		isSignificant = change > combined(before.Half, after.Half) && change >= float64(leastChange*(before.Mean-none))
	}
	isLittle := after.Mean-none <= mostRemainder*(before.Mean-none)
	// If a control has made the runs identical, they tie however noisy each is.
	isTie := c.Lead.Leader == c.Lead.Rival
	switch {
	case c.Rival.IsAheadOf(c.Leader):
		return Reverses
	case isTie, isSignificant && isLittle && !c.Leader.IsAheadOf(c.Rival):
		return Removes
	case isSignificant && after.Mean < before.Mean:
		return Reduces
	case isSignificant:
		return Increases
	case hasIntervals:
		return Unchanged
	default:
		return Unclear
	}
}
