package regress

import (
	"testing"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

func TestMissesOfAThreshold(t *testing.T) {
	unsteady := func(r *result.Result) { r.Evidence().Drifts = true }
	runs := []*result.Result{
		edited(rate(101), peakAt(8)), edited(rate(101), unsteady), edited(rate(100), unsteady), edited(rate(40)),
		edited(peakAt(1), func(r *result.Result) { r.Peak.Shape = result.PeakNone }),
		edited(crashed(result.Availability{})),
	}
	for name, want := range map[string][]any{
		"throughput": {6, 1, 0.0, false, 40.0, true, 100.0, true},
		"failover":   {1, 0, 0.0, false},
	} {
		c := CheckThreshold(metric.Comparison{Metric: result.KnownMetrics().MustParse(name), Op: ">", Bound: 100}, runs)
		got := []any{c.Checked(), c.Unsteady}
		for _, m := range c.Misses {
			got = append(got, m.Value, m.Defined)
		}
		expect(t, name, got, want)
	}
}
