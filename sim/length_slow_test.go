//go:build slow

package sim_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/rank"
)

// With 130 requests in flight, the queue of a follower is a random walk. Runs of 300 s have a mean latency near 215 ms, and
// the first 2,000 requests one of 22 ms.
func TestGrowingQueueOfAFollowerIsMarked(t *testing.T) {
	const pipeline = "protocol=2pl theta=0 keys=1000000 shards=1 ops=1 update=1 write-path=buffered fsync=lognormal:4ms,0.3 clients=2000 rate=2000 "
	if r := skewed(t, pipeline+"rpcs-in-flight=130"); r.Unsteady() == "" || r.HasInterval() {
		t.Errorf("a latency of %d ns after %d requests is not marked", r.Latency.MeanNS, r.Committed)
	}
	if r := skewed(t, pipeline+"rpcs-in-flight=2"); !r.HasInterval() || r.Committed > 40_000 {
		t.Errorf("with a short pipeline: %d requests, notes %q", r.Committed, r.Notes)
	}
}

func TestDriftingWorkloadHasEqualLengths(t *testing.T) {
	fast, slow := skewed(t, "workload=smallbank protocol=2pl"), skewed(t, "workload=smallbank protocol=occ")
	if a, b := fast.Committed+fast.RolledBack, slow.Committed+slow.RolledBack; a != 20_000 || b != a {
		t.Errorf("windows of %d and %d requests", a, b)
	}
	if unlike := caveat.Against(caveat.Side{Runs: []*reports.Result{slow}}, caveat.Side{Runs: []*reports.Result{fast}}); unlike != nil {
		t.Errorf("the runs did other work: %+v", unlike)
	}
}

// In a closed loop that waits for batches, throughput hardly varies between seeds, and a window that begins with a batch
// would miss the true value on all of them.
func TestBatchesDoNotBiasTheMeanOverSeeds(t *testing.T) {
	const calvin = "protocol=calvin ops=2 clients=100 "
	var runs []*reports.Result
	for seed := range 5 {
		runs = append(runs, skewed(t, fmt.Sprintf("%srun-length=pooled seed=%d", calvin, seed+1)))
	}
	got, long := rank.NewVariant("", rank.By{}, runs).Throughput(), skewed(t, calvin+"requests=40000")
	if math.Abs(got.Mean-long.Throughput) > got.Half {
		t.Errorf("%g ± %g txn/s, but %g in a long run", got.Mean, got.Half, long.Throughput)
	}
}

// A run of the default length must estimate the steady-state metrics: each confidence interval must contain the
// expected value. The expected values were measured in a long run, with 600,000 requests after a warm-up of 30 s.
func TestDefaultRunReachesSteadyState(t *testing.T) {
	r := skewed(t, "protocol=to")
	c := r.Confidence
	for name, x := range map[string][3]float64{
		"throughput":   {r.Throughput, c.Throughput.Half, 1087},
		"mean latency": {float64(r.Latency.MeanNS), c.LatencyNS.Half, 22.1e6},
		"p99":          {float64(r.Latency.P99NS), c.P99NS.Half, 328e6},
		"starved":      {r.Starved, c.Starved.Half, 0.0146},
	} {
		if math.Abs(x[0]-x[2]) > x[1] || x[1] > x[2] {
			t.Errorf("%s: %g ± %g, want about %g", name, x[0], x[1], x[2])
		}
	}
	if r.WarmupNS < int64(500*time.Millisecond) || len(r.Notes) > 0 {
		t.Errorf("warm-up %d ns, notes %q", r.WarmupNS, r.Notes)
	}
	fixed := skewed(t, fmt.Sprintf("protocol=to warmup=%dns requests=%d", r.WarmupNS, r.Committed))
	if fixed.Digest != r.Digest || fixed.Latency != r.Latency {
		t.Error("giving the chosen lengths explicitly makes another run")
	}
}

func TestGivenLengthsAreKept(t *testing.T) {
	for settings, warning := range map[string]string{
		"warmup=100ms requests=2000": "the warm-up of 100ms is too short",
		"extend=none":                "the warm-up of 100ms is too short",
		"warmup=3s requests=2000":    "too short for reliable confidence intervals",
	} {
		r := skewed(t, "protocol=to "+settings)
		if r.Committed != 2000 || time.Duration(r.WarmupNS).String() != r.Setting("warmup") || !strings.Contains(strings.Join(r.Notes, ";"), warning) {
			t.Errorf("%s: %d committed after %d ns, notes %q", settings, r.Committed, r.WarmupNS, r.Notes)
		}
	}
	if r := skewed(t, "protocol=to duration=900ms"); r.WarmupNS != 300e6 || r.WindowNS != 600e6 {
		t.Errorf("warm-up %d ns and window %d ns, want a third of the duration and the rest", r.WarmupNS, r.WindowNS)
	}
}
