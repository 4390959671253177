package rank

import (
	"fmt"
	"slices"
	"testing"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

func TestNegligible(t *testing.T) {
	want(t, "true true", Negligible(metric.Rate, 99, 101), Negligible(metric.Rate, -99, -101))
	want(t, "false false", Negligible(metric.Rate, 99, 101.01), Negligible(metric.Rate, 101.01, 99))
	want(t, "true false", Negligible(metric.Share, 0, 0.005), Negligible(metric.Share, 0, 0.0051))
	want(t, "false true", Negligible(metric.Time, 0, 0.005), Negligible(metric.Share, 0.9, 0.91))
}

func TestSingleRunsNeedDisjointIntervals(t *testing.T) {
	beats := func(by By, x, y float64, options ...option) bool {
		return variant(by, run("a", x, within(4))).Beats(variant(by, run("b", y, options...)))
	}
	want(t, "false true false", beats(ByThroughput, 105, 100), beats(ByThroughput, 105.1, 100), beats(ByThroughput, 50, 100))
	want(t, "false true false", beats(ByP99, 95, 100), beats(ByP99, 94, 100), beats(ByP99, 200, 100))
	want(t, "false true", beats(ByThroughput, 1010, 990), beats(ByThroughput, 1011, 990))
	want(t, "false true false", beats(ByThroughput, 200, 100, unsteady), beats(ByThroughput, 201, 100, unsteady), beats(ByP99, 1, 100, unsteady))
}

// The differences are lead−10, lead and lead+10. With t = 4.303 for two degrees of freedom, the half-width is
// 4.303 × 10/√3 = 24.84.
func TestSeedsArePaired(t *testing.T) {
	beats := func(by By, lead float64, firstSeed int) bool {
		runs := seeds("a", firstSeed, []float64{90 + lead, 200 + lead, 310 + lead})
		slices.Reverse(runs)
		return variant(by, runs...).Beats(variant(by, seeds("b", 1, []float64{100, 200, 300})...))
	}
	want(t, "false true", beats(ByThroughput, 24.8, 1), beats(ByThroughput, 24.9, 1))
	want(t, "false true", beats(ByP99, -24, 1), beats(ByP99, -25, 1))
	// With one seed in common, the intervals of ±273.3 and ±248.4 must be disjoint.
	want(t, "false true", beats(ByThroughput, 521, 3), beats(ByThroughput, 523, 3))
	// With two, the differences are lead−110 and lead−100, and the half-width is 12.706 × 5 = 63.5.
	want(t, "false true", beats(ByThroughput, 168, 2), beats(ByThroughput, 169, 2))
}

func TestEqualDifferences(t *testing.T) {
	beats := func(by By, n int, x, y float64) bool {
		of := func(value float64) *Variant {
			return variant(by, seeds("a", 1, slices.Repeat([]float64{value}, n), func(r *result.Result) {
				r.Deadlocks, r.Starved = uint64(value), value/1000
				r.StarvedCount, r.Starvation = uint64(value), &result.Starvation{}
			})...)
		}
		return of(x).Beats(of(y))
	}
	// The two-sided sign test has p = 1/16 for five pairs, and 1/32 for six.
	want(t, "false true", beats(by(t, "deadlocks"), 5, 1, 2), beats(by(t, "deadlocks"), 6, 1, 2))
	// A share of 10% of 2,000 requests is known to about ±1.4 points.
	want(t, "false true", beats(ByStarved, 2, 100, 120), beats(ByStarved, 2, 100, 140))
	want(t, "true", beats(ByThroughput, 2, 110, 100))
}

func TestExclusions(t *testing.T) {
	rival := variant(ByP99, run("a", 100))
	for _, c := range []struct {
		run    *result.Result
		reason Exclusion
		loses  bool
	}{
		{run("b", 100), NotExcluded, false},
		{run("b", 1, tooShort), NotExcluded, false},
		{run("b", 1, livelocked, peak(result.PeakNone, 0)), Collapsed, true},
		{run("b", 0, noCommits, peak(result.PeakNone, 0)), NoPeak, true},
		{run("b", 0, noCommits, unisolated), Undefined, false},
		{run("b", 900, unisolated, incorrect), NoIsolation, false},
		{run("b", 1, incorrect), Failed, false},
	} {
		v := variant(ByP99, c.run)
		want(t, fmt.Sprint(c.reason, c.loses, false), v.Exclusion(), rival.Beats(v), v.Beats(rival))
	}
}

func TestShortRunMakesNoRivalTheWinner(t *testing.T) {
	short := seeds("occ", 1, []float64{1700, 1851, 1747})
	tooShort(short[1])
	against := func(values ...float64) Standing {
		return compare(append(seeds("2pl", 1, values), short...)...).Configurations[0].Standing()
	}
	for _, s := range []Standing{against(1583, 2025, 1661), against(1770, 1770, 1770), against(100, 100, 100), against(3532, 3532, 3532)} {
		want(t, "true []", s.Outcome == Untested, names(s.Leaders))
	}
	want(t, "2pl", against(3533, 3533, 3533).Best())
	v := variant(ByThroughput, short...)
	want(t, "true false", v.MayCatchUp(variant(ByThroughput, run("a", 3532))), v.MayCatchUp(variant(ByThroughput, run("a", 3533))))
	livelocked(short[0])
	want(t, "2pl false", against(100, 100, 100).Best(), v.TooShort())
}

func TestTooFewSamplesMakeNoRivalTheWinner(t *testing.T) {
	outcome := func(options ...option) Outcome {
		starved := func(share float64) option {
			return func(r *result.Result) {
				r.Starved, r.Confidence.Starved = share, &result.Interval{Mean: share, Half: 0.001}
				r.Starvation = &result.Starvation{}
			}
		}
		third := run("c", 100, append([]option{starved(0.3)}, options...)...)
		return standing(ByStarved, run("a", 100, starved(0.1)), run("b", 100, starved(0.2)), third).Outcome
	}
	censored := func(r *result.Result) { r.Starvation.Censored = true }
	want(t, fmt.Sprint(Decided, Untested, Decided, Decided), outcome(), outcome(censored), outcome(censored, weak), outcome(censored, livelocked))
	// These runs have no histogram. Without commits, a mean is undefined however long the run is.
	want(t, "true false", variant(by(t, "p99.99"), run("a", 1)).LacksSamples(), variant(by(t, "mean"), run("a", 1, noCommits)).LacksSamples())
}

func TestLowerBoundLosesOnlyBeyondItsHeadroom(t *testing.T) {
	outcome := func(by By, rival float64, shape result.PeakShape) string {
		s := standing(by, run("occ", 1000, peak(shape, 0.25)), run("2pl", rival))
		if s.Outcome == Untested {
			return "untested"
		}
		return s.Best()
	}
	want(t, "untested 2pl", outcome(ByThroughput, 1250, result.PeakKnee), outcome(ByThroughput, 1251, result.PeakKnee))
	want(t, "untested occ", outcome(ByThroughput, 999, result.PeakKnee), outcome(ByThroughput, 900, result.PeakKnee))
	want(t, "untested 2pl", outcome(ByThroughput, 9000, result.PeakRising), outcome(ByThroughput, 1100, result.PeakPlateau))
	want(t, "2pl", outcome(ByP99, 900, result.PeakKnee))
	collapsed := variant(ByThroughput, run("occ", 1000, peak(result.PeakKnee, 0.25), livelocked))
	want(t, "false", collapsed.MayCatchUp(variant(ByThroughput, run("2pl", 1))))
}
