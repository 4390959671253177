package collect

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"interleave/reports/result"
	"interleave/txnproto/engine/client"
)

func TestStarvationAndItsCause(t *testing.T) {
	type request = client.RequestRecord
	type starvation = result.Starvation
	threshold := result.Threshold{UncontendedNS: 10, AfterNS: 100}
	c := New(Config{Classes: []string{"all"}, Clients: 1, StarvationAttempts: 3, Thresholds: []result.Threshold{threshold}})
	for _, k := range []struct {
		request request
		want    starvation
	}{
		{request{Attempts: 3, End: 100}, starvation{}},
		{request{Attempts: 4, End: 100}, starvation{ByAttempts: 1}},
		{request{Attempts: 1, End: 5, Ending: client.EndGivenUp}, starvation{OtherNS: 5, Cause: "other"}},
		{request{Attempts: 1, End: 101, Blocked: 1}, starvation{OverThreshold: 1, BlockingNS: 1, OtherNS: 100, Cause: "other"}},
		// Waits of less than two uncontended latencies per attempt count as restarts.
		{request{Attempts: 3, End: 110, Blocked: 60, Restarting: 30}, starvation{OverThreshold: 1, BlockingNS: 60, RestartsNS: 30, OtherNS: 20, Cause: "blocking"}},
		{request{Attempts: 3, End: 110, Blocked: 59, Restarting: 30}, starvation{OverThreshold: 1, RestartsNS: 89, OtherNS: 21, Cause: "restarts"}},
		// The components cannot exceed the age.
		{request{Attempts: 2, End: 110, Blocked: 50, Restarting: 500}, starvation{OverThreshold: 1, BlockingNS: 50, RestartsNS: 60, Cause: "restarts"}},
	} {
		c.ResetWindow(0)
		c.RequestEnded(&k.request)
		r := c.Finish(200, nil)
		k.want.Threshold, k.want.Rule = &threshold, result.RuleLate
		if k.want.Cause != "" {
			k.want.Late, k.want.SlowestNS = 1, int64(k.request.End)
		}
		if !reflect.DeepEqual(r.Starvation, &k.want) || (r.Starved == 1) != (k.want.Cause != "") {
			t.Errorf("got %+v and a share of %v, want %+v", r.Starvation, r.Starved, k.want)
		}
	}
}

// The second class has no threshold, so its request is never starved.
func TestOverloadedMeansMostRequestsAreLate(t *testing.T) {
	for _, n := range []uint64{1, 2} {
		c := New(Config{Classes: []string{"a", "b"}, Clients: 1, Thresholds: []result.Threshold{{AfterNS: 10}, {}}})
		starved := slices.Repeat([]Open{{Attempts: 1, Blocked: 60, Restarting: 30}}, int(n))
		r := c.Finish(100, append(starved, Open{Class: 1}))
		want := result.Starvation{OverThreshold: n, ByAttempts: n, Unfinished: n, BlockingNS: int64(60 * n), RestartsNS: int64(30 * n), OtherNS: int64(10 * n), Cause: "blocking"}
		want.Rule, want.Late, want.LateUnfinished, want.SlowestNS = result.RuleLate, n, n, 100
		if *r.Starvation != want || r.Overloaded() != (n == 2) {
			t.Errorf("%d of %d starved: %+v, overloaded %v", n, n+1, r.Starvation, r.Overloaded())
		}
	}
}

func TestSlowestKeepsFive(t *testing.T) {
	var s slowestList
	for _, age := range []time.Duration{4, 9, 2, 7, 5, 1, 8, 3} {
		s.offer(slowRequest{age: age})
	}
	if want := [...]slowRequest{{age: 9}, {age: 8}, {age: 7}, {age: 5}, {age: 4}}; s.list != want {
		t.Errorf("got %v", s.list)
	}
}

// A quarter of the started requests have the first class, and half of the 80 queued arrivals are over the threshold.
func TestQueuedArrivalsHaveTheMixOfTheWorkload(t *testing.T) {
	c := New(Config{Classes: []string{"rare", "common"}, Clients: 1, OpenLoop: true, Thresholds: []result.Threshold{{AfterNS: 100}, {AfterNS: 100}}})
	for range 3 {
		c.RequestEnded(&client.RequestRecord{Class: 1, Attempts: 1, End: 5, Ending: client.EndCommitted})
	}
	old, young := slices.Repeat([]Open{{Client: -1}}, 40), slices.Repeat([]Open{{Client: -1, Arrival: 990}}, 40)
	r := c.Finish(1000, slices.Concat([]Open{{Request: 4}}, old, young))
	got := [4]uint64{r.Classes[0].Unfinished, r.Classes[0].Starved, r.Classes[1].Unfinished, r.Classes[1].Starved}
	if want := [4]uint64{21, 11, 60, 30}; got != want {
		t.Errorf("unfinished and starved requests by class: %v, want %v", got, want)
	}
}
