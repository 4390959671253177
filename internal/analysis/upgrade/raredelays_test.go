package upgrade

import (
	"testing"

	"interleave/reports/result"
)

func TestOnlyALoweredThresholdIsRedefined(t *testing.T) {
	stored := &result.Result{Version: "0.9.0", Late: new(0.0), Starvation: &result.Starvation{Threshold: &result.Threshold{AfterNS: 3200}}}
	for rareDelay, want := range map[int64]float64{0: 0, 3200: 0.037} {
		threshold := &result.Threshold{AfterNS: 213, RareDelayNS: rareDelay}
		got, _, err := Comparable(stored, &result.Result{Starved: 0.037, Late: new(0.037), Starvation: &result.Starvation{Threshold: threshold}})
		if err != nil || got.Starved != want || *got.Late != want {
			t.Errorf("%+v: got %+v, %v", threshold, got, err)
		}
	}
}
