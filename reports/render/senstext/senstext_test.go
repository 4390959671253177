package senstext

import (
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/analysis/stats"
)

// A run that collapses gets the worst score, from which no ratio of values follows.
func TestNoMarginOverAnUnstableRow(t *testing.T) {
	ratio := func(x float64) *sensreport.Ratio { return &sensreport.Ratio{Value: x, Low: x, High: x} }
	for _, c := range []struct{ given, changed, want string }{
		{"", "", "Margin a/b (2.00×) moves --rate 9 (9.00×)"},
		{"", "b: unstable", "moves --rate 9 (b: unstable)"},
		{"unstable", "", "a 200 ahead b unstable"},
	} {
		r := &sensreport.Report{Title: "throughput", Format: units.Rate, Questions: []sensreport.Question{{
			First: "a", Second: "b", Margin: *ratio(2), Leads: 1,
			Ranking:      []sensreport.Row{{Protocol: "a", Value: stats.Interval{Mean: 200}, LeadsNext: true}, {Protocol: "b", Unranked: c.given}},
			Alternatives: []sensreport.Alternative{{Assumption: sensreport.Assumption{Flags: "--rate 9"}, Status: sensreport.Holds, Margin: ratio(9), Unranked: c.changed}},
		}}}
		text := strings.Join(strings.Fields(Text(r, layout.Styler{}, 80, Brief)), " ")
		if !strings.Contains(text, c.want) || c.given != "" && strings.Contains(text, "×") {
			t.Errorf("want %q, and no margin over an unstable row, in: %s", c.want, text)
		}
	}
}
