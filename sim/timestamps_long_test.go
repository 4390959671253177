//go:build long

package sim_test

import (
	"math"
	"testing"

	"interleave/reports/result"
)

// Without skew, clocks order attempts by their start time, as timestamps=counter does. The two timestamp sources must
// therefore give about the same abort rate.
func TestExactClocksAreNearlyACounter(t *testing.T) {
	for _, protocol := range []string{"to", "2pl-waitdie"} {
		var rates []result.Interval
		for _, source := range []string{"counter", "clock"} {
			res := runOne(t, specOf(t, "protocol="+protocol, "replication=quorum", "distribution=uniform", "keys=1000", "timestamps="+source, "requests=4000")[0])
			mustBeOK(t, res)
			rates = append(rates, res.Confidence.AbortRatio)
		}
		if d := math.Abs(rates[0].Mean - rates[1].Mean); d > rates[0].Half+rates[1].Half {
			t.Errorf("%s: abort ratio %.4f ± %.4f with a counter, %.4f ± %.4f with exact clocks", protocol, rates[0].Mean, rates[0].Half, rates[1].Mean, rates[1].Half)
		}
	}
}
