package sensitivity

import (
	"math"
	"slices"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/label"
	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// tieScore is the score of the largest negligible lead.
const tieScore = rank.NegligibleRatio / 2

// comparison compares two variants on the same seeds. Its tests and confidence intervals are those of package rank. Its
// scores steer the screening, which has too few seeds for a test.
type comparison struct {
	a, b *rank.Variant
	// scores has a's advantage on each seed: the difference of the two values over their sum, which is about half
	// the logarithm of their ratio, but stays between −1 and 1. A run that collapses gets the worst score.
	scores []float64
}

func newComparison(a, b *rank.Variant) *comparison {
	c := &comparison{a: a, b: b}
	for i := range a.Runs {
		x, xValid := valueOf(a.By, a.Runs[i])
		y, yValid := valueOf(b.By, b.Runs[i])
		score := 0.0
		switch {
		case xValid && yValid && x+y > 0:
			score = a.By.Sign() * (x - y) / (x + y)
		case xValid && !yValid:
			score = 1
		case yValid && !xValid:
			score = -1
		}
		c.scores = append(c.scores, score)
	}
	return c
}

func valueOf(by rank.By, r *result.Result) (value float64, valid bool) {
	v := rank.NewVariant("", by, []*result.Result{r})
	return v.Value.Mean, !v.Undefined && !overloaded(v)
}

// overloaded reports whether a variant sustains no load that it was given, and so loses to every ranked one.
func overloaded(v *rank.Variant) bool {
	return v.Exclusion() == rank.Collapsed || v.Exclusion() == rank.NoPeak
}

// alwaysCollapses reports whether a is overloaded on every seed. Further seeds cannot undo that.
func (c *comparison) alwaysCollapses() bool {
	return !slices.ContainsFunc(c.a.Runs, func(r *result.Result) bool { return !overloaded(rank.NewVariant("", c.a.By, []*result.Result{r})) })
}

// isFutile reports whether further seeds cannot show a lead of b, because a symptom on one seed decides for all. Runs
// that are too short lose only to a rival that is far ahead.
func (c *comparison) isFutile() bool {
	return !c.b.Ranked() || c.b.TooShort() || c.a.TooShort() && c.score() > -largeScore
}

func (c *comparison) swapped() *comparison { return newComparison(c.b, c.a) }

// repeats reports whether c's runs had the same events as the first ones of another comparison, so that whatever
// distinguishes the two had no effect.
func (c *comparison) repeats(other *comparison) bool {
	same := func(x, y *result.Result) bool { return x.Digest != "" && x.Digest == y.Digest }
	n := len(c.scores)
	return slices.EqualFunc(c.a.Runs, other.a.Runs[:n], same) && slices.EqualFunc(c.b.Runs, other.b.Runs[:n], same)
}

// score returns a's mean advantage.
func (c *comparison) score() float64 { return stats.Mean95(c.scores).Mean }

// deviation returns the standard deviation of the scores, or 0 if there is only one.
func (c *comparison) deviation() float64 {
	_, standardError := stats.MeanAndError(c.scores)
	return standardError * math.Sqrt(float64(len(c.scores)))
}

// undefined reports whether a variant lacks the metric, although it makes progress. It is then neither better nor worse.
func (c *comparison) undefined() bool {
	return c.a.Exclusion() == rank.Undefined || c.b.Exclusion() == rank.Undefined
}

// test returns the comparison as simulate run makes it.
func (c *comparison) test() rank.Pair { return c.a.Versus(c.b, rank.Alpha) }

// leads reports whether a beats b at the two-sided error rate alpha.
func (c *comparison) leads(alpha float64) bool { return c.a.Versus(c.b, alpha).Winner == c.a }

// untestable reports whether a caveat keeps the runs from showing either a lead or a tie.
func (c *comparison) untestable() bool {
	if c.undefined() || c.a.Exclusion() == rank.Failed || c.b.Exclusion() == rank.Failed {
		return true
	}
	// A single run in steady state may lack a confidence interval too, but only needs a second seed.
	unsteady := func(v *rank.Variant) bool { return v.Ranked() && v.Unsteady() }
	needsSeeds := len(c.scores) == 1 && !unsteady(c.a) && !unsteady(c.b)
	outcome := c.test().Outcome
	return outcome == rank.Unlike || outcome == rank.Withheld || outcome == rank.Untested && !needsSeeds
}

// pValue returns the one-sided p-value that corresponds to the confidence interval of a's lead. If the lead has none, as
// over a variant that collapses, it returns that of the sign test. It is only reported, and decides nothing.
func (c *comparison) pValue() (p float64) {
	n := len(c.scores)
	if d := c.a.Minus(c.b, rank.Alpha); c.b.Ranked() && d.Half > 0 {
		return stats.StudentAbove(stats.Student95(n-1)*math.Abs(d.Mean)/d.Half, n-1)
	}
	losses := len(slices.DeleteFunc(slices.Clone(c.scores), func(score float64) bool { return score > 0 }))
	binomial := math.Ldexp(1, -n)
	for k := range losses + 1 {
		p += binomial
		binomial = binomial * float64(n-k) / float64(k+1)
	}
	return p
}

// ratio returns the factor by which a is better. If a value is invalid or zero, the score takes its place.
func (c *comparison) ratio() sensreport.Ratio {
	numerator, denominator := c.a, c.b
	if c.a.By.Sign() < 0 {
		numerator, denominator = c.b, c.a
	}
	x, ok := numerator.RatioTo(denominator)
	if !ok || x.Mean <= 0 {
		x = result.Interval{Mean: (1 + c.score()) / (1 - c.score()), Half: stats.NoInterval}
	}
	return sensreport.NewRatio(x, len(c.scores))
}

// overhead returns the component of latency in which b exceeds a most, or nil if there is none.
func (c *comparison) overhead() *sensreport.Overhead {
	winner, loser := runset.MeanBreakdown(c.a.Runs), runset.MeanBreakdown(c.b.Runs)
	var most wire.Part
	for p := range wire.NumParts {
		if loser[p]-winner[p] > loser[most]-winner[most] {
			most = p
		}
	}
	if loser[most] <= winner[most] {
		return nil
	}
	return &sensreport.Overhead{Component: label.Part(most), Share: (*result.Breakdown)(&loser).Share(most)}
}
