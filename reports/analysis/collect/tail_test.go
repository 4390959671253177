package collect

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/txnproto/engine/client"
)

// exponentialRun has latencies with a mean of 1 ms, each repeated burst times, and a threshold of 3 ms.
func exponentialRun(seed uint64, burst int) *result.Result {
	random := rand.New(rand.NewPCG(seed, 1))
	c := New(Config{Classes: []string{"all"}, Clients: 1, StarvationAttempts: 10, Thresholds: []result.Threshold{{AfterNS: 3e6}}})
	const n = 8000
	var latency time.Duration
	for i := range n {
		if i%burst == 0 {
			latency = time.Duration(random.ExpFloat64() * 1e6)
		}
		c.RequestEnded(&client.RequestRecord{Attempts: 1, Arrival: at(i).Add(-latency), End: at(i)})
	}
	return c.Finish(at(n), nil)
}

// The p99 is ln 100 ms and the starved share is e^−3, whether or not latencies come in bursts.
func TestTailIntervalsCover(t *testing.T) {
	for _, burst := range []int{1, 4} {
		p99, starved := 0, 0
		for seed := range uint64(100) {
			c := exponentialRun(seed, burst).Confidence
			if math.Abs(c.P99NS.Mean-1e6*math.Log(100)) <= c.P99NS.Half && c.P99NS.Half < 2e6 {
				p99++
			}
			if math.Abs(c.Starved.Mean-math.Exp(-3)) <= c.Starved.Half && c.Starved.Half < 0.03 {
				starved++
			}
		}
		if p99 < 90 || starved < 90 {
			t.Errorf("bursts of %d: %d and %d of 100 intervals cover p99 and the starved share", burst, p99, starved)
		}
	}
}

func TestCoarseBins(t *testing.T) {
	for latency, want := range map[time.Duration]int{0: 0, 7: 7, 8: 8, 9: 8, 10: 9, 15: 11, 16: 12, 1023: 35, 1024: 36} {
		if got := coarseBin(latency); got != want {
			t.Errorf("%v is in bin %d, want %d", latency, got, want)
		}
	}
}

// Ten batches have 1,000 requests each. The slowest 200 of all take 1,025 to 1,224 ns, so one rank is one nanosecond.
// Their share of 2% has a binomial standard error of 0.14%, and the rank of p99 has one of √99.
func TestTailIntervalsByHand(t *testing.T) {
	for _, c := range []struct {
		ordinary time.Duration // the latency of the other requests
		slow     [2]int        // in even and in odd batches
		z, half  float64
	}{
		{10, [2]int{20, 20}, 1.96, 19.5},
		{10, [2]int{10, 30}, 2.262 * 0.01 / 3 / 0.0014, 53.6},
		{10, [2]int{0, 40}, 2.262 * 0.02 / 3 / 0.0014, stats.NoInterval}, // beyond the slowest request
		{1024, [2]int{10, 30}, 2.262 * 0.01 / 3 / 0.0014, 19.5},          // a light tail has no clusters to detect
	} {
		s, h := batches{length: ms}, newHistogram(2000)
		slowest := time.Duration(1024)
		for i := range 10_000 {
			latency, slow := c.ordinary, i%1000 < c.slow[i/1000%2]
			d := inTime
			if slow {
				slowest++
				latency, d = slowest, starved
			}
			s.commit(at(i/1000), latency)
			s.request(at(i/1000), d)
			h.record(int64(latency))
		}
		r := &result.Result{Committed: 10_000, Starved: 0.02, Latency: h.latencySummary()}
		s.tailIntervals(r, at(10), &h)
		if got := r.Confidence; math.Abs(got.P99NS.Half-c.half) > 0.9 || !near(got.Starved.Half, stats.WilsonHalf(0.02, 10_000, c.z)) {
			t.Errorf("%+v: p99 %v, starved %v", c, got.P99NS, got.Starved)
		}
		r.Confidence.LatencyNS.Half = stats.NoInterval
		s.tailIntervals(r, at(10), &h)
		if r.Confidence.P99NS.Known() || r.Confidence.Starved.Known() {
			t.Errorf("%+v: the tail has an interval although the mean has none", c)
		}
	}
}
