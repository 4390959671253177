package collect

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"interleave/reports/result"
	"interleave/txnproto/client"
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
