package changes

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
)

// toleranceBelow returns a round tolerance that is less than x, or 0.
func toleranceBelow(x float64) float64 {
	step := 0.01
	if x <= step {
		step = 0.001
	}
	return max(0, math.Ceil(x/step)-1) * step
}

// toleranceFlag returns the flag that gives a metric the tolerance x, and keeps the other values of the list.
func (v View) toleranceFlag(m *regress.Metric, x float64) string {
	return prose.Unbroken(shell.Portable("--tolerance", v.Tolerance.With(m, x).String()))
}

func (v View) throughputTolerance() float64 { return v.Tolerance.Of(regress.Throughput) }

// ToleratedLosses names the significant losses that do not exceed the tolerance, and a tolerance under which the
// largest is a regression. It returns "" if there are none.
func (v View) ToleratedLosses() string {
	runs := v.selected(func(c *regress.ChangedConfiguration) []*regress.Change { return c.Tolerated })
	if runs == nil {
		return ""
	}
	// The lower end of the confidence interval leaves room for the next measurement of the same loss.
	c := runs[0].changes[0]
	lower := toleranceBelow(max(c.Size()-c.HalfWidth()/c.Scale, c.Size()/2))
	return "BELOW TOLERANCE  " + v.listRuns(runs, changeWithInterval) + ". This is statistically significant, but within the " +
		v.Tolerance.String() + " tolerance; to count it as a regression, use " + v.toleranceFlag(c.Metric, lower) + "."
}

// measuredPower states the power of the comparison's own tests. A nightly report states it once for all its
// comparisons.
func (v View) measuredPower() string {
	if v.Different == 0 || v.OtherModel || v.Suggest.Command == suggest.Nightly {
		return ""
	}
	text := v.DetectableLoss()
	if v.Unjudged {
		text += " Some metrics have no confidence interval with one seed."
	}
	if !v.HasAdvice() && v.Findings == nil {
		text += " " + v.PowerAdvice()
	}
	return text
}

// HasAdvice reports whether the report recommends a tolerance or a number of seeds for a particular loss.
// PowerAdvice would contradict that.
func (v View) HasAdvice() bool {
	return v.Inconclusive() || slices.ContainsFunc(v.Changed, func(c regress.ChangedConfiguration) bool { return c.Tolerated != nil })
}

// powerRange returns the configurations with the smallest and the largest detectable loss.
func (v View) powerRange() (least, most regress.Power) {
	byLoss := func(a, b regress.Power) int { return cmp.Compare(a.DetectableLoss(0), b.DetectableLoss(0)) }
	return slices.MinFunc(v.Power, byLoss), slices.MaxFunc(v.Power, byLoss)
}

// DetectableLoss states the smallest loss of throughput that is reported as a regression with 90% power.
// REQUIRES: the report has the Power of some configuration.
func (v View) DetectableLoss() string {
	least, most := v.powerRange()
	low, high := least.DetectableLoss(v.throughputTolerance()), most.DetectableLoss(v.throughputTolerance())
	text := detectableTitle + units.Share(low)
	switch {
	case low >= 1:
		return "No throughput loss is detectable with 90% power."
	case high >= 1:
		return text + " for " + runName(&v.Naming, least.Run) + "; none is detectable for " + runName(&v.Naming, most.Run) + "."
	case units.Share(low) == units.Share(high):
		return text + "."
	default:
		return text + " for " + runName(&v.Naming, least.Run) + ", up to " + units.Share(high) + " for " + runName(&v.Naming, most.Run) + "."
	}
}

// DetectableRange is a short form of DetectableLoss, without the names of runs.
func (v View) DetectableRange() string {
	least, most := v.powerRange()
	low, high := units.Share(least.DetectableLoss(v.throughputTolerance())), units.Share(most.DetectableLoss(v.throughputTolerance()))
	if low == high || most.DetectableLoss(v.throughputTolerance()) >= 1 {
		return v.DetectableLoss()
	}
	return detectableTitle + low + " to " + high + "."
}

const detectableTitle = "Smallest detectable throughput loss (90% power): "

// PowerAdvice says how to detect smaller losses than DetectableLoss states: with a lower tolerance where that is
// the limit, and with more seeds where the variance is.
func (v View) PowerAdvice() string {
	const minSeeds = 5
	least, most := v.powerRange()
	lower := toleranceBelow(least.Critical)
	byTolerance := "To detect losses from " + units.Share(least.DetectableLoss(lower)) + ", use " + v.toleranceFlag(regress.Throughput, lower) + "."
	seeds := v.seeds(max(minSeeds, 2*most.Seeds))
	switch {
	case least.Critical >= min(1, v.throughputTolerance()):
		return "To detect smaller losses, use " + seeds + "."
	case most.Critical < v.throughputTolerance():
		return byTolerance
	default:
		return byTolerance + " The noisier runs need " + seeds + "."
	}
}
