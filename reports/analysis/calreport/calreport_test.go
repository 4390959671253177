package calreport

import (
	"math"
	"testing"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

func TestAccuracyExcludesFittedRows(t *testing.T) {
	r := example()
	r.Summarize()
	a := r.Accuracy["throughput"]
	if a.Rows != 3 || a.Median != 0.2 || a.Largest != 0.5 || a.Bias != -0.2 || math.Abs(a.Mean-0.8/3) > 1e-12 {
		t.Errorf("throughput: %+v", a)
	}
	if a := r.Accuracy["abort_ratio"]; a.Mean != 0.125 {
		t.Errorf("the abort rate's error is not in points: %+v", a)
	}
	if r.Pairs != (Pairs{Total: 2, InOrder: 1}) {
		t.Errorf("pairs: %+v", r.Pairs)
	}
}

func throughputRow(protocol, conditions string, measured, predicted float64) Row {
	return Row{
		FileRows: []int{2}, Protocol: protocol, Conditions: conditions, Scenario: Scenario{Common: conditions}, Label: conditions,
		Measured: Values{"throughput": measured, "abort_ratio": 0.25}, Predicted: Values{"throughput": predicted, "abort_ratio": 0.125},
	}
}

func example() *Report {
	r := &Report{
		Metrics: []metric.Metric{result.ThroughputMetric.Metric, result.AbortRateMetric.Metric},
		Rows: []Row{
			throughputRow("2pl", "clients=8", 100, 110),
			throughputRow("occ", "clients=8", 200, 100), // out of order with 2pl
			throughputRow("to", "clients=8", 115, 92),   // too close to 2pl, and in order with occ
			throughputRow("2pl", "clients=1", 10, 1000),
			throughputRow("occ", "clients=1", 100, 1),
		},
	}
	r.Rows[3].UsedForFit, r.Rows[4].UsedForFit = true, true
	return r
}
