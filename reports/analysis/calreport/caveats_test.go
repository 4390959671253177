package calreport

import (
	"testing"

	"interleave/reports/result"
)

func TestUnitsAreSuspectBeyondAFactorOf50(t *testing.T) {
	for factor, want := range map[float64]bool{0.019: true, 0.02: false, 50: false, 51: true} {
		r := Report{Rows: []Row{throughputRow("2pl", "", 1, factor)}}
		ratio, unit := r.SuspectUnit(result.ThroughputMetric.Metric)
		if cost := (Cost{Factor: factor}).Suspect(); ratio != factor || unit != want || cost != want {
			t.Errorf("factor %v: ratio %v, unit %v and cost %v, want %v", factor, ratio, unit, cost, want)
		}
	}
}

func TestFitIsNoisyAboveFivePercent(t *testing.T) {
	for half, want := range map[float64]bool{5: false, 5.1: true} {
		row := Row{UsedForFit: true, Predicted: Values{"throughput": 100}, PredictedHalf: Values{"throughput": half}}
		if got := example().IsNoisyFit(&row); got != want {
			t.Errorf("100 ± %v: got %v", half, got)
		}
	}
}

func TestErrorRelativeToZeroIsOmitted(t *testing.T) {
	for measured, want := range map[float64]bool{0: true, 1: false} {
		if got := example().OmitsError(new(throughputRow("2pl", "", measured, 5))); got != want {
			t.Errorf("measured %v: got %v", measured, got)
		}
	}
}
