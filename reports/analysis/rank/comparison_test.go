package rank

import (
	"fmt"
	"testing"

	"interleave/reports/result"
)

func arrangement(c *Comparison) (all []any) {
	for _, conf := range c.Configurations {
		all = append(all, conf.Texts(), names(conf.Variants))
	}
	return all
}

func TestSettingsMakeConfigurationsOrVariants(t *testing.T) {
	c := compare(run("a ops=1", 10), run("a ops=1 seed=2", 30), run("b ops=1", 1), run("a ops=2", 1), run("b ops=3", 1))
	want(t, "[1] [a b] [2] [a] [3] [b]", arrangement(c)...)
	want(t, "[ops] 20 [b]", c.Swept, c.Configurations[0].Variant("a").Value.Mean, names(c.AbsentFrom(&c.Configurations[1])))
	want(t, "[] [a retry=immediate a retry=exponential]", arrangement(compare(run("a retry=immediate", 1), run("a retry=exponential", 1)))...)
	c = compare(run(`a param={"a.victim":"oldest"}`, 1), run(`a param={"a.victim":"youngest"}`, 1), run("b", 1))
	want(t, "[] [a victim=oldest a victim=youngest b]", arrangement(c)...)
	v := c.Configurations[0].Variants[0]
	want(t, "a victim=oldest a victim=oldest [victim=oldest]", v.ID, v.PlainName, v.Details)
	want(t, "true true true false", IsDesign("protocol"), IsDesign("commit"), IsDesign("retry"), IsDesign("ops"))
}

func TestBaselineJoinsEveryValueOfAnUnusedSetting(t *testing.T) {
	want(t, "[1ms] [b a] [2ms] [b a]", arrangement(compare(run("a", 1), run("b clock-skew=1ms", 1), run("b clock-skew=2ms", 1)))...)
	want(t, "[1ms] [a] [2ms] [b a]", arrangement(compare(run("a", 1), run("a clock-skew=1ms", 1), run("b clock-skew=2ms", 1)))...)
	want(t, "[] [a] [1] [b] [2] [b]", arrangement(compare(run("a", 1), run("b ops=1", 1), run("b ops=2", 1)))...)
	c := compare(run("a ops=1", 1), run("b ops=1 clock-skew=1ms", 1), run("b ops=2 clock-skew=2ms", 1))
	want(t, "[b a] [b]", names(c.Configurations[0].Variants), names(c.Configurations[1].Variants))
}

func TestOnlyFinishedAndCheckedRunsPass(t *testing.T) {
	cut := run("b", 1, func(r *result.Result) { r.Verdict = result.VerdictCutShort })
	unchecked := run("b", 1, func(r *result.Result) { r.Isolation.Found = result.Unchecked })
	c := compare(run("a", 1), cut)
	want(t, "[[] [a]] 1 false []", arrangement(c), len(c.Interrupted), c.Passed(), arrangement(compare(cut)))
	want(t, "true false false", compare(run("a", 1)).Passed(), compare(run("a", 1, incorrect)).Passed(), compare(unchecked).Passed())
}

func TestAvailabilityIsRankedOnlyUnderFaults(t *testing.T) {
	runs := []*result.Result{run("a ops=1", 1), run("a ops=2", 1, faulted)}
	applicable := func(by By, runs []*result.Result) int { return len(Arrange(by, runs).Applicable().Results) }
	want(t, "2 1 1", applicable(ByP99, runs), applicable(by(t, "unavailable"), runs), applicable(by(t, "unavailable"), runs[:1]))
	c := Arrange(ByThroughput, runs)
	want(t, "[[2] [a]] 1 true false", arrangement(c.OnlyFaulted()), len(c.OnlyFaulted().Results), c.Faulted(), compare(runs[0]).Faulted())
}

func TestMetricOfARanking(t *testing.T) {
	want(t, "true true -1 1", by(t, "throughput").Default(), by(t, "p99") == ByP99, ByP99.Sign(), ByThroughput.Sign())
	want(t, "long false", ByP99.OfClass("long").Metric().Class, ByThroughput.OfClass("long").Default())
	for _, name := range []string{"nonsense", "window"} {
		if _, err := Parse(name, nil); err == nil {
			t.Errorf("%s is accepted", name)
		}
	}
	want(t, "{10 1} {10 -1}", variant(ByP99, run("a", 10)).Throughput(), variant(ByP99, run("a", 10, unsteady)).Throughput())
	want(t, "{11.0 12.7}", fmt.Sprintf("%.1f", variant(ByP99, seeds("a", 1, []float64{10, 12})...).Throughput()))
}

func TestRunWithoutIsolationAsAnUpperBound(t *testing.T) {
	check := func(status BoundStatus, other *result.Result, options ...option) {
		t.Helper()
		none := run("none", 100, append(options, unisolated)...)
		c := &Comparison{Configurations: []Configuration{*standing(ByP99, none, other).Configuration}}
		c.checkBounds()
		name, v := "none (no isolation)", c.Configurations[0].Variants[0]
		if status == Bounded {
			name = "none (upper bound)"
		}
		want(t, fmt.Sprint("[a] ", name, " ", true), c.Bounds.With(status), v.Name, c.Bounds.Run == none)
	}
	check(Bounded, run("a", 102))
	check(Exceeded, run("a", 102.1))
	check(Bounded, run("a", 100, unsteady))
	check(Exceeded, run("a", 101), unsteady)
	check(OtherPath, run("a logic=node", 1))
	check(Bounded, run("a ops=3", 1))
	twoPhase := func(r *result.Result) { r.Execution = &result.Execution{Commit: "two-phase"} }
	check(Bounded, run("a commit=two-phase", 1), twoPhase)
	for _, o := range []option{
		func(r *result.Result) { r.Execution = &result.Execution{Commit: "parallel"} },
		func(r *result.Result) { r.Execution = &result.Execution{Predeclared: true} },
		func(r *result.Result) { r.Execution = &result.Execution{Pipelined: true} },
		func(r *result.Result) { r.FixedSettings = map[string]string{"shards": "1"} },
		func(r *result.Result) { r.Measured = &result.Measurement{} },
	} {
		check(OtherPath, run("a", 1, o))
		check(OtherPath, run("a", 1), o)
	}
	// For 30% against 37.3% of 1,000 requests, three standard errors are 6.34 points, and one more point is negligible.
	failing := func(n uint64) option {
		return func(r *result.Result) {
			r.Committed = 1000 - n
			r.GivenUp = n
		}
	}
	mix := func(n uint64) option {
		return func(r *result.Result) {
			r.Classes = []result.Class{{Name: "long", Committed: n}, {Name: "short", Committed: 1000 - n}}
		}
	}
	check(Bounded, run("a", 1, failing(300)), failing(373))
	check(OtherWork, run("a", 1, failing(300)), failing(374))
	check(Bounded, run("a", 1, failing(900)), failing(300))
	check(Bounded, run("a", 1, mix(300)), mix(373))
	check(OtherWork, run("a", 1, mix(300)), mix(374))
	check(OtherWork, run("a", 1, mix(374)), mix(300))
	check(Bounded, run("a", 1, noCommits), mix(1000))

	c := compare(run("none ops=1", 10, unisolated), run("a ops=1", 20), run("none ops=2", 10, unisolated), run("a ops=2", 5), run("b ops=3", 5))
	want(t, "[a] [] none (upper bound)", c.Bounds.With(Exceeded), c.Bounds.With(Bounded), c.Configurations[0].Variants[0].ID)
	want(t, "false", compare(run("none", 1, unisolated)).Bounds.All())
}
