package charts

import (
	"strings"
	"testing"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/why"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestControlsChart(t *testing.T) {
	run := func(protocol string, mean float64) *result.Result {
		return fake.Point(protocol, `"clients":24`, 1, mean, 2)
	}
	// The second rival is so close to 0 that the lead has no factor.
	for rival, labels := range map[float64][]string{100: {"2.00×", "0.50×"}, 1: {"+199", "300"}} {
		results := []*result.Result{run("a", 200), run("b", rival)}
		for _, c := range why.Explain(rank.By{}, results).Explanations[0].Controls {
			for i, mean := range []float64{300, 600} {
				if c.Kind == why.NoLog {
					results[i] = results[i].WithFollowUp(result.FollowUp{Changes: c.Changes[i], Result: run(results[i].Protocol(), mean)})
				}
			}
		}
		c := New(overview.New(results)).Controls(why.Stored(rank.By{}, results))[0]
		svg := c.SVG()
		for _, want := range append(labels, "as measured", "free log writes") {
			if !strings.Contains(svg, want) {
				t.Errorf("rival %v: the chart lacks %q", rival, want)
			}
		}
		if strings.Contains(svg, "NaN") || strings.Contains(svg, `x="-`) {
			t.Errorf("rival %v: a bar lies outside the chart:\n%s", rival, svg)
		}
		if data := c.Data.CSV(); !strings.Contains(data, "\nno-log,reverses,300,600,-300,") {
			t.Errorf("rival %v: the data lacks the control:\n%s", rival, data)
		}
	}
}
