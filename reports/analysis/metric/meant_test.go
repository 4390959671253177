package metric_test

import (
	"slices"
	"testing"

	"interleave/reports/result"
)

func TestMeant(t *testing.T) {
	known := result.KnownMetrics()
	for text, want := range map[string][]string{
		"starvation": {"starved"}, "long.starvation": {"long.starved"}, "TPS": {"throughput"}, "Tail Latency": {"p99"}, "p99_latency": {"p99"},
		"thruoghput": {"throughput"}, "p9999": {"p99.99"}, "staleness": {"staleness_mean", "staleness_max"}, "blocking": {"blocking_ratio", "lock_wait_time"},
		"colour": nil, ".tps": nil,
	} {
		if got := known.Meant(text); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", text, got, want)
		}
	}
}
