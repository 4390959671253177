package collect

import (
	"testing"
	"time"

	"interleave/reports/result"
	"interleave/sim/event"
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
		collector := Collector{cfg: Config{Clients: 10, OpenLoop: c.openLoop}}
		r := &result.Result{Committed: c.ended, Unfinished: c.unfinished, TurnedAway: c.turnedAway, OldestNS: c.oldest, WindowNS: window}
		if got := collector.backlogGrows(r, c.growth, c.old); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestTransientByHand(t *testing.T) {
	for _, c := range []struct {
		commits       []uint64
		start         time.Duration
		before, after float64
	}{
		{[]uint64{9, 9, 9, 9, 9, 9}, 0, 0, 0},
		{[]uint64{1, 3, 9, 9, 9, 9}, time.Second, 4, 18},
		{[]uint64{1, 1, 1, 9, 9, 9}, 1500 * ms, 2, 18},
		{[]uint64{1, 1, 1, 1, 9, 9}, 0, 0, 0}, // a change in the second half is not initial
		// The last ten have the interval 10 ± 0.754. The first moves the mean by 8/11 or by 9/11.
		{[]uint64{18, 9, 11, 9, 11, 9, 11, 9, 11, 9, 11}, 0, 0, 0},
		{[]uint64{19, 9, 11, 9, 11, 9, 11, 9, 11, 9, 11}, 500 * ms, 38, 20},
	} {
		s, end := series(1, c.commits...)
		start, before, after := s.transient(end)
		if start != c.start || before != c.before || after != c.after || (&Collector{batches: s}).HasTransient(end) != (c.start > 0) {
			t.Errorf("%+v: %v txn/s for %v, then %v", c, before, start, after)
		}
	}
}

func TestPrecise(t *testing.T) {
	for _, c := range []struct {
		times   int
		commits []uint64
		most    float64
		want    bool
	}{
		{5, []uint64{90, 110}, 0.076, true}, // ±2.262 × 10% / 3
		{5, []uint64{90, 110}, 0.075, false},
		{10, []uint64{100}, 0, true},
		{27, []uint64{37}, 1, false},  // 999 commits
		{9, []uint64{1000}, 1, false}, // too few batches
		{1, []uint64{500, 99, 99, 99, 99, 99, 99, 99, 99, 99}, 1, false},
	} {
		s, end := series(c.times, c.commits...)
		if got := (&Collector{batches: s}).Precise(end, c.most); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestSteadyState(t *testing.T) {
	const backlog = "1 request is unfinished (oldest: 2.00 s)"
	const biased = backlog + ", which biases results towards fast requests"
	for _, c := range []struct {
		growth                    time.Duration // in percent
		old, aborted, extra       uint64        // extra commits are in the first batch
		openLoop, short, interval bool
		half                      float64
		want                      string
	}{
		{growth: 25, half: 199, interval: true},
		{half: 200},
		{growth: 26, short: true},
		{growth: 26, want: biased},
		{growth: 26, old: 1, want: "unstable, with a growing backlog: " + biased},
		{growth: 26, openLoop: true, want: backlog + "; the arrival rate exceeds the completion rate"},
		{growth: 26, aborted: 5, want: backlog + "; some keep aborting"},
		{extra: 50, want: "throughput is 300 txn/s for the first 500 ms, then 200 txn/s"},
	} {
		s, end := series(10, 100)
		s.b[0].commits += c.extra
		collector := Collector{cfg: Config{Clients: 1, OpenLoop: c.openLoop}, batches: s, open: 100, response: 100 - c.growth}
		r := &result.Result{Committed: 1000, Unfinished: 1, OldestNS: 2e9, WindowNS: 5e9, Classes: []result.Class{{Aborted: c.aborted}}}
		if !c.short {
			r.Confidence = result.Confidence{Batches: 10, Throughput: result.Interval{Mean: 200, Half: c.half}}
		}
		collector.checkSteadyState(r, end, c.old)
		if r.Unsteady != c.want || r.Unstable != (c.old > 0) || r.HasInterval() != c.interval {
			t.Errorf("%+v: %q, unstable %v, interval %v", c, r.Unsteady, r.Unstable, r.HasInterval())
		}
	}
}

// The window is from 100 to 300 ns. An old request is starved, or has restarted twice and is older than half of that.
func TestOldRequests(t *testing.T) {
	for _, c := range []struct {
		attempts int
		arrival  event.Time
		median   int64
		old      uint64
	}{{3, 199, 0, 1}, {3, 200, 0, 0}, {2, 0, 0, 0}, {1, 249, 5, 1}, {1, 250, 5, 0}} {
		collector := newTestCollector(1, "all")
		collector.ResetWindow(100)
		r := &result.Result{Latency: result.Latency{P50NS: c.median}}
		if got := collector.unfinished(r, 300, []Open{{Attempts: c.attempts, Arrival: c.arrival}}); got != c.old {
			t.Errorf("%+v: %d old requests", c, got)
		}
	}
}
