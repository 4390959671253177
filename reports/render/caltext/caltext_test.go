package caltext

import (
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

func throughputRow(protocol, conditions string, measured, predicted float64) calreport.Row {
	return calreport.Row{
		FileRows: []int{2}, Protocol: protocol, Conditions: conditions, Scenario: calreport.Scenario{Common: conditions}, Label: conditions,
		Measured: calreport.Values{"throughput": measured, "abort_ratio": 0.25}, Predicted: calreport.Values{"throughput": predicted, "abort_ratio": 0.125},
	}
}

func example() *calreport.Report {
	r := &calreport.Report{
		Metrics: []metric.Metric{result.ThroughputMetric.Metric, result.AbortRateMetric.Metric},
		Rows: []calreport.Row{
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

func TestTextFitsOneScreen(t *testing.T) {
	r := example()
	for i := range 6 {
		r.Costs = append(r.Costs, calreport.Cost{Name: "protocol" + strconv.Itoa(i) + ".cpu", Status: calreport.Determined, Factor: 0.3, Low: 0.28, High: 0.32})
	}
	r.Costs[5].Status = calreport.Imprecise
	r.Summarize()
	text := Text(r, layout.Styler{}, layout.ScreenWidth, Brief)
	lines := strings.Split(text, "\n")
	for _, line := range lines {
		if layout.Width(line) > layout.ScreenWidth || len(lines) > 24 {
			t.Fatalf("does not fit:\n%s", text)
		}
	}
	if r.Uncertain["protocol5.cpu"] != calreport.Imprecise || len(r.Uncertain) != 1 || !strings.Contains(text, "Uncertain: protocol5.cpu") {
		t.Errorf("an imprecise cost is shown as determined: %v\n%s", r.Uncertain, text)
	}
}

func TestEveryFactorInUseIsShown(t *testing.T) {
	for _, status := range []calreport.Status{calreport.Determined, calreport.NoInterval, calreport.Imprecise, calreport.Collinear, calreport.TooFewRows, calreport.NotConverged, calreport.AtBound} {
		r := example()
		r.Costs = []calreport.Cost{{Name: "cpu", Status: status, Factor: 0.375}}
		r.Summarize()
		text := Text(r, layout.Styler{}, layout.ScreenWidth, Brief)
		uncertain := status != calreport.Determined
		if r.Fitted["cpu"] != 0.375 || !strings.Contains(text, "×0.375") || strings.Contains(text, "\ncpu ×") == uncertain ||
			strings.Contains(text, "Uncertain: ") != uncertain || r.Costs[0].Uncertain != uncertain {
			t.Errorf("%s: fitted is %v, and the text is\n%s", status, r.Fitted, text)
		}
	}
}

func TestNoisyFitIsReported(t *testing.T) {
	r := example()
	r.Rows[0].PredictedHalf = calreport.Values{"throughput": 50}   // not used for the fit
	r.Rows[3].PredictedHalf = calreport.Values{"throughput": 100}  // 10%
	r.Rows[4].PredictedHalf = calreport.Values{"throughput": 0.01} // 1%
	r.Summarize()
	if text := Text(r, layout.Styler{}, layout.ScreenWidth, Brief); !strings.Contains(text, "(raise --requests): 1 row") {
		t.Errorf("got\n%s", text)
	}
}

func TestWideTableKeepsItsTitle(t *testing.T) {
	r := example()
	r.Rows[1].Label = strings.Repeat("clients=8 ", 6)
	r.Summarize()
	if text := Text(r, layout.Styler{}, layout.ScreenWidth, Brief); strings.Count(text, "Worst rows") != 1 {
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
		r.Rows, r.Costs = []calreport.Row{throughputRow("2pl", "", 10, c.predicted)}, []calreport.Cost{{Name: "cpu", Status: calreport.Determined, Factor: c.factor}}
		r.Summarize()
		text := strings.ReplaceAll(Text(r, layout.Styler{}, layout.ScreenWidth, Brief), "\n  ", " ")
		if !strings.Contains(text, c.want) || strings.Contains(text, "Check the units") != (c.want != "") {
			t.Errorf("%+v: got\n%s", c, text)
		}
	}
}

func TestTextOfLeads(t *testing.T) {
	r := example()
	r.Summarize()
	for _, c := range []struct {
		leads calreport.Leads
		want  string
	}{
		{*r.Leads, "0 of 2 right, 2 missed, 0 reversed; 0 false"},
		{calreport.Leads{Right: 400, Missed: 300, Reversed: 200, False: 100, Tied: 7}, "over 20%: 400 of 900 right, 300 missed, 200 reversed; 100 false"},
		{calreport.Leads{False: 1, Tied: 2}, "; 1 false"},
		{calreport.Leads{Tied: 2}, "No throughput lead over 20%"},
		{calreport.Leads{}, "No two predicted rows"},
	} {
		r.Leads = &c.leads
		if text := Text(r, layout.Styler{}, layout.ScreenWidth, Brief); !strings.Contains(text, c.want) {
			t.Errorf("want %q:\n%s", c.want, text)
		}
	}
}

func TestAnswer(t *testing.T) {
	r := example() // The held-out errors are 10%, 50% and 20%.
	r.Costs = []calreport.Cost{{Name: "cpu", Status: calreport.Determined, Factor: 2}, {Name: "fsync", Status: calreport.Imprecise, Factor: 3}}
	r.Summarize()
	a := Answer(r, Brief)
	if a.Sentence != "The predicted throughput has a median error of 20.0%, and at most 50.0%, on 3 held-out rows." ||
		len(a.Caveats) != 1 || !strings.HasPrefix(a.Caveats[0], "Uncertain: fsync") {
		t.Errorf("got %+v", a)
	}
}
