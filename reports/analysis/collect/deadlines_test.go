package collect

import (
	"math"
	"slices"
	"testing"
	"time"

	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// withDeadline returns the collector of an open loop in which only the first class has a deadline. Requests are late after 50 ms.
func withDeadline(d time.Duration) *Collector {
	threshold := result.Threshold{UncontendedNS: 1e6, AfterNS: 50e6}
	return New(Config{
		Classes: []string{"urgent", "patient"}, Clients: 2, OpenLoop: true, StarvationAttempts: 10, Overtaking: true,
		Thresholds: []result.Threshold{threshold, threshold}, Deadlines: []time.Duration{d, 0},
	})
}

func arriveAndEnd(c *Collector, class txnproto.ClassID, from, to int, ending client.Ending) {
	c.RequestArrived(at(from))
	c.RequestEnded(&client.RequestRecord{Request: 1, Class: class, Ending: ending, Attempts: 1, Arrival: at(from), LastTry: at(from), End: at(to)})
}

func TestMisses(t *testing.T) {
	c := withDeadline(10 * time.Millisecond)
	arriveAndEnd(c, 0, 0, 9, client.EndCommitted)
	arriveAndEnd(c, 0, 10, 20, client.EndCommitted) // exactly at the deadline
	arriveAndEnd(c, 0, 20, 21, client.EndRolledBack)
	arriveAndEnd(c, 0, 30, 45, client.EndRolledBack)
	arriveAndEnd(c, 0, 50, 51, client.EndGivenUp) // at the retry limit
	c.RequestArrived(at(60))
	c.RequestEnded(&client.RequestRecord{Client: -1, Ending: client.EndGivenUp, Arrival: at(60), End: at(70)})
	arriveAndEnd(c, 1, 100, 130, client.EndCommitted)
	arriveAndEnd(c, 1, 200, 230, client.EndCommitted)
	for range 5 {
		c.RequestRejected(at(300))
	}
	c.RequestArrived(at(980))
	c.RequestArrived(at(995))
	open := []Open{{Request: 2, Arrival: at(980)}, {Request: 3, Client: 1, Arrival: at(995)}}
	for _, r := range []*result.Result{new(Slices).Finish(c, at(1000), open), c.Finish(at(1000), open)} {
		if want := (result.Misses{Abandoned: 1, Committed: 1, RolledBack: 1, Unfinished: 1}); *r.Misses != want || r.StarvedCount != 1 {
			t.Errorf("%+v and %d starved, want %+v and 1", *r.Misses, r.StarvedCount, want)
		}
		// The classes share the rejections as 4 to 1. The last request may still be in time.
		for class, want := range map[string][2]float64{"all": {3, 10.0 / 14}, "urgent": {1, 9.0 / 11}, "patient": {2, 1.0 / 3}} {
			goodput, _ := r.Measure(class, "goodput")
			missed, _ := r.Measure(class, "missed")
			if got := [2]float64{goodput, missed}; got != want {
				t.Errorf("goodput and missed of %s are %v, want %v", class, got, want)
			}
		}
	}
}

// A request is abandoned while one later request after another completes.
func TestAbandonedRequestStarvesByTheOrdinaryRule(t *testing.T) {
	for deadline, starves := range map[int]bool{40: false, 60: true} {
		c := withDeadline(time.Duration(deadline) * time.Millisecond)
		c.RequestArrived(0)
		for now := 1; now < deadline; now++ {
			arriveAndEnd(c, 1, now, now+1, client.EndCommitted)
		}
		c.RequestEnded(&client.RequestRecord{Request: 2, Client: 1, Ending: client.EndGivenUp, End: at(deadline)})
		r := c.Finish(at(1000), nil)
		if _, defined := r.Measure("urgent", "starved"); defined != starves || (r.StarvedCount == 1) != starves {
			t.Errorf("deadline of %d ms: %d starved, defined: %v", deadline, r.StarvedCount, defined)
		}
	}
}

// The throughput is the same in each slice, but in every other one, half of the commits are late.
func TestGoodputHasItsOwnInterval(t *testing.T) {
	c := withDeadline(5 * time.Millisecond)
	var s Slices
	var r *result.Result
	for slice := range 4 {
		c.ResetWindow(at(2000 * slice))
		for i := range 200 {
			now := 2000*slice + 10*i
			arriveAndEnd(c, 0, now, now+4+i*slice%2, client.EndCommitted)
		}
		r = s.Finish(c, at(2000*(slice+1)), nil)
		if i := r.Confidence; slice == 0 && i.Goodput.Half != i.Throughput.Half {
			t.Errorf("without misses, goodput is %v and throughput %v", i.Goodput, i.Throughput)
		}
	}
	half := 3.182 * 25 / math.Sqrt(3)
	if i, _ := r.Estimate("all", "goodput"); i.Mean != 75 || math.Abs(i.Half-half) > 0.1 || r.Confidence.Missed.Half < 0.25 {
		t.Errorf("goodput %v and missed %v, want 75 ± %.1f and a wide interval", i, r.Confidence.Missed, half)
	}
	if o := r.OverTime; len(o.Arrivals) != len(o.Commits) || len(o.Backlog) != len(o.Commits) {
		t.Errorf("the series differ in length: %+v", o)
	}
}

func TestArrivalsAndBacklogOverTime(t *testing.T) {
	c := withDeadline(time.Second)
	c.RequestArrived(0) // in the warm-up
	c.ResetWindow(at(100))
	c.RequestArrived(at(102))
	c.RequestRejected(at(102))
	c.RequestEnded(&client.RequestRecord{Request: 1, End: at(104)})
	o := c.Finish(at(160), nil).OverTime
	if o.StepNS != 1024e3 || !slices.Equal(o.Arrivals[:5], []uint64{0, 2, 0, 0, 0}) || !slices.Equal(o.Backlog[:5], []uint64{1, 2, 2, 1, 1}) {
		t.Errorf("%+v", o)
	}
}
