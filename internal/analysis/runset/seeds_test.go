package runset

import (
	"math"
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
		{&result.StarvedMetric, "all", []float64{0, 0, 0}, z2 / (6000 + z2)},
		{&result.StarvedMetric, "long", []float64{0, 0, 0}, z2 / (300 + z2)},
		{&result.StarvedMetric, "all", []float64{0.1, 0.2, 0.3}, 4.303 * 0.1 / math.Sqrt(3)}, // Student's t is wider
		{&result.StarvedMetric, "short", []float64{0.1, 0.2, 0.3}, 4.303*0.1/math.Sqrt(3) + 0.01},
		{&result.ThroughputMetric, "all", []float64{5, 5, 5}, 0},
	} {
		if got := MetricOver(&c.metric.Metric, c.class, runs, c.values); math.Abs(got.Half-c.half) > 1e-3*c.half {
			t.Errorf("%s of %s, %v: half-width %g, want %g", c.metric.Name, c.class, c.values, got.Half, c.half)
		}
	}
}
