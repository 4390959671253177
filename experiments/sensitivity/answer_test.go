package sensitivity

import (
	"math"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/charts"
	"interleave/reports/render/senstext"
	"interleave/sim/spec"
)

// to leads by far. Behind it, 2pl has half the throughput of occ, but twice as much with --pipeline.
func reversalOfSecondPlace(t *testing.T, flags string) *sensreport.Report {
	return analyze(t, "--protocol 2pl,to,occ --distribution zipfian"+flags, varying("pipeline", "clients=12"), noisy(func(r *spec.Run, out *reports.Result) {
		out.Throughput *= map[string]float64{"to": 8, "occ": 2, "2pl": 1}[r.Protocol]
		if r.Protocol == "2pl" && r.Pipeline && r.Get("ops") != "2" {
			out.Throughput *= 4
		}
	}))
}

func TestTheFirstChartShowsThePairOfTheSentence(t *testing.T) {
	r := reversalOfSecondPlace(t, "")
	a := senstext.Answer(r, nil)
	if !strings.HasPrefix(a.Sentence, "`2PL` overtakes `OCC` with --pipeline;") || !slices.Contains(a.Facts, "workload ycsb") {
		t.Errorf("got %+v", a)
	}
	if text := senstext.Text(r, layout.Styler{}, layout.ScreenWidth, senstext.Full); strings.Count(text, "ranking changes") != 1 {
		t.Errorf("want the verdict once:\n%s", text)
	}
	check := func(want map[string]float64) {
		t.Helper()
		if all := charts.Tornadoes(r); len(all) != 2 || all[0].Title != "Margin OCC/2PL in throughput" || all[1].FileName() != "sensitivity-throughput" {
			t.Fatalf("got %d charts, first %q", len(all), all[0].Title)
		}
		pair := r.ReversedPair(&r.Questions[0])
		got := map[string]float64{"": pair.Margin.Value}
		for _, x := range pair.Alternatives {
			if x.Margin != nil {
				got[x.Flags] = x.Margin.Value
			}
		}
		for flags, margin := range want {
			if math.Abs(got[flags]/margin-1) > 0.11 { // Each value has up to 5% of noise.
				t.Errorf("%q: got the margin %v, want %v", flags, got[flags], margin)
			}
		}
	}
	check(map[string]float64{"": 2, "--pipeline": 0.5, "--clients 12": 2})
	for i := range r.Questions[0].Alternatives { // as in a report of release 0.8
		r.Questions[0].Alternatives[i].ReversedMargin = nil
	}
	check(map[string]float64{"": 2, "--pipeline": 0.5})
}

func TestTheAnswerCoversEveryScenario(t *testing.T) {
	a := senstext.Answer(reversalOfSecondPlace(t, " --ops 2,4"), nil)
	rows := a.Tables[0].Rows
	if a.Sentence != "The alternatives change the ranking in 1 of 2 scenarios." || len(rows) != 8 ||
		rows[3].Cells[3].Text != "–" || rows[7].Cells[3].Text != "leads OCC with --pipeline" {
		t.Errorf("got %+v", a)
	}
}

func TestASingleProtocolHasNoNext(t *testing.T) {
	r := analyze(t, "--protocol 2pl --distribution zipfian", varying("pipeline"), noisy(func(*spec.Run, *reports.Result) {}))
	if table := senstext.Answer(r, nil).Tables[0]; slices.Contains(table.Heads, "against the next") || len(table.Rows[0].Cells) != len(table.Heads) {
		t.Errorf("got %+v", table)
	}
}
