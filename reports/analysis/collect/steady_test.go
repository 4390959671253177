package collect

import (
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/result"
)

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
		got := s.transient(end)
		start, before, after := got.Length, got.Before, got.After
		if start != c.start || before != c.before || after != c.after {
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
		if got := (&Collector{batches: s}).Series(end).Precise(c.most); got != c.want {
			t.Errorf("%+v: got %v", c, got)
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
