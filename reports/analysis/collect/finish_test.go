package collect

import (
	"testing"

	"interleave/internal/kernel/event"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

func TestRatesAreDividedByTheWindow(t *testing.T) {
	c := newTestCollector(4, "all")
	script(c)
	c.ResetWindow(at(300))
	for i := range 10 {
		c.AttemptEnded(&client.AttemptRecord{Outcome: txnproto.Aborted, Reason: txnproto.Deadlock, End: at(310 + i)})
		c.AttemptEnded(&client.AttemptRecord{Outcome: txnproto.Committed, End: at(310 + i)})
		c.RequestEnded(&client.RequestRecord{Attempts: 2, End: at(310 + i)})
	}
	// The window excludes the warm-up, and includes the time after the last commit.
	r := c.Finish(at(800), nil)
	if r.WindowNS != int64(500*ms) || r.Throughput != 20 || r.AttemptsPerS != 40 {
		t.Errorf("%v commits and %v attempts a second in %d ns, want 20 and 40 in 500 ms", r.Throughput, r.AttemptsPerS, r.WindowNS)
	}
}

// Request i takes i ns and i attempts, which the histograms hold exactly. The second class has the slower half.
func TestEveryPercentileOfAResult(t *testing.T) {
	c := newTestCollector(1, "short", "long")
	for i := 1; i <= 2000; i++ {
		r := &client.RequestRecord{Attempts: i, End: event.Time(i)}
		if i > 1000 {
			r.Class = 1
		}
		c.RequestEnded(r)
	}
	r := c.Finish(at(1), nil)
	all := result.Latency{Count: 2000, SumNS: 2_001_000, MeanNS: 1000, P50NS: 1000, P90NS: 1800, P99NS: 1980, P999NS: 1998, MaxNS: 2000}
	long := result.Latency{Count: 1000, SumNS: 1_500_500, MeanNS: 1500, P50NS: 1500, P90NS: 1900, P99NS: 1990, P999NS: 1999, MaxNS: 2000}
	if r.Latency != all || r.Classes[1].Latency != long {
		t.Errorf("got %+v and %+v, want %+v and %+v", r.Latency, r.Classes[1].Latency, all, long)
	}
	if want := (result.Attempts{P50: 1000, P99: 1980, Max: 2000, Mean: 1000.5}); r.Attempts != want {
		t.Errorf("got %+v, want %+v", r.Attempts, want)
	}
}
