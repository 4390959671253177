package calreport

import (
	"math"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/layout"
	"interleave/reports/result"
)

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

func TestTextFitsOneScreen(t *testing.T) {
	r := example()
	for i := range 6 {
		r.Costs = append(r.Costs, Cost{Name: "protocol" + strconv.Itoa(i) + ".cpu", Status: Determined, Factor: 0.3, Low: 0.28, High: 0.32})
	}
	r.Costs[5].Status = Imprecise
	r.Summarize()
	text := r.Text(layout.Styler{}, layout.ScreenWidth, Brief)
	lines := strings.Split(text, "\n")
	for _, line := range lines {
		if layout.Width(line) > layout.ScreenWidth || len(lines) > 24 {
			t.Fatalf("does not fit:\n%s", text)
		}
	}
	if r.Uncertain["protocol5.cpu"] != Imprecise || len(r.Uncertain) != 1 || !strings.Contains(text, "Uncertain  protocol5.cpu") {
		t.Errorf("an imprecise cost is shown as determined: %v\n%s", r.Uncertain, text)
	}
}

func TestEveryFactorInUseIsShown(t *testing.T) {
	for _, status := range []Status{Determined, NoInterval, Imprecise, Collinear, TooFewRows, NotConverged, AtBound} {
		r := example()
		r.Costs = []Cost{{Name: "cpu", Status: status, Factor: 0.375}}
		r.Summarize()
		text := r.Text(layout.Styler{}, layout.ScreenWidth, Brief)
		uncertain := status != Determined
		if r.Fitted["cpu"] != 0.375 || !strings.Contains(text, "×0.375") || strings.Contains(text, "Fitted  ") == uncertain ||
			strings.Contains(text, "Uncertain  ") != uncertain || r.Costs[0].Uncertain != uncertain {
			t.Errorf("%s: fitted is %v, and the text is\n%s", status, r.Fitted, text)
		}
	}
}

func TestNoisyFitIsReported(t *testing.T) {
	r := example()
	r.Rows[0].PredictedHalf = Values{"throughput": 50}   // not used for the fit
	r.Rows[3].PredictedHalf = Values{"throughput": 100}  // 10%
	r.Rows[4].PredictedHalf = Values{"throughput": 0.01} // 1%
	r.Summarize()
	if text := r.Text(layout.Styler{}, layout.ScreenWidth, Brief); !strings.Contains(text, "(raise --requests): 1 row") {
		t.Errorf("got\n%s", text)
	}
}

func TestWideTableKeepsItsTitle(t *testing.T) {
	r := example()
	r.Rows[1].Label = strings.Repeat("clients=8 ", 6)
	r.Summarize()
	if text := r.Text(layout.Styler{}, layout.ScreenWidth, Brief); strings.Count(text, "Worst rows") != 1 {
		t.Errorf("got\n%s", text)
	}
}

func TestWrongUnitsAreSuggested(t *testing.T) {
	for _, c := range []struct {
		predicted, factor float64
		want              string
	}{
		{25_000, 1000, "throughput is typically 2500 times the measured one"},
		{0.01, 1, "is typically 0.00100 times"},
		{10, 400, "changes cpu by orders of magnitude"},
		{30, 3, ""},
	} {
		r := example()
		r.Rows, r.Costs = []Row{throughputRow("2pl", "", 10, c.predicted)}, []Cost{{Name: "cpu", Status: Determined, Factor: c.factor}}
		r.Summarize()
		text := strings.ReplaceAll(r.Text(layout.Styler{}, layout.ScreenWidth, Brief), "\n", " ")
		if !strings.Contains(text, c.want) || strings.Contains(text, "Check the units") != (c.want != "") {
			t.Errorf("%+v: got\n%s", c, text)
		}
	}
}
