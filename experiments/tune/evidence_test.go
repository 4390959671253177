package tune

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/charts"
	"interleave/reports/render/page"
	"interleave/reports/render/suggest"
	"interleave/reports/render/tunetext"
	"interleave/sim/spec"
)

func textOf(r *tunereport.Report) string {
	return strings.Join(strings.Fields(tunetext.Text(r, layout.Styler{}, 80, suggest.Program{})), " ")
}

// The default's p99 is 101 ms on average, against a bound of 100 ms. Any mpl meets the bound.
func TestDefaultMissesWithinTheNoise(t *testing.T) {
	for _, c := range []struct {
		spreadMS int64
		status   tunereport.Status
		want     string
	}{
		{0, tunereport.Feasible, "Default: missed (101 ms, bound 100 ms)"},
		{10, tunereport.NotSignificant, "Default: missed, within the noise (101 ms, bound 100 ms)"},
		{10, tunereport.NotSignificant, "better p99 latency"},
	} {
		o := Options{Budget: 40, Vary: []string{"mpl"}, SubjectTo: []string{"p99 < 100ms"}}
		report, _ := tuned(t, "--protocol occ", o, func(r *spec.Run, result *reports.Result) {
			if result.Latency.P99NS = 50e6; r.Get("mpl") == "0" {
				result.Latency.P99NS = 101e6
				if r.Seed <= 1005 { // the five fresh seeds
					result.Latency.P99NS += (int64(r.Seed) - 1003) * c.spreadMS * 1e6
				}
			}
		})
		if text := textOf(report); report.Best[0].Status != c.status || !strings.Contains(text, c.want) {
			t.Errorf("status %s, want %s and %q in: %s", report.Best[0].Status, c.status, c.want, text)
		}
	}
}

// manyEffects is a search in which every changed setting helps, with too small a budget to reset
// each on all fresh seeds.
func manyEffects(t *testing.T) *tunereport.Report {
	report, _ := tuned(t, "--protocol 2pl", Options{Budget: 60, Vary: []string{"mpl,backoff,jitter,victim"}}, func(r *spec.Run, result *reports.Result) {
		result.Committed += uint64(50*strings.Count(r.Command(), "--")) + uint64(r.Seed%3)
	})
	return report
}

func TestEffectsStateTheirSeeds(t *testing.T) {
	report := manyEffects(t)
	b := report.Best[0]
	const n = 2 // as in a report of an earlier release
	for i, e := range b.Effects {
		if e.Seeds != b.Seeds {
			t.Errorf("want effects on all %d seeds: %+v", b.Seeds, e)
		}
		b.Effects[i].Seeds = n
	}
	var html strings.Builder
	if err := page.WriteTuning(&html, report); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"means over 5 fresh seeds", fmt.Sprintf("at its default, over %d seeds", n)} {
		if !strings.Contains(textOf(report), want) || !strings.Contains(html.String(), want) {
			t.Errorf("want %q in the page and in: %s", want, textOf(report))
		}
	}
	if want := fmt.Sprintf("95%% CI, %d seeds", n); !strings.Contains(html.String(), want) {
		t.Errorf("no chart says %q", want)
	}
}

// The only tuned setting gains 0, 40, … 160 commits plus an offset on the five fresh seeds. As the offset grows, the gain
// first becomes significant alone, and then also after the correction for three searches.
func TestOneDifferenceHasOneVerdict(t *testing.T) {
	statuses := map[tunereport.Status]int{}
	for offset := range uint64(5) {
		report, _ := tuned(t, "--protocol 2pl,to,occ", Options{Budget: 40, Vary: []string{"mpl=4"}}, func(r *spec.Run, result *reports.Result) {
			if r.Get("mpl") != "0" {
				result.Committed += 40*(uint64(r.Seed)%5) + 20*offset
			}
		})
		for _, searches := range report.Scenarios() {
			summary := tunetext.Answer(report, nil).Tables[0]
			for i, b := range searches {
				statuses[b.Status]++
				change, effect := summary.Rows[i].Cells[4].Text, "–"
				if len(b.Effects) > 0 {
					effect = tunetext.EffectText(&report.Metrics[0], &b.Effects[0])
				}
				if effect != change {
					t.Errorf("%s is %s, but its only effect is %s: want %s", b.Protocol, b.Status, effect, change)
				}
			}
		}
	}
	if statuses[tunereport.Improved] == 0 || statuses[tunereport.Unchanged] == 0 {
		t.Errorf("want both verdicts: %v", statuses)
	}
}

