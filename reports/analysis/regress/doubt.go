package regress

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// A measured loss that exceeds the tolerance is either confirmed, dismissed or in doubt, and one in doubt makes the comparison
// inconclusive. A loss is dismissed if chance explains it, and the runs rule out that it is really a material loss.
//
// Tails, outages and small groups vary so much that five seeds seldom rule that out, and one of them nearly always looks
// worse. Once there are enough seeds to show that variation, it therefore suffices that the runs rule out a material loss for
// the typical request, by its mean or its median latency, whichever is more precise.
// Throughput must always rule it out by itself.
const (
	// materialLoss is the smallest loss that must not be taken for chance, in the unit of the tolerance.
	materialLoss = 0.2
	// chanceAlpha is the family-wise significance level above which chance explains a loss.
	chanceAlpha = 0.03
)

// minSpreadSeeds is the smallest number of seeds that shows how much a metric varies, and usualSeeds the smallest that is recommended.
const minSpreadSeeds, usualSeeds = 3, 5

// findDoubts marks the changes that are in doubt, and calls the dismissed losses not significant. family is the number of tests
// in the comparison.
func (r *ChangedConfiguration) findDoubts(family int) {
	typicalHolds := r.typicalHolds()
	for i := range r.Changes {
		c := &r.Changes[i]
		unconfirmed := slices.Contains([]Assessment{NotSignificant, TooFewSeeds, SeedsNeeded, TooFewCommits}, c.Assessment)
		switch {
		case c.RestsOnOneElection():
			c.Assessment, c.inDoubt = SeedsNeeded, true
		case !unconfirmed, !c.worsened(), !c.exceeds(c.tolerance):
		case c.DF == 0:
			c.inDoubt = true
		case c.dismissed(family, typicalHolds):
			c.Assessment = NotSignificant
		default:
			c.Assessment, c.inDoubt = TooFewSeeds, true
		}
	}
}

// typicalHolds reports whether the runs rule out a material loss for the typical request.
func (r *ChangedConfiguration) typicalHolds() bool {
	typical := slices.DeleteFunc(slices.Clone(r.Changes), func(c Change) bool { return !c.typical || c.DF == 0 })
	if len(typical) == 0 {
		return false
	}
	precise := slices.MinFunc(typical, func(a, b Change) int { return cmp.Compare(a.err/a.materialShift(), b.err/b.materialShift()) })
	return precise.rulesOutMaterialLoss()
}

// dismissed reports whether a loss that has been tested may pass.
func (c *Change) dismissed(family int, typicalHolds bool) bool {
	byChance := c.pValue(-c.sign)*float64(family) > chanceAlpha
	if c.Seeds < minTailSeeds {
		// With so few degrees of freedom, the corrected test would attribute even a doubling to chance.
		byChance = !c.excludesZero()
	}
	vouchedFor := typicalHolds && c.Seeds >= minSpreadSeeds && c.Metric != Throughput
	return (byChance || c.sparse) && (vouchedFor || c.rulesOutMaterialLoss())
}

// rulesOutMaterialLoss reports whether the one-sided 90% confidence interval of the change excludes a material loss.
func (c *Change) rulesOutMaterialLoss() bool {
	loss := float64(-c.sign * c.shift)
	if c.Allowance > 0 { // It may have removed a real loss from the shift.
		loss = float64(-c.sign * c.Difference)
	}
	return loss+float64(stats.StudentQuantile(missRate, c.DF)*c.err) < c.materialShift()
}

// materialShift returns the size of a material loss on the scale of the test.
func (c *Change) materialShift() float64 {
	if c.resolution != nil {
		return math.Log1p(materialLoss)
	}
	return materialLoss * c.Scale
}

// RestsOnOneElection reports whether c is the change of the failover time, and a side has only one seed. The election timeout
// is random, so a lucky one can hide a loss in any metric.
func (c *Change) RestsOnOneElection() bool {
	old, new := sides(c.pairs)
	return c.id.Name == result.FailoverMetric.Name && c.sign != 0 && min(len(old), len(new)) == 1
}

// RequiredSeeds returns the number of seeds that would probably settle a change in doubt, in a family of the given number of
// tests. They confirm the loss with 90% power, if it is real.
func (c *Change) RequiredSeeds(family int) int {
	const most = 1000
	old, new := sides(c.pairs)
	seeds := min(len(old), len(new))
	switch {
	case seeds < minTailSeeds:
		return usualSeeds
	case c.DF == 0, c.Allowance > 0: // More seeds help by an unknown amount.
		return 2 * seeds
	}
	// An interval that confirms a material loss is narrow enough to dismiss a smaller one.
	loss := math.Abs(c.shift)
	if !c.excludesZero() {
		loss = max(loss, c.materialShift())
	}
	n := seeds + 1
	for ; n < most; n++ {
		df := c.DF + n - seeds
		err := c.err * math.Sqrt(float64(seeds)/float64(n))
		if (c.critical(family, df)+stats.StudentQuantile(missRate, df))*err <= loss {
			break
		}
	}
	return n
}
