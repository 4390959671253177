package regress

import (
	"math"
	"slices"

	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// Assessment is the outcome of testing the change of one metric.
type Assessment int

// The assessments.
const (
	NotAssessed       Assessment = iota // the metric is unchanged, or has no better direction
	Regression                          // significantly worse, beyond the tolerance
	Improvement                         // significantly better, beyond the tolerance
	NotSignificant                      // chance explains the change
	WithinTolerance                     // the change is too small to matter
	TooFewSeeds                         // the test can neither confirm nor dismiss the change
	SeedsNeeded                         // not tested: there is one seed, and it gives no confidence interval
	TooFewCommits                       // not tested: a run has too few commits
	ModelDiffers                        // significantly worse, but the model of another version may be the cause
	DefinitionsDiffer                   // the two sides define the metric differently
	LoadsDiffer                         // not tested: the metric depends on the load, and a search chose another one
	NotComparable                       // the sides differ in their work or their guarantees, the new one is unstable, or the better value is biased
	GroupLoses                          // the total is significantly better, but a class or a zone is worse
	TradeOff                            // significantly fewer requests starve, but they wait much longer
	OneSided                            // not tested: the user has named a metric that only one side has
)

// minTailSeeds is the number of seeds needed to confirm a moderate change of a percentile, an outage duration, a
// rare event or a counter when the runs have no confidence intervals of their own. Such metrics often take only a few distinct
// values, so fewer seeds can agree by chance, and give the t-test a sample variance of 0.
const minTailSeeds = 4

// The tolerance of a share is in percentage points. Below commonShare it shrinks in proportion to the share, or
// a rare event could multiply unnoticed. It stops shrinking at rarestShare, so that a share of 0 has a tolerance too.
const commonShare, rarestShare = 0.1, 0.001

// Change is the change of one metric in one configuration, over all seeds.
type Change struct {
	*Metric
	pairs                []pair  // the runs that were compared
	Seeds                int     // the number of seeds for which both sides have the metric; if unpaired, that of the smaller side
	Old, New, Difference float64 // means over the seeds
	Scale                float64 // the tolerance is a fraction of this: Old or, for a share, at most 1
	floor                float64 // the smallest value that a run can measure; 0 if there is no such limit
	FewCommits           bool    // some run has too few commits to test
	sustained            bool    // the loss lasts throughout every run
	sparse               bool    // the metric counts the requests of a group, and the change is within their sampling error
	bias                 float64 // see runset.WindowBias
	// Allowance is the part of Difference that may be due to the choice of a peak's load, and not to the system.
	Allowance float64

	shift float64 // the change as tested: less Allowance, or a difference of logarithms if the metric has a resolution
	err   float64 // standard error of shift
	DF    int     // degrees of freedom of err; 0 if the change cannot be tested
	tests float64 // the number of alternative tests, for the Bonferroni correction
	own   bool    // err includes the variance within runs, from their own confidence intervals

	lookShare float64 // see Match.ErrorShare

	tolerance float64 // of this metric
	// inDoubt is set if the change keeps the comparison from passing, although it is not confirmed. See doubt.go.
	inDoubt    bool
	Assessment Assessment
	tolerated  bool // it is a significant loss that only the tolerance keeps from being a regression

	regressedBefore, fewerSeeds bool // see Match
	// Persists is set if the change is a regression only because it was one before, and is still unresolved.
	Persists bool
}

// withinRunDF is the number of degrees of freedom given to the variance within runs when it is pooled with the
// variance between seeds (Smyth 2004, Linear models and empirical Bayes methods for assessing differential
// expression, where this weight is estimated and not fixed). Five seeds alone have so few degrees of freedom
// that hardly any change is significant after the correction for multiple tests.
const withinRunDF = 8

// change estimates the change of the metric, without assessing it.
func (m *Metric) change(pairs []pair) Change {
	c := Change{Metric: m, pairs: pairs, Scale: 1, tests: 1}
	pairs = slices.DeleteFunc(slices.Clone(pairs), func(p pair) bool {
		_, inOld := m.of(p.old)
		_, inNew := m.of(p.new)
		return !inOld || !inNew
	})
	old, new := sides(pairs)
	if c.Seeds = min(len(old), len(new)); c.Seeds == 0 {
		return c
	}
	for _, p := range pairs {
		was, _ := m.of(p.old)
		is, _ := m.of(p.new)
		c.Old, c.New = c.Old+was, c.New+is
		c.FewCommits = c.FewCommits || m.samples != nil && min(m.samples(p.old), m.samples(p.new)) < minCommits
		if m.resolution != nil {
			c.floor = max(c.floor, m.resolution(p.old), m.resolution(p.new))
		}
	}
	c.Old, c.New = c.Old/float64(len(pairs)), c.New/float64(len(pairs))
	c.Difference = c.New - c.Old
	c.Scale = c.Old
	if m.Share {
		c.Scale = min(1, max(min(c.Old, c.New), rarestShare)/commonShare)
	}
	c.sustained = m.worseThroughout != nil && !slices.ContainsFunc(pairs, func(p pair) bool { return !m.worseThroughout(p) })
	c.sparse = m.inGroup() && m.resolution == nil && c.withinSamplingError(pairs)
	if len(pairs) > c.Seeds {
		c.estimateUnpaired(pairs)
	} else {
		c.estimatePaired(pairs)
	}
	c.allowForWindows(pairs)
	return c
}

// allowForWindows widens the confidence interval of a share of the requests by the bias of short windows, and makes the
// test ignore a difference of that size.
//
// A rise is tested in full unless the new runs are shorter. The bias consists of requests that are still starving at the
// end, so it is the same on both sides if nothing has changed, and an allowance would excuse requests that never finish.
func (c *Change) allowForWindows(pairs []pair) {
	old, new := sides(pairs)
	c.bias = runset.WindowBias(&c.id, c.id.Class, old, new)
	asLong := func(p pair) bool {
		return p.new.WindowNS >= p.old.WindowNS*9/10 || p.new.Requests() >= p.old.Requests()*9/10
	}
	if !c.worsened() || !slices.ContainsFunc(pairs, asLong) {
		c.discount(c.bias)
	}
}

// discount makes the test ignore a difference of up to the given amount.
func (c *Change) discount(amount float64) {
	c.shift = math.Copysign(max(0, math.Abs(c.shift)-amount), c.shift)
}

// estimatePaired sets the shift and its standard error, for a t-test paired by seed.
//
// If the runs have no confidence intervals of their own, the paired test has few degrees of freedom. The
// two-sample test has twice as many, and is more powerful if a change has decorrelated the pairs. The more
// significant of the two tests is then used, with a Bonferroni correction.
func (c *Change) estimatePaired(pairs []pair) {
	var differences []float64
	for _, p := range pairs {
		differences = append(differences, c.scaled(p.new, c.floor)-c.scaled(p.old, c.floor))
	}
	var squares float64
	c.shift, squares = stats.MeanAndSquares(differences)
	c.DF = len(pairs) - 1
	var within float64
	if within, c.own = c.withinRuns(pairs); c.own {
		squares += float64(withinRunDF * within)
		c.DF += withinRunDF
	}
	if c.DF == 0 {
		return
	}
	c.err = math.Sqrt(squares / float64(c.DF) / float64(len(pairs)))
	if c.own {
		return
	}
	c.tests = 2
	unpaired := *c
	unpaired.estimateUnpaired(pairs)
	if direction := math.Copysign(1, c.shift); unpaired.pValue(direction) < c.pValue(direction) {
		*c = unpaired
	}
}

// estimateUnpaired sets the shift and its standard error, for a two-sample t-test. The sides share one estimate of the
// variance, because the hypothesis is that nothing has changed.
func (c *Change) estimateUnpaired(pairs []pair) {
	summarize := func(runs []*result.Result) (mean, squares float64) {
		var values []float64
		for _, r := range runs {
			values = append(values, c.scaled(r, c.floor))
		}
		return stats.MeanAndSquares(values)
	}
	old, new := sides(pairs)
	oldMean, oldSquares := summarize(old)
	newMean, newSquares := summarize(new)
	squares := oldSquares + newSquares
	c.shift = newMean - oldMean
	c.DF = len(old) + len(new) - 2
	var within float64
	if within, c.own = c.withinRuns(pairs); c.own {
		squares += float64(withinRunDF * within / 2) // a difference has the variance of two runs
		c.DF += withinRunDF
	}
	c.err = math.Sqrt(squares / float64(c.DF) * (1/float64(len(old)) + 1/float64(len(new))))
}

// withinRuns returns the mean variance of a pair's difference by the runs' own confidence intervals, if all have one.
func (c *Change) withinRuns(pairs []pair) (variance float64, known bool) {
	for _, p := range pairs {
		v, known := c.variance(p)
		if !known {
			return 0, false
		}
		variance += v
	}
	return variance / float64(len(pairs)), true
}

// pValue is the one-sided p-value of an increase (direction 1) or a decrease (-1).
func (c *Change) pValue(direction float64) float64 {
	if c.shift == 0 {
		return 0.5
	}
	return min(1, c.tests*stats.StudentAbove(direction*c.shift/c.err, c.DF))
}

// critical returns the critical value of t in a family of the given number of tests.
func (c *Change) critical(family, df int) float64 {
	return stats.StudentQuantile(familyAlpha/c.tests/float64(family), df)
}

// Size returns the magnitude of the change, in the unit of the tolerance. It is infinite if the old value is 0.
func (c *Change) Size() float64 { return math.Abs(c.Difference) / c.Scale }

// ExplainedByLoad reports whether the choice of a peak's load may account for most of the change.
func (c *Change) ExplainedByLoad() bool { return c.Allowance > math.Abs(c.shift) }

func (c *Change) worsened() bool { return c.Difference*c.sign < 0 }

func (c *Change) exceeds(tolerance float64) bool {
	return math.Abs(c.Difference) > tolerance*c.Scale && max(c.Old, c.New) > c.floor
}

// fails reports whether the change keeps the comparison from passing.
func (c *Change) fails() bool {
	return c.Assessment == Regression || c.Assessment == ModelDiffers || c.inDoubt
}

// unresolved reports whether the confidence interval shows a loss, and reaches beyond the tolerance. That suffices
// for a known regression, which would otherwise come and go with the random draws. The metric was singled out in
// advance, so the interval needs no correction for multiple tests.
func (c *Change) unresolved(tolerance float64) bool {
	// Dropping seeds widens the interval or removes it, which is no evidence of a recovery.
	if c.fewerSeeds && c.worsened() && c.exceeds(tolerance) {
		return true
	}
	return c.DF > 0 && c.worsened() && c.excludesZero() && math.Abs(c.Difference)+c.HalfWidth() > tolerance*c.Scale
}

// excludesZero reports whether the uncorrected 95% confidence interval excludes 0.
func (c *Change) excludesZero() bool { return math.Abs(c.shift) > stats.Student95(c.DF)*c.err }

// mayAgreeByChance reports whether the metric may take only a few distinct values, and has too few seeds to show them; see
// minTailSeeds. Neighbouring values do not differ by a factor of two, unless they rest on few events.
func (c *Change) mayAgreeByChance() bool {
	coarse := c.resolution != nil || c.secondary || c.named || c.inGroup() || c.Share && max(c.Old, c.New) < commonShare
	rare := c.secondary || c.FewCommits || c.Share && max(c.Old, c.New) < 2*commonShare
	doubled := max(c.Old, c.New) >= 2*max(min(c.Old, c.New), c.floor)
	return coarse && !c.own && c.Seeds < minTailSeeds && (rare || !doubled)
}

// assess returns the assessment of the change.
func (c *Change) assess(significant bool, tolerance float64) Assessment {
	switch {
	case c.Difference == 0, c.sign == 0:
		return c.Assessment
	case c.sustained && c.exceeds(tolerance):
		return Regression
	case c.DF == 0 && c.FewCommits:
		return TooFewCommits
	case c.DF == 0:
		return SeedsNeeded
	case !c.excludesZero():
		return NotSignificant
	case !c.exceeds(tolerance):
		return WithinTolerance
	case c.sparse: // small counts can agree by chance on any number of seeds
		return TooFewSeeds
	case !significant, c.mayAgreeByChance():
		return TooFewSeeds
	case c.worsened():
		return Regression
	default:
		return Improvement
	}
}

// HalfWidth returns the half-width of the uncorrected 95% confidence interval of the change. For a metric that
// is tested on a logarithmic scale, the interval is asymmetric, and HalfWidth returns the side that points
// towards the old value. If some values are below the resolution, that test is about the floor instead of them, so the
// interval is that of the plain difference.
func (c *Change) HalfWidth() float64 {
	was, is := sides(c.pairs)
	floored := func(r *result.Result) bool { v, defined := c.of(r); return defined && v < c.floor }
	if c.resolution != nil && slices.ContainsFunc(slices.Concat(was, is), floored) {
		plain := *c.Metric
		plain.resolution = nil
		return new(plain.change(c.pairs)).HalfWidth()
	}
	half := stats.Student95(c.DF) * c.err
	if c.resolution == nil {
		return half + c.Allowance + c.bias
	}
	return c.New * math.Abs(math.Expm1(math.Copysign(half, -c.Difference)))
}
