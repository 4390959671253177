package collect

import (
	"math"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

func near(a, b float64) bool { return math.Abs(a-b) <= 1e-9*math.Abs(b) }

// series returns batches of half a second whose commits repeat a pattern, and the end of the last batch.
func series(times int, pattern ...uint64) (batches, event.Time) {
	s := batches{length: 500 * ms, n: times * len(pattern)}
	for i, n := range slices.Repeat(pattern, times) {
		s.b[i].commits = n
	}
	return s, at(500 * s.n)
}

func TestBatchesMergeWhenFull(t *testing.T) {
	var s batches
	s.init(at(7))
	for i := range 65 {
		if s.length != time.Microsecond || s.n != i {
			t.Fatalf("%d batches of %v after %d µs", s.n, s.length, i)
		}
		now := at(7).Add(time.Duration(i) * time.Microsecond)
		s.commit(now, 3)
		s.attempt(now, i%2 == 1)
		s.request(now, []delay{inTime, starved}[i%2])
	}
	want := batch{commits: 2, finished: 2, aborted: 1, ended: 2, late: 1, starved: 1, latency: 6, latencies: coarseHistogram{3: 2}}
	if s.length != 2*time.Microsecond || s.n != 33 || s.b[0] != want || s.b[31] != want {
		t.Errorf("%d batches of %v, the first %v", s.n, s.length, s.b[0])
	}
	s.merge()
	if s.n != 17 || s.commits() != 65 {
		t.Errorf("%d commits in %d batches, want 65 in 17", s.commits(), s.n)
	}
}

func TestNumberOfBatches(t *testing.T) {
	for _, c := range []struct {
		batches int
		commits uint64
		want    int
	}{{9, 100, 0}, {10, 10, 10}, {10, 9, 0}, {19, 9, 0}, {20, 10, 20}, {20, 9, 10}, {20, 4, 0}, {29, 10, 29}, {30, 10, 15}, {64, 10, 16}} {
		s, end := series(c.batches, c.commits)
		if got := s.confidence(end.Add(ms)).Batches; got != c.want {
			t.Errorf("%+v: %d batches", c, got)
		}
		if got := s.overTime(end); len(got.Commits) != c.batches || got.StepNS != 5e8 {
			t.Errorf("%+v: time series %+v", c, got)
		}
	}
}

// Ten values that alternate by ±d have a standard error of d/3, and t is 2.262.
func TestBatchIntervalsByHand(t *testing.T) {
	s, end := series(5, 10, 30)
	if got := s.confidence(end).AbortRatio; got != (result.Interval{}) {
		t.Errorf("abort ratio without attempts: %v", got)
	}
	for i := range s.n {
		s.b[i].finished, s.b[i].aborted = 40, 40-s.b[i].commits
		s.b[i].latency = 600
	}
	c := s.confidence(end)
	got := []float64{c.Throughput.Mean, c.Throughput.Half, c.AbortRatio.Mean, c.AbortRatio.Half, c.LatencyNS.Mean, c.LatencyNS.Half}
	if want := []float64{40, 2.262 * 20 / 3, 0.5, 2.262 * 0.25 / 3, 30, 2.262 * 15 / 3}; !slices.EqualFunc(got, want, near) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// Of the 23 adjacent pairs, 16 lie on the same side of the mean and 7 do not. With the correction of its bias, the lag-1
// autocorrelation is 10/24, so the 24 batches are worth 24 × 14/34 independent ones. With 8 degrees of freedom, t is 2.306.
func TestCorrelatedBatchesWidenTheIntervals(t *testing.T) {
	s, end := series(4, 10, 10, 10, 30, 30, 30)
	for i := range s.n {
		s.b[i].finished, s.b[i].aborted = 40, 40-s.b[i].commits
		s.b[i].latency = 600
	}
	c := s.confidence(end)
	half := 2.306 * math.Sqrt(24.0/23) / math.Sqrt(24.0*14/34) // for deviations of ±1; independent batches would give 0.43
	got := []float64{c.Throughput.Half, c.AbortRatio.Half, c.LatencyNS.Half}
	if want := []float64{20 * half, 0.25 * half, 15 * half}; !slices.EqualFunc(got, want, near) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestWidenKeepsTheWiderInterval(t *testing.T) {
	s, end := series(5, 10, 10, 30, 30) // merged, these are ten batches of 40 ± 20 txn/s
	for half, want := range map[float64]float64{1: 2.262 * 20 / 3, 16: 16, stats.NoInterval: stats.NoInterval} {
		c := result.Confidence{Throughput: result.Interval{Half: half}}
		s.widen(&c, end)
		if !near(c.Throughput.Half, want) {
			t.Errorf("±%v became ±%v, want ±%v", half, c.Throughput.Half, want)
		}
	}
}
