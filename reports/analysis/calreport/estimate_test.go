package calreport

import (
	"math"
	"testing"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

func TestUnsteadyRunsHaveNoInterval(t *testing.T) {
	m := result.ThroughputMetric.Metric
	// The standard error is 1, and t is 12.706 for one degree of freedom.
	for unsteady, want := range map[bool]float64{false: 12.706, true: 0} {
		first := &result.Result{Throughput: 99}
		first.Evidence().Drifts = unsteady
		means, halves := Estimates([]metric.Metric{m}, []*result.Result{first, {Throughput: 101}})
		if half, known := halves[Key(m)]; means[Key(m)] != 100 || known != (want > 0) || math.Abs(half-want) > 0.01 {
			t.Errorf("unsteady %v: got %v ± %v, want 100 ± %v", unsteady, means, halves, want)
		}
	}
}
