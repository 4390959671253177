package sensitivity

import (
	"math"
	"slices"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/sensreport"
	"interleave/internal/analysis/stats"
	"interleave/internal/experiment/pool"
	"interleave/internal/render/label"
	"interleave/reports/result"
	"interleave/txnproto/history"
	"interleave/txnproto/wire"
)

const (
	alpha = 0.05
	// tieScore is the score of the largest negligible lead.
	tieScore = rank.NegligibleRatio / 2
)

// comparison compares two variants on the same seeds.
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
	value, defined := by.Metric().Of(r)
	return value, defined && runset.FirstCollapsed([]*result.Result{r}) == nil && !lacksPeak(r)
}

// lacksPeak reports whether a run asked for its peak, but no load is stable and meets its condition.
func lacksPeak(r *result.Result) bool { return r.Peak != nil && r.Peak.Shape == result.PeakNone }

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

// pValue returns the one-sided p-value of a's lead, from a paired t-test.
func (c *comparison) pValue() float64 {
	mean, standardError := stats.MeanAndError(c.scores)
	switch {
	case standardError > 0:
		return stats.StudentAbove(mean/standardError, len(c.scores)-1)
	case mean <= 0:
		return 1
	}
	// Equal scores separate the two variants' runs completely, as one in (2n choose n) permutations does.
	p := 1.0
	for i := range c.scores {
		p *= float64(i+1) / float64(len(c.scores)+i+1)
	}
	return p
}

// undefined reports whether a variant lacks the metric, although it makes progress. It is then neither better nor worse.
func (c *comparison) undefined() bool {
	lacks := func(v *rank.Variant) bool { return v.Undefined && runset.FirstCollapsed(v.Runs) == nil }
	return lacks(c.a) || lacks(c.b)
}

// leads reports whether a's lead exceeds a tie, and is significant at the given level.
func (c *comparison) leads(level float64) bool {
	enoughData := !c.a.TooShort() && !c.b.MayCatchUp(c.a)
	return enoughData && isRanked(c.a) && !c.undefined() && c.score() > tieScore && !c.negligible() && c.pValue() <= level
}

// negligible reports whether both variants are ranked, and so close that they tie in every ranking.
func (c *comparison) negligible() bool {
	return isRanked(c.a) && isRanked(c.b) && !c.a.Differs(c.b)
}

// exclusionOf is like v.Exclusion, but ranks a variant with a failed run. An analysis reports such runs itself; see
// misbehaviour.
func exclusionOf(v *rank.Variant) rank.Exclusion {
	if e := v.Exclusion(); e != rank.Failed {
		return e
	}
	return rank.NotExcluded
}

func isRanked(v *rank.Variant) bool { return exclusionOf(v) == rank.NotExcluded }

// ratio returns the factor by which a is better. deviation is a lower bound on that of the scores, for samples that
// are too small to estimate their own.
func (c *comparison) ratio(deviation float64) sensreport.Ratio {
	bounded := func(x float64) float64 { return min(max(x, 1.0/sensreport.MaxRatio), sensreport.MaxRatio) }
	of := func(score float64) float64 {
		score = min(max(score, -1), 1)
		return bounded((1 + score) / (1 - score))
	}
	n, score := len(c.scores), c.score()
	value := of(score)
	if x, y := c.a.Value.Mean, c.b.Value.Mean; isRanked(c.a) && isRanked(c.b) && x > 0 && y > 0 { // as simulate run shows it
		if c.a.By.Sign() < 0 {
			x, y = y, x
		}
		value = bounded(x / y)
	}
	degrees := max(n-1, 1)
	if deviation > 0 {
		degrees = max(degrees, screeningSeeds-1)
	}
	half := float64(stats.Student95(degrees)*max(deviation, c.deviation())) / math.Sqrt(float64(n))
	return sensreport.Ratio{Value: value, Low: min(value, of(score-half)), High: max(value, of(score+half)), Seeds: n}
}

// misbehaviour returns what keeps a's lead over b from counting in these runs, or "".
func (c *comparison) misbehaviour() string {
	switch {
	case slices.ContainsFunc(slices.Concat(c.a.Runs, c.b.Runs), pool.FailedCheck):
		return "a run failed a check"
	case c.a.Mean(runset.LostShare) > c.b.Mean(runset.LostShare)+runset.MaxExtraLoss:
		return c.a.Name + " loses more requests"
	default:
		return ""
	}
}

// weakerGuarantee returns the respect in which a guarantees less than b, or "".
func (c *comparison) weakerGuarantee() string {
	switch {
	case weaker(c.a, c.b):
		return c.a.Name + " has weaker isolation"
	case c.a.Runs[0].RegionLoss != nil && c.b.Runs[0].RegionLoss == nil:
		return c.a.Name + " can lose commits with a region"
	default:
		return ""
	}
}

// weaker reports whether a guarantees less isolation than b. As in every ranking, serializability and strict
// serializability count as equal.
func weaker(a, b *rank.Variant) bool {
	level := func(v *rank.Variant) history.Level {
		l, _ := history.ParseLevel(v.Runs[0].Isolation.Promised) // no level, if it has none
		return l
	}
	return !a.Serializable() && level(a) < level(b)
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

// exclusion returns why a variant is not ranked, or "".
func exclusion(v *rank.Variant) string {
	switch r := runset.FirstCollapsed(v.Runs); {
	case r != nil && r.Verdict.NoProgress():
		return label.Verdict(r.Verdict)
	case r != nil:
		return "unstable"
	case lacksPeak(v.Runs[0]):
		return "no peak"
	case v.Undefined:
		return "undefined"
	default:
		return ""
	}
}
