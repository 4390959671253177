package plot

import (
	"math"
	"testing"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

func TestEndsOfAPercentile(t *testing.T) {
	// Of 1,000 latencies, those with the ranks 985, 990 and 995 are the lower end, p99 and the upper end.
	for _, c := range []struct{ stepBelow, stepAbove int64 }{{1, 100}, {100, 1}, {4, 4}} {
		var latencies []int64
		for rank := int64(1); rank <= 1000; rank++ {
			latencies = append(latencies, max(1021+c.stepBelow*min(rank-990, 0)+c.stepAbove*max(rank-990, 0), 1))
		}
		r := &result.Result{Classes: []result.Class{{LatencyHistogram: percentile.Of(latencies...).Encode()}}}
		r.Latency.MaxNS = latencies[999]
		got := Latency.Ends(result.Interval{Mean: 1021, Half: float64(5 * max(c.stepBelow, c.stepAbove))}, []*result.Result{r})
		if got.Low != float64(latencies[984]) || got.High != float64(latencies[994]) {
			t.Errorf("got %v to %v, want %v to %v", got.Low, got.High, latencies[984], latencies[994])
		}
	}
}

func TestEndsOfAShare(t *testing.T) {
	// The ends are the roots of (p − x)² = 1.96² x (1 − x) / n.
	for _, c := range []struct{ p, n, low, high float64 }{{0, 20, 0, 0.1611}, {0.1, 100, 0.0552, 0.1744}, {0.9, 100, 0.8256, 0.9448}, {1, 20, 0.8389, 1}} {
		got := Starvation.Ends(result.Interval{Mean: c.p, Half: stats.WilsonHalf(c.p, c.n, 1.96)}, []*result.Result{{}})
		if !(math.Abs(got.Low-c.low)+math.Abs(got.High-c.high) < 1e-4) {
			t.Errorf("%+v: got %v to %v", c, got.Low, got.High)
		}
	}
}

func TestNoBarRunsToTheFloor(t *testing.T) {
	for _, half := range []float64{500, 1000, 1020.9, 1889} {
		var e Extent
		v := Symmetric(result.Interval{Mean: 1021, Half: half})
		e.Add(result.Interval{Mean: 50})
		e.Cover(v)
		if low, _, open := v.On(e.Scale(metric.Time, true, 6, 0, 1)); low <= 0 || open != (half > 1000) {
			t.Errorf("1,021 ± %v ends at %v; open: %v", half, low, open)
		}
	}
}
