package tune

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/render/answer"
	"interleave/reports/render/charts"
	"interleave/reports/render/tunetext"
	"interleave/sim/spec"
)

// bestAtEight doubles the throughput of occ at a multiprogramming level of 8.
func bestAtEight(r *spec.Run, result *reports.Result) {
	if r.Protocol == "occ" && r.Get("mpl") == "8" {
		result.Committed *= 2
	}
}

func TestAnswer(t *testing.T) {
	for flags, want := range map[string]string{
		"":           "Use `OCC` with mpl=8. Tuning improves its throughput by 100.0%. It leads `2PL` by ",
		" --ops 2,4": "Use `OCC` with mpl=8 in every scenario.",
	} {
		report, _ := tuned(t, "--protocol 2pl,occ"+flags, Options{Budget: 40, Vary: []string{"mpl=4,8"}}, bestAtEight)
		a := tunetext.Answer(report, nil)
		last := a.Tables[0].Rows[len(a.Tables[0].Rows)-1].Cells
		if !strings.Contains(a.Sentence, want) || last[3].Mark != answer.Best || last[1].Text != "mpl=8" || a.Facts[0] != "simulated" {
			t.Errorf("%q: got %+v", flags, a)
		}
	}
}

func TestOneSettingHasACurve(t *testing.T) {
	first := func(vary ...string) *charts.Chart {
		report, _ := tuned(t, "--protocol 2pl,occ", Options{Budget: 40, Vary: vary}, bestAtEight)
		return &charts.Tuning(report)[0].Charts[0]
	}
	c := first("mpl=4,8")
	var chosen []string
	for _, row := range c.Data.Rows {
		if row.Cells[2].Raw == "true" {
			chosen = append(chosen, row.Cells[0].Raw+" "+row.Cells[1].Raw)
		}
	}
	if c.FileName() != "curve-throughput-mpl" || len(c.Data.Rows) != 6 || !slices.Equal(chosen, []string{"2pl 0", "occ 8"}) {
		t.Errorf("%s has the data\n%s", c.FileName(), c.Data.CSV())
	}
	if rings := strings.Count(c.SVG(), `class="range"`); rings != 2 {
		t.Errorf("got %d rings", rings)
	}
	if c := first("retry"); c.FileName() != "curve-throughput-retry" {
		t.Errorf("a choice has the chart %s", c.FileName())
	}
	if c := first("mpl=4,8", "retry"); c.Kind == "curve" {
		t.Error("two settings have a curve")
	}
}

func TestEachScenarioStatesItsLead(t *testing.T) {
	for protocols, want := range map[string]int{"occ": 0, "2pl,occ": 2} {
		report, _ := tuned(t, "--ops 2,4 --protocol "+protocols, Options{Budget: 40, Vary: []string{"mpl=4,8"}}, bestAtEight)
		if text := textOf(report); strings.Count(text, "It leads 2pl by") != want || strings.Count(text, "recommended") != want {
			t.Errorf("want %d leads in:\n%s", want, text)
		}
	}
}
