package collect

import "testing"

// Of 360 requests, three are less than 1%, and four are more.
func TestPercentileHasTheNearestRank(t *testing.T) {
	for slow, want := range map[int]int64{3: 7, 4: 213} {
		h := newHistogram(maxLatency)
		for range 360 - slow {
			h.record(7)
		}
		for range slow {
			h.record(213)
		}
		if latency, attempts := h.latencySummary().P99NS, h.attemptsSummary().P99; latency != want || attempts != want {
			t.Errorf("%d slow requests: the p99 of latency is %d and of attempts %d, want %d", slow, latency, attempts, want)
		}
	}
}