func TestNegligibleLeadIsATie(t *testing.T) {
	for percent, want := range map[uint64]string{1: "Use to with its default settings. It has no clear lead over 2pl.", 10: "It leads 2pl by"} { // order: independent cases
		report, _ := tuned(t, "--protocol 2pl,to", Options{Budget: 40, Vary: []string{"mpl=4"}}, func(r *spec.Run, result *reports.Result) {
			if r.Protocol == "to" {
				result.Committed += result.Committed * percent / 100
			}
		})
		if text := textOf(report); !strings.Contains(text, want) {
			t.Errorf("want %q in: %s", want, text)
		}
	}
}

func TestReadReportRestoresTheText(t *testing.T) {
	report := manyEffects(t)
	var stored bytes.Buffer
	if err := report.WriteJSON(&stored); err != nil {
		t.Fatal(err)
	}
	if read, err := tunereport.Read(stored.Bytes()); err != nil || textOf(read) != textOf(report) {
		t.Errorf("the text differs, or: %v", err)
	}
}

// Whatever tunereport.Read accepts can be printed and drawn.
func FuzzReadReport(f *testing.F) {
	const config = `{"settings":"mpl=2","metrics":{"throughput":{"mean":5,"half_width":1},"p99":{"mean":9,"half_width":2}},"constraints":[{"metric":"p99","value":9}]}`
	f.Add([]byte(`{"metrics":[{"name":"throughput"},{"name":"p99","unit":"ns"}],"leads":[{}],"recommendations":[{"protocol":"x","settings":"a=1","tie_break":"p99"}],"caveats":[{"kind":"hidden-group"},{"kind":"new"}],"best":[{"status":"improved","seeds":5,` +
		`"default":` + config + `,"tuned":` + config + `,"discarded":` + config + `,"change":{"mean":-1},"failures":[{}],` +
		`"effects":[{"seeds":2,"corrected_change":{"p99":{"mean":-3,"half_width":1}}}],"explored":[{"means":{"throughput":4,"p99":800}}]}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		r, err := tunereport.Read(text)
		if err != nil {
			return
		}
		if err := page.WriteTuning(io.Discard, r); err != nil || textOf(r) == "" || len(charts.Tuning(r)) == 0 {
			t.Errorf("not shown: %v", err)
		}
	})
}

// The default's oldest request ages throughout the run. That shows instability only after 400 requests per client.
func TestTooLittleDataIsNoWin(t *testing.T) {
	for _, c := range []struct {
		committed uint64
		status    tunereport.Status
		want      string
	}{
		{3999, tunereport.NotSignificant, "too little data"},
		{4000, tunereport.Feasible, "now stable"},
	} {
		report, _ := tuned(t, "--protocol occ --clients 10", Options{Budget: 40, Vary: []string{"mpl"}}, func(r *spec.Run, result *reports.Result) {
			result.Committed, result.OldestNS, result.Evidence().Backlog.Grows = c.committed, result.WindowNS, r.Get("mpl") == "0"
		})
		if text := textOf(report); report.Best[0].Status != c.status || !strings.Contains(text, c.want) {
			t.Errorf("%d commits: status %s, want %s and %q in: %s", c.committed, report.Best[0].Status, c.status, c.want, text)
		}
	}
}
