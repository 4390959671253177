package collect

import (
	"math"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

func TestOneSliceIsAnOrdinaryWindow(t *testing.T) {
	c, open := newTestCollector(4, "all"), []Open{{Request: 5, Attempts: 1, Arrival: at(70)}}
	script(c)
	got, want := new(Slices).Finish(c, at(100), open), c.Finish(at(100), open)
	observed := func(r *result.Result) []any {
		return []any{r.Digest, r.Classes, r.Throughput, r.AttemptLatency, r.Fairness, r.LongestWaitNS, r.StarvedBy, r.Confidence, r.OverTime}
	}
	if diff := cmp.Diff(observed(want), observed(got)); diff != "" {
		t.Error(diff)
	}
}

// Within a slice the throughput is constant, so batch means would give an interval of almost 0.
func TestIntervalsComeFromTheSlices(t *testing.T) {
	c, now := newTestCollector(2, "all"), 0
	serve := func(until, latency int) {
		for ; now < until; now += latency {
			c.AttemptEnded(&client.AttemptRecord{Outcome: txnproto.Committed, Begin: at(now), End: at(now + latency)})
			c.RequestEnded(&client.RequestRecord{Request: 1, Attempts: 1, Arrival: at(now), LastTry: at(now), End: at(now + latency)})
		}
	}
	var s Slices
	var r *result.Result
	for _, latency := range []int{4, 5, 5, 4} {
		serve(now+100, 50) // the warm-up
		c.ResetWindow(at(now))
		serve(now+1000, latency)
		r = s.Finish(c, at(now), []Open{{Request: 2, Client: 1, Attempts: 1, Arrival: at(now - 1)}})
	}
	// The rates are 225 ± 25, and the 97.5% quantile of Student's t with three degrees of freedom is 3.182.
	half := 3.182 * 25 / math.Sqrt(3)
	if i := r.Confidence; i.Batches != 4 || r.Throughput != 225 || math.Abs(i.Throughput.Half-half) > 0.1 || !i.P99NS.Known() {
		t.Errorf("%v txn/s with %+v, want 225 ± %.1f", r.Throughput, i, half)
	}
	if r.WindowNS != 4e9 || r.Unfinished != 1 || r.Latency.MaxNS != 5e6 || r.Unsteady() != "" || s.Each()[1].Throughput != 200 {
		t.Errorf("a window of %d ns with %d unfinished, %+v, %q and %v", r.WindowNS, r.Unfinished, r.Latency, r.Unsteady(), s.Each())
	}
	if steps := len(r.OverTime.Commits); steps != 4*int(1e9/r.OverTime.StepNS) || steps > maxBatches {
		t.Errorf("%d steps of %d ns", steps, r.OverTime.StepNS)
	}
}
