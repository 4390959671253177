package summary

import (
	"fmt"
	"strings"
	"testing"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// wordsOfSummary returns the summary with single spaces between its words.
func wordsOfSummary(t *testing.T, l dimension.Layout, results []*result.Result) string {
	t.Helper()
	var b strings.Builder
	if err := Write(&b, rank.By{}, l, results, 80); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

func TestNamedRowsHaveTheUsualTableInTheirOrder(t *testing.T) {
	base, ours := fake.Point("2pl", `"ops":1`, 1, 1000, 10), fake.Point("occ", `"ops":1`, 1, 2000, 10)
	base.Row, ours.Row = &result.Row{Name: "Base", Position: 1, Definition: "2pl"}, &result.Row{Name: "Ours", Position: 2, Definition: "occ"}
	for relativeTo, wanted := range map[string][]string{
		"":     {"95% CI vs best rate latency starved Base 1,000/s ±1.0% 0.50×", "Ours 2,000/s ±0.5% best", "Base = 2pl; Ours = occ"},
		"Base": {"95% CI vs Base rate latency starved Base 1,000/s ±1.0% 1.00×", "Ours 2,000/s ±0.5% 2.00×"},
	} {
		got := wordsOfSummary(t, dimension.Layout{RelativeTo: relativeTo}, []*result.Result{ours, base})
		for _, want := range wanted {
			if !strings.Contains(got, want) {
				t.Errorf("no %q in: %s", want, got)
			}
		}
	}
}

func TestASweepOfTheRateShowsLatency(t *testing.T) {
	var results []*result.Result
	for _, ops := range []int{2, 4} {
		for _, rate := range []int{500, 1000} {
			for i, protocol := range []string{"2pl", "occ"} {
				r := fake.Point(protocol, fmt.Sprintf(`"ops":%d,"rate":%d`, ops, rate), 1, float64(rate), 1)
				r.Latency.P99NS = int64(ops*rate*(i+1)) * 1e4
				results = append(results, r)
			}
		}
	}
	got := wordsOfSummary(t, dimension.Layout{}, results)
	if want := "ops 4 2pl 20.0 ms 40.0 ms 1,000 occ 40.0 ms 80.0 ms 1,000"; !strings.Contains(got, want) {
		t.Errorf("no %q in: %s", want, got)
	}
	if a := Build(viewOf(results), Page(nil)); a.Mapped || !strings.HasPrefix(a.Tables[0].Title, "p99 latency by arrival rate") {
		t.Errorf("the page opens with %+v", a)
	}
}
