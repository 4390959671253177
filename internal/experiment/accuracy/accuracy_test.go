package accuracy

import (
	"math"
	"testing"

	"interleave/reports"
)

func TestCell(t *testing.T) {
	run := func(throughput, aborts float64, gapNS int64) Sample {
		return Of(&reports.Result{Throughput: throughput, AbortRatio: aborts, Availability: &reports.Availability{
			Outages: []reports.Outage{{FromNS: 0, ToNS: 1e8}, {FromNS: 1e9, ToNS: 1e9 + gapNS}},
		}})
	}
	c := Cell{Measured: Mean([]Sample{run(90, 0.5, 1e9), run(100, 0.5, 2e9), run(110, 0.5, 3e9)}), Predicted: run(95, 0.52, 2.5e9)}
	// Student's t for 2 degrees of freedom is 4.303, and the standard error is 10/√3.
	if got := c.Measured[Throughput]; got.Mean != 100 || math.Abs(got.Half-24.84) > 0.01 {
		t.Errorf("throughput %v, want 100 ± 24.84", got)
	}
	for m, want := range map[Metric]string{Throughput: "-5.0%", AbortRate: "+2.0", P99: "+0.0%", LongestGap: "+25.0%"} {
		if got := c.ErrorText(m); got != want {
			t.Errorf("error of metric %d: %s, want %s", m, got, want)
		}
	}
	if got := c.Measured.Text(Throughput); got != "100 ±25%" {
		t.Errorf("text %q, want 100 ±25%%", got)
	}
}

// TestTooFewCommitsGiveNoInterval: such a run has no batches, and zero half-widths.
func TestTooFewCommitsGiveNoInterval(t *testing.T) {
	r := &reports.Result{Throughput: 4.8, AbortRatio: 0.838}
	if s := Of(r); s.Text(Throughput) != "4.80" || s.Text(AbortRate) != "83.8%" {
		t.Errorf("%s and %s, want no intervals", s.Text(Throughput), s.Text(AbortRate))
	}
	r.Confidence = reports.Confidence{Batches: 10, Throughput: reports.Interval{Mean: 4.8, Half: 0.1}}
	if s := Of(r); s.Text(Throughput) != "4.80 ±3%" {
		t.Errorf("%s, want 4.80 ±3%%", s.Text(Throughput))
	}
}

func TestErrors(t *testing.T) {
	var cells []Cell
	for _, predicted := range []float64{130, 98, 110, 96} {
		cells = append(cells, Cell{Measured: Sample{{Mean: 100}}, Predicted: Sample{{Mean: predicted}}})
	}
	if e := ErrorsOf(cells, Throughput); math.Abs(e.Median()-0.07) > 1e-12 || e.Max() != 0.3 || e.Within(0.15) != 3 || e.Within(1) != 4 {
		t.Errorf("errors %v: want a median of 0.07, a maximum of 0.3 and 3 within 0.15", e)
	}
}
