package upgrade

import (
	"testing"

	"interleave/reports/result"
)

func TestOnlyACorrectedRankExcusesAPercentile(t *testing.T) {
	for _, c := range []struct {
		version string
		count   uint64
		now     int64
		excused bool
	}{
		{"0.6.0", 360, 213, true},  // rank 356.4
		{"0.6.0", 340, 213, false}, // rank 336.6, which was rounded up already
		{"0.6.0", 360, 6, false},
		{"0.7.0", 360, 213, false},
	} {
		stored := &result.Result{Version: c.version, Latency: result.Latency{Count: c.count, P99NS: 7}}
		repeated := &result.Result{Version: "0.7.0", Latency: result.Latency{Count: c.count, P99NS: c.now}}
		if SameLatency(stored, repeated) != c.excused || SameLatency(repeated, stored) != c.excused {
			t.Errorf("%+v: SameLatency is %v", c, !c.excused)
		}
		got, redefined, err := Comparable(stored, repeated)
		if err != nil || (got.Latency.P99NS == c.now) != c.excused || (redefined != nil) != c.excused {
			t.Errorf("%+v: p99 is %d, with %v and %v", c, got.Latency.P99NS, redefined, err)
		}
	}
}
