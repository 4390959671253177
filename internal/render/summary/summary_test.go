package summary

import (
	"strings"
	"testing"

	"interleave/internal/analysis/dimension"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

func TestLeaderTablesUseWords(t *testing.T) {
	configuration := func(ops, keys string, means ...float64) rank.Configuration {
		conf := rank.Configuration{Values: []dimension.Value{{Setting: "ops", Text: ops}, {Setting: "keys", Text: keys}}}
		for i, name := range []string{"to", "2pl"} {
			r := &result.Result{Verdict: result.VerdictOK, Isolation: result.Isolation{Promised: "serializable"}}
			conf.Variants = append(conf.Variants, rank.Variant{Name: name, Runs: []*result.Result{r}, Value: result.Interval{Mean: means[i], Half: 1}})
		}
		return conf
	}
	w := &bodyWriter{Printer: prose.Printer{Width: layout.ScreenWidth}, Comparison: &rank.Comparison{
		Swept:          []string{"ops", "keys"},
		Configurations: []rank.Configuration{configuration("1", "5", 100, 100), configuration("1", "50", 100, 100), configuration("4", "5", 100, 50)},
	}}
	w.Configurations[1].Variants[0].Runs[0].Unsteady = "too short"
	if text, want := w.grid(20), "1 tie 100 tie ~100 4 TO 100"; !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
		t.Errorf("want %q in:\n%s", want, text)
	}
}

func TestBlocks(t *testing.T) {
	for length, want := range map[float64]string{0: "", 0.04: "", 0.5: "▌", 2: "██", 2.99: "███", 3.13: "███▏"} {
		if got := blocks(length); got != want {
			t.Errorf("%v columns are %q, want %q", length, got, want)
		}
	}
}
