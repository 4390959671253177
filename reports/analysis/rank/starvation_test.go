package rank

import (
	"testing"

	"interleave/reports/result"
)

// victims gives a run 900 short and 100 long requests, of which so many starve under a rule. All long ones are late.
func victims(rule string, short, long uint64) option {
	return func(r *result.Result) {
		r.Unfinished, r.StarvedCount, r.Starved = 0, short+long, float64(short+long)/1000
		r.Starvation = &result.Starvation{Rule: rule, Late: short + 100}
		r.Classes = []result.Class{
			{Name: "short", Committed: 900, Starved: short, Starvation: &result.Starvation{Rule: rule, Late: short}},
			{Name: "long", Committed: 100, Starved: long, Starvation: &result.Starvation{Rule: rule, Late: 100}},
		}
	}
}

func rankedByStarvation(rule2PL, ruleTO string) *Comparison {
	values := []float64{100, 100, 100}
	return Compare(ByStarved, append(seeds("2pl", 1, values, victims(rule2PL, 36, 0)), seeds("to", 1, values, victims(ruleTO, 0, 14))...))
}

// In total, 2pl starves 3.6% of the requests and to only 1.4%. But these are 14% of its long ones.
func TestStarvationRanksTheWorstClass(t *testing.T) {
	for _, rule := range []string{result.RuleOvertaken, result.RuleLate} {
		c := rankedByStarvation(rule, rule)
		s := c.Configurations[0].Standing()
		want(t, "starved 2pl 0.04 0.14", c.By.Metric(), s.Best(), float32(s.Leaders[0].Value.Mean), float32(s.Others[0].Value.Mean))
		want(t, "to", c.Under(ByMetric(result.StarvedOverallMetric.Metric)).Configurations[0].Standing().Best())
	}
}

func TestDifferentRulesAreRankedByTheLateShare(t *testing.T) {
	c := rankedByStarvation(result.RuleOvertaken, result.RuleLate)
	_, in := c.WorstStarvation()
	want(t, "late true", c.By.Metric(), in == nil)
}

func TestRunWithoutCommitsDoesNotWinInStarvation(t *testing.T) {
	starves := func(r *result.Result) {
		r.StarvedCount, r.Starved, r.Confidence.Starved = 100, 0.1, &result.Interval{Mean: 0.1, Half: 0.01}
	}
	idle := func(r *result.Result) { r.Committed, r.Confidence.Starved = 0, &result.Interval{Half: 0.01} }
	s := standing(ByStarved, run("2pl", 0, idle), run("occ", 100, starves))
	want(t, "unranked", s.Mark(s.Variant("2pl")))
}
