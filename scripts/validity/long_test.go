//go:build long

package main

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/golden"
)

// TestClaimsHold measures every claim and every explanation of a ranking, except those that are known not to hold and say
// why.
func TestClaimsHold(t *testing.T) {
	for _, s := range slices.Concat(sections, explanations) {
		for i := range s.claims {
			c := s.claims[i]
			if c.reason != "" {
				continue
			}
			// These runs take as long as all others together. Their lead is twentyfold, so it exceeds a far wider interval.
			if strings.HasSuffix(c.says, "under contention, 600 clients") {
				c.seeds = fewSeeds
			}
			t.Run(c.says, func(t *testing.T) {
				f := c.check()
				t.Log(f.shown)
				if f.failed || !f.holds {
					t.Errorf("no longer holds; reproduce with:\n%s", c.commands())
				}
			})
		}
	}
}

// TestCoverage is a reduced version of the page's table, pooled over the configurations that
// initialization bias affects most. With --extend none, it fails on latency and on p99.
func TestCoverage(t *testing.T) {
	var oneSeed, fiveSeeds coverage
	for _, protocol := range []string{"to", "si", "occ", "2pl-nowait --theta 0.99"} {
		flags := "--distribution zipfian --protocol " + protocol
		single, singleErr := sampleOf(flags, "single", 30)
		pooled, pooledErr := sampleOf(flags, "pooled", 100)
		if err := errors.Join(singleErr, pooledErr); err != nil {
			t.Fatal(err)
		}
		probe := fmt.Sprint(referenceRuns, referenceRequests, single[0].Digest)
		for e := range metrics {
			probe += fmt.Sprint(e.values(single))
		}
		truth := golden.LongRuns(t, "testdata/coverage.json", flags, probe, func() reference {
			truth, err := referenceOf(flags, referenceRuns)
			if err != nil {
				t.Fatal(err)
			}
			return truth
		})
		oneSeed.add(single, 1, truth)
		fiveSeeds.add(pooled, 5, truth)
	}
	for name, c := range map[string]*coverage{"one seed": &oneSeed, "five seeds": &fiveSeeds} {
		t.Log(name, c)
		if share := float64(c.withIntervals) / float64(c.commands); share < 0.9 {
			t.Errorf("%s: commands with intervals: %.3f, want at least 0.9", name, share)
		}
		for e, metric := range []string{"throughput", "mean latency", "p99", "the starved share"} {
			if share := c.tallies[e].share(); share < 0.9 {
				t.Errorf("%s: coverage of %s: %.3f, want at least 0.9", name, metric, share)
			}
		}
		if math.Abs(c.p99Bias()) >= 0.1 {
			t.Errorf("%s: p99 bias: %+.3f, want under 0.1", name, c.p99Bias())
		}
	}
}

// TestPredictsRealSystems keeps the errors against the stored measurements within the README's claims.
func TestPredictsRealSystems(t *testing.T) {
	sets, err := realCells("../../"+measuredFile, simulateReal)
	if err != nil {
		t.Fatal(err)
	}
	for _, set := range []string{contendedSet, heldOutSet} {
		throughput, p99 := accuracyOf(sets[set], comparedThroughput), accuracyOf(sets[set], comparedP99)
		if throughput.Rows < len(sets[set]) || throughput.Median > 0.05 || p99.Median > 0.2 {
			t.Errorf("%s: want median errors of at most 5%% in throughput and 20%% in p99:\n%s", set, summaryTable(sets))
		}
	}
	if a := accuracyOf(sets[failoverSet], comparedOutage); a.Rows < len(sets[failoverSet]) || a.Largest > 0.25 {
		t.Errorf("want the longest gap within 25%%:\n%s", cellTable(sets[failoverSet], comparedOutage))
	}
}

// TestPredictsStarvation predicts the held-out cells with two seeds each. Its bounds allow for the noise of so few.
func TestPredictsStarvation(t *testing.T) {
	var table strings.Builder
	for line := range strings.Lines(storedStarvation(t)) {
		if !strings.HasPrefix(line, developmentSet) && !strings.HasPrefix(line, disturbedSet) {
			table.WriteString(strings.Replace(line, "--seed 1..20", "--seed 1..2", 1))
		}
	}
	cells, err := starvationCells(table.String(), tolerating())
	if err != nil {
		t.Fatal(err)
	}
	for _, class := range starvationClasses {
		for i, bound := range []float64{0.15, 0.25, 0.04} {
			m := classMetrics(class)[i]
			if a := accuracyOf(cells, m); a.Rows < len(cells) || a.Median > bound {
				t.Errorf("%s.%s: median error %.3f in %d of %d cells, want at most %v in all", class, m.Name, a.Median, a.Rows, len(cells), bound)
			}
		}
	}
}
