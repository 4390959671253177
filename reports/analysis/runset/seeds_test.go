package runset

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
)

func TestRareShareOverSeeds(t *testing.T) {
	run := &result.Result{Committed: 2000, Classes: []result.Class{{Name: "short", Committed: 1900, Starvation: &result.Starvation{Unfinished: 19}}, {Name: "long", Committed: 100}}}
	runs := []*result.Result{run, run, run}
	// Without an event in n trials, the Wilson score interval ends at z² / (n + z²).
	const z2 = 1.96 * 1.96
	for _, c := range []struct {
		metric *result.Definition
		class  string
		values []float64
		half   float64
	}{
		{&result.StarvedOverallMetric, "all", []float64{0, 0, 0}, z2 / (6000 + z2)},
		{&result.StarvedMetric, "all", []float64{0, 0, 0}, z2 / (300 + z2)}, // The rarest class is the least certain.
		{&result.StarvedMetric, "long", []float64{0, 0, 0}, z2 / (300 + z2)},
		{&result.StarvedOverallMetric, "all", []float64{0.1, 0.2, 0.3}, 4.303 * 0.1 / math.Sqrt(3)}, // Student's t is wider
		{&result.StarvedMetric, "short", []float64{0.1, 0.2, 0.3}, 4.303*0.1/math.Sqrt(3) + 0.01},
		{&result.ThroughputMetric, "all", []float64{5, 5, 5}, 0},
	} {
		if got := MetricOver(&c.metric.Metric, c.class, runs, c.values); math.Abs(got.Half-c.half) > 1e-3*c.half {
			t.Errorf("%s of %s, %v: half-width %g, want %g", c.metric.Name, c.class, c.values, got.Half, c.half)
		}
	}
}

// seeded returns runs with the given throughputs, on consecutive seeds.
func seeded(settings string, firstSeed int, throughputs ...uint64) (runs []*result.Result) {
	for i, x := range throughputs {
		r := sweep(fmt.Sprint(settings, " seed=", firstSeed+i))[0]
		r.Committed, r.Throughput = x, float64(x)
		r.WindowNS = 1e9
		runs = append(runs, r)
	}
	return runs
}

// Two values that are 2d apart have the interval ±12.706 d.
func TestDifferencesArePairedBySeed(t *testing.T) {
	runs := slices.Concat(
		seeded("protocol=lone theta=0 ops=9", 1, 5),
		seeded("protocol=a theta=0 ops=1", 1, 100, 200, 300),
		seeded("protocol=b theta=0 ops=1 commit=parallel", 2, 210, 330),
		seeded("protocol=c theta=0 ops=1", 3, 10, 30), // one seed in common with a
		seeded("protocol=b theta=1 ops=1", 1, 10, 30),
		seeded("protocol=b theta=0 ops=2", 1, 10, 30, 99),
	)
	runs[len(runs)-1].Verdict = result.VerdictCutShort
	var got []string
	means := MeansOverSeeds(runs)
	for _, m := range means {
		f := m.Figures[0]
		line := fmt.Sprintf("%s/%s %.0f", m.Protocol, m.Base, f.Mean)
		if f.Difference != nil {
			line += fmt.Sprintf(" by %.0f", *f.Difference)
		}
		got = append(got, line)
	}
	wantPrinted(t, "a/ {200 248}, b/a {270 762} by {20 127}, c/a {20 127}, b/ {20 127}, b/ {20 127}", strings.Join(got, ", "))
	wantPrinted(t, "[2 3] map[commit:parallel ops:1 theta:0] map[commit:default]", means[1].Seeds, means[1].Settings, means[1].BaseParts)
	starved := means[0].Figures[slices.IndexFunc(means[0].Figures, func(f result.SeedFigure) bool { return f.Metric == "starved" })]
	wantPrinted(t, "0.0064", fmt.Sprintf("%.4f", starved.Mean.Half)) // 1.96² / (600 + 1.96²)
}

func TestLabels(t *testing.T) {
	runs := sweep("protocol=a distribution=uniform ops=1; protocol=a distribution=zipfian theta=0.8 ops=2")
	s := New(runs)
	wantPrinted(t, "[protocol distribution ops] [a uniform 1] [a zipfian 0.8 2] [a]", s.LabelHeads(), s.Label(runs[0]), s.Label(runs[1]), New(runs[:1]).Label(runs[0]))
}

func TestUnsteadyRunsHaveNoInterval(t *testing.T) {
	kinds := map[rune]*result.Result{'.': {Committed: 9}, '~': {}, 'U': {}, 'L': {Verdict: result.VerdictLivelocked}}
	kinds['~'].Evidence().Drifts, kinds['U'].Evidence().Backlog.Grows = true, true
	for pattern, want := range map[string]bool{"": true, "..": true, "~..": true, "~.": false, "~~...": true, "~~..": false, "...U": false, "...L": false} {
		var runs []*result.Result
		for _, kind := range pattern {
			runs = append(runs, kinds[kind])
		}
		if got := MetricOver(&result.StarvedMetric.Metric, "all", runs, make([]float64, len(runs))); (got.Half >= 0) != want {
			t.Errorf("%q: %v", pattern, got)
		}
	}
}

func TestPooledRunsAreWeightedBySize(t *testing.T) {
	runs := []*result.Result{
		{Committed: 1, Breakdown: result.Breakdown{40}, Aborts: map[string]uint64{"deadlock": 1}, Classes: []result.Class{{AttemptsDone: 2}}},
		{Committed: 3, Breakdown: result.Breakdown{60}, Aborts: map[string]uint64{"deadlock": 2, "late": 3}, Classes: []result.Class{{AttemptsDone: 8}}},
	}
	wantPrinted(t, "4 25ns 0.3", Committed(runs), MeanBreakdown(runs)[0], AbortShare(runs, "deadlock"))
}

func TestMeansLeaveOutSeedsWithoutTheMetric(t *testing.T) {
	runs := seeded("protocol=a", 1, 9, 9, 9)
	runs[0].Classes = []result.Class{{Name: "once", Committed: 7}, {Name: "twice", Committed: 2}}
	runs[2].Classes = []result.Class{{Name: "other", Committed: 5}, {Name: "twice", Committed: 4}}
	got := map[string]float64{}
	for _, f := range MeansOverSeeds(runs)[0].Figures {
		if f.Metric == "committed" {
			got[f.Class] = f.Mean.Mean
		}
	}
	wantPrinted(t, "map[all:9 twice:3]", got)
}
