//go:build long

package main

import (
	"math"
	"testing"

	"interleave/internal/experiment/accuracy"
)

// TestClaimsHold measures every claim. One that is known not to hold, and says why, may
// go on so.
func TestClaimsHold(t *testing.T) {
	for _, s := range sections {
		for i := range s.claims {
			c := &s.claims[i]
			t.Run(c.says, func(t *testing.T) {
				f := c.check()
				t.Log(f.shown)
				if f.failed || !f.holds && c.reason == "" {
					t.Errorf("no longer holds; reproduce with:\n%s", c.commands())
				}
			})
		}
	}
}

// TestCoverage is a reduced version of the page's table, pooled over the configurations that
// initialization bias affects most. With --extend none, it fails on latency and on p99.
func TestCoverage(t *testing.T) {
	var c coverage
	for _, flags := range []string{"--protocol to", "--protocol si", "--protocol occ", "--protocol 2pl-nowait --theta 0.99"} {
		if err := c.measure(flags, 30, 200_000); err != nil {
			t.Fatal(err)
		}
	}
	t.Log(&c)
	for name, share := range map[string]float64{
		"runs with intervals": float64(c.withIntervals) / float64(c.runs), "coverage of throughput": c.throughput.share(),
		"coverage of mean latency": c.latency.share(), "coverage of p99": c.p99.share(), "coverage of the starved share": c.starved.share(),
	} {
		if share < 0.9 {
			t.Errorf("%s: %.3f, want at least 0.9", name, share)
		}
	}
	if math.Abs(c.p99Bias()) >= 0.1 {
		t.Errorf("p99 bias: %+.3f, want under 0.1", c.p99Bias())
	}
}

// TestPredictsRealSystems keeps the errors against the stored measurements within the README's claims.
func TestPredictsRealSystems(t *testing.T) {
	sets, err := predictedCells("../../" + measuredFile)
	if err != nil {
		t.Fatal(err)
	}
	for _, set := range []string{contendedSet, heldOutSet} {
		throughput, p99 := errorsOf(sets[set], accuracy.Throughput), errorsOf(sets[set], accuracy.P99)
		if throughput.Median() > 0.05 || p99.Median() > 0.2 {
			t.Errorf("%s: want median errors of at most 5%% in throughput and 20%% in p99:\n%s", set, summaryTable(sets))
		}
	}
	if errorsOf(sets[failoverSet], accuracy.LongestGap).Max() > 0.25 {
		t.Errorf("want the longest gap within 25%%:\n%s", cellTable(sets[failoverSet], accuracy.LongestGap))
	}
}
