package answer

import (
	"testing"

	"interleave/reports/render/prose"
)

func TestBarsGiveWayBeforeNames(t *testing.T) {
	table := Table{Heads: []string{"protocol", "rate", "", "abort\nrate"}, Names: 1, Style: Bars, Rows: []Row{
		{Cells: []Cell{{Text: "a-long-name"}, {Text: "20"}, {Bar: 1}, {Text: "1%"}}},
		{Cells: []Cell{{Text: "b"}, {Text: "10"}, {Bar: 0.5}, {Text: "2%"}}},
	}}
	for width, want := range map[int]string{ // order: independent cases
		25: "                    abort\n          rate       rate\na-long-name 20 ████    1%\nb           10 ██      2%\n",
		20: "               abort\n          rate  rate\na-long-name 20    1%\nb           10    2%\n",
		12: "       abort\n  rate  rate\na-long-name\n    20    1%\nb   10    2%\n",
	} {
		p := prose.Printer{Width: width}
		if got := table.Text(p); got != want || table.Fits(p) != (width >= 20) {
			t.Errorf("at width %d, fits is %v:\n%s\nwant:\n%s", width, table.Fits(p), got, want)
		}
	}
}

func TestIntervalsMoveBelowBeforeATableIsDivided(t *testing.T) {
	table := Table{Heads: []string{"name", "x", "y"}, Names: 1, Style: Estimates, Rows: []Row{
		{Cells: []Cell{{Text: "a"}, {Text: "100", Interval: "±10"}, {Text: "200", Interval: "±20"}}},
	}}
	for width, want := range map[int]string{ // order: independent cases
		22: "name        x        y\n────  ───────  ───────\na     100 ±10  200 ±20\n",
		21: "name        x    y\n────────  ───  ───\na         100  200\n  95% CI  ±10  ±20\n",
	} {
		p := prose.Printer{Width: width}
		if got := table.Text(p); got != want || !table.Fits(p) {
			t.Errorf("at width %d:\n%s\nwant:\n%s", width, got, want)
		}
	}
}
