package rank

import (
	"testing"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestSlicesArePaired(t *testing.T) {
	measured := func(protocol, began string, rates ...float64) *Variant {
		i := stats.Mean95(rates)
		r := fake.Point(protocol, `"clients":4`, 1, i.Mean, i.Half)
		r.Confidence.Batches = len(rates)
		r.Measured = &result.Measurement{Procedure: &result.Procedure{Began: began}}
		for _, rate := range rates {
			r.Measured.Procedure.Slices = append(r.Measured.Procedure.Slices, result.Slice{Throughput: rate})
		}
		return NewVariant(protocol, By{}, []*result.Result{r})
	}
	rival := measured("2pl", "noon", 100, 140, 80, 120)
	if !measured("occ", "noon", 115, 158, 93, 136).Beats(rival) {
		t.Error("a lead in every round is hidden by the drift that both share")
	}
	if measured("occ", "noon", 158, 115, 136, 93).Beats(rival) {
		t.Error("a lead of 14% wins, although it is reversed in two rounds")
	}
	if measured("occ", "night", 115, 158, 93, 136).Beats(rival) {
		t.Error("slices that did not alternate are paired")
	}
}
