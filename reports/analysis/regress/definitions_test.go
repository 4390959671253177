package regress

import (
	"testing"

	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestOnlyAnotherRankExcusesAPercentile(t *testing.T) {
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
		stored := &result.Result{Latency: result.Latency{Count: c.count, P99NS: 7}}
		fake.StoreAs(stored, c.version)
		repeated := &result.Result{Latency: result.Latency{Count: c.count, P99NS: c.now}}
		if sameLatency(stored, repeated) != c.excused || sameLatency(repeated, stored) != c.excused {
			t.Errorf("%+v: sameLatency is %v", c, !c.excused)
		}
	}
}

func TestOnlyRareDelaysLowerAThreshold(t *testing.T) {
	with := func(threshold result.Threshold) *result.Result {
		return &result.Result{Classes: []result.Class{{Starvation: &result.Starvation{Threshold: &threshold}}}}
	}
	for _, rareDelay := range []int64{0, 3200} {
		lowered := thresholdLowered(with(result.Threshold{AfterNS: 3200}), with(result.Threshold{AfterNS: 213, RareDelayNS: rareDelay}))
		if lowered != (rareDelay > 0) {
			t.Errorf("with rare delays of %d ns, thresholdLowered is %v", rareDelay, lowered)
		}
	}
}
