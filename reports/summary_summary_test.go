package reports

import (
	"strings"
	"testing"

	"interleave/internal/base/layout"
)

func TestLeaderTablesUseWords(t *testing.T) {
	configuration := func(ops, keys string, means ...float64) scene {
		s := scene{label: []sweptSetting{{Setting: "ops", Text: ops}, {Setting: "keys", Text: keys}}}
		for i, name := range []string{"to", "2pl"} {
			r := &Result{Isolation: Isolation{Promised: "serializable"}}
			s.contestants = append(s.contestants, contestant{name: name, runs: []*Result{r}, value: Interval{Mean: means[i], Half: 1}})
		}
		return s
	}
	a := &bodyWriter{printer: printer{width: layout.ScreenWidth}, answer: &answer{
		heads:  []string{"ops", "keys"},
		scenes: []scene{configuration("1", "5", 100, 100), configuration("1", "50", 100, 100), configuration("4", "5", 100, 50)},
	}}
	a.scenes[1].contestants[0].runs[0].Unsteady = "too short"
	for text, want := range map[string]string{
		a.count():        "no significant lead 1 not in steady state 1 to 1",
		a.crossTable(20): "1 tie ~ 4 to",
	} {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
			t.Errorf("want %q in:\n%s", want, text)
		}
	}
}

func TestBlocks(t *testing.T) {
	for length, want := range map[float64]string{0: "", 0.04: "", 0.5: "▌", 2: "██", 2.99: "███", 3.13: "███▏"} {
		if got := blocks(length); got != want {
			t.Errorf("%v columns are %q, want %q", length, got, want)
		}
	}
}
