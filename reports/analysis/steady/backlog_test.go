package steady

import (
	"testing"
	"time"

	"interleave/reports/result"
)

// Each group of cases begins with a run that is just unstable. The others miss one condition each.
func TestBacklogGrows(t *testing.T) {
	const closed, open, window = false, true, 100
	for _, c := range []struct {
		openLoop                           bool
		ended, unfinished, old, turnedAway uint64
		oldest                             int64
		growth                             float64
		want                               bool
	}{
		// Twenty requests for each of the ten clients.
		{closed, 200, 10, 1, 0, 50, 0.26, true},
		{closed, 199, 10, 1, 0, 50, 0.26, false},
		{closed, 200, 10, 0, 0, 50, 0.26, false},
		{closed, 200, 10, 1, 0, 50, 0.25, false},
		// A short run, with a request that is older than its window.
		{closed, 5, 10, 1, 0, 101, 0.51, true},
		{closed, 5, 10, 1, 0, 100, 0.51, false},
		{closed, 5, 10, 1, 0, 101, 0.5, false},
		// A long run, with a few stuck clients.
		{closed, 4000, 10, 1, 0, 101, 0.051, true},
		{closed, 3999, 10, 1, 0, 101, 0.051, false},
		{closed, 4000, 10, 1, 0, 100, 0.051, false},
		{closed, 4000, 10, 1, 0, 101, 0.05, false},
		// A queue above 3 √100.
		{open, 99, 41, 0, 0, 50, 0.01, true},
		{open, 99, 40, 0, 0, 50, 0.01, false},
		{open, 99, 41, 0, 0, 50, 0, false},
		{open, 99, 41, 0, 1, 50, 0.01, false},
		// As many old requests.
		{open, 99, 35, 31, 0, 50, 0.01, true},
		{open, 99, 35, 30, 0, 50, 0.01, false},
		// A full queue that rejects arrivals.
		{open, 99, 110, 0, 1, 50, 0, true},
		{open, 99, 109, 0, 1, 50, 0, false},
		{open, 99, 110, 0, 0, 50, 0, false},
		// Requests that age without a queue.
		{open, 200, 5, 1, 0, 50, 0.26, true},
		{open, 199, 5, 1, 0, 50, 0.26, false},
		{open, 200, 5, 0, 0, 50, 0.26, false},
		{open, 200, 5, 1, 0, 50, 0.25, false},
	} {
		r := &result.Result{Committed: c.ended, Unfinished: c.unfinished, TurnedAway: c.turnedAway, OldestNS: c.oldest, WindowNS: window}
		if got := (Backlog{10, c.openLoop, c.old, c.growth}).grows(r); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestMark(t *testing.T) {
	const backlog = "1 request is unfinished (oldest: 2.00 s)"
	const biased = backlog + ", which biases results towards fast requests"
	for _, c := range []struct {
		growth                    float64 // in percent
		old, aborted              uint64
		transient                 Transient
		openLoop, short, interval bool
		half                      float64
		want                      string
	}{
		{growth: 25, half: 199, interval: true},
		{half: 200},
		{growth: 26, short: true},
		{growth: 26, want: biased},
		{growth: 26, old: 1, want: "some requests wait ever longer: " + biased},
		{growth: 26, openLoop: true, want: backlog + "; the arrival rate exceeds the completion rate"},
		{growth: 26, aborted: 5, want: backlog + "; some keep aborting"},
		{transient: Transient{Length: 500 * time.Millisecond, Before: 300, After: 200}, want: "throughput is 300 txn/s for the first 500 ms, then 200 txn/s"},
	} {
		r := &result.Result{Committed: 1000, Unfinished: 1, OldestNS: 2e9, WindowNS: 5e9, Classes: []result.Class{{Aborted: c.aborted}}}
		if !c.short {
			r.Confidence = result.Confidence{Batches: 10, Throughput: result.Interval{Mean: 200, Half: c.half}}
		}
		Mark(r, Backlog{1, c.openLoop, c.old, c.growth / 100}, c.transient)
		if r.Unsteady() != c.want || r.Unstable() != (c.old > 0) || r.HasInterval() != c.interval {
			t.Errorf("%+v: %q, unstable %v, interval %v", c, r.Unsteady(), r.Unstable(), r.HasInterval())
		}
	}
}

// 100 completions are many for one client, but too few to judge a backlog of 50 buffered requests.
func TestShortRunWithRetryBufferIsNotUnstable(t *testing.T) {
	for committed, want := range map[uint64]bool{100: false, 1000: true} { // order: the cases are independent
		r := &result.Result{Committed: committed, Unfinished: 50, OldestNS: 1, WindowNS: 2}
		if got := (Backlog{Clients: 1, Old: 1, Growth: 0.3}).grows(r); got != want {
			t.Errorf("%d commits: unstable is %v, want %v", committed, got, want)
		}
	}
}
