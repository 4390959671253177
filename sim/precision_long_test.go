//go:build long

package sim_test

import (
	"math"
	"strconv"
	"testing"

	"interleave/reports"
)

// At least 85% of the runs that are ended by --precision must have a confidence interval that contains the true
// throughput. The true throughput is taken to be the mean of long runs with other seeds.
func TestPrecisionCovers(t *testing.T) {
	const seeds = 100
	for _, c := range []struct{ protocol, distribution, precision string }{
		{"2pl", "uniform", "2%"}, {"occ", "zipfian", "5%"}, {"2pl", "zipfian", "10%"},
	} {
		run := func(seed int, name, value string) *reports.Result {
			return runPassing(t, "protocol="+c.protocol, "distribution="+c.distribution, "replication=quorum", "check=false", "seed="+strconv.Itoa(seed), name+"="+value)
		}
		truth := 0.0
		for i := range 5 {
			truth += run(10_000+i, "requests", "20000").Throughput / 5
		}
		covered, known, committed := 0, 0, uint64(0)
		for i := range seeds {
			r := run(i, "precision", c.precision)
			committed += r.Committed
			i := r.Confidence.Throughput
			if !i.Known() || r.Confidence.Batches == 0 {
				continue
			}
			known++
			if math.Abs(i.Mean-truth) <= i.Half {
				covered++
			}
		}
		share := float64(covered) / float64(known)
		t.Logf("%s, %s keys, ±%s: %d of %d intervals hold the %.0f/s of long runs (%.1f %%), after %d commits on average",
			c.protocol, c.distribution, c.precision, covered, known, truth, 100*share, committed/seeds)
		if share < 0.85 {
			t.Errorf("only %.1f %%", 100*share)
		}
	}
}
