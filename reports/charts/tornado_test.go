package charts

import (
	"testing"

	"interleave/internal/analysis/sensreport"
	"interleave/reports/draw"
)

func TestValueLabelsFit(t *testing.T) {
	for value, want := range map[string]string{
		"lognormal:2ms,0.3": "~2.09 ms", // 2 ms × exp(0.3²/2)
		"exp:5µs":           "exp:5µs",
		"immediate":         "immediate",
	} {
		a := &sensreport.Alternative{Assumption: sensreport.Assumption{Changes: []sensreport.Change{{Value: value}}}}
		if got := valueLabel(a); got != want || draw.TextWidth(got) > valueRoom {
			t.Errorf("%s: got %q of width %v, want %q", value, got, draw.TextWidth(got), want)
		}
	}
}

func TestNoBarPassesTheLastTick(t *testing.T) {
	ratios := []float64{0.01, 0.04, 0.3, 0.69, 0.97, 1, 1.02, 1.4, 1.47, 1.9, 7, 21, 100}
	for _, given := range ratios {
		for _, end := range ratios {
			a := &sensreport.Alternative{Margin: &sensreport.Ratio{Value: end}}
			s := marginScale([]swing{{least: a, greatest: a}}, given, 0, 100)
			if s.From >= s.To || s.Marks[0] > min(given, end, 1) || s.Marks[len(s.Marks)-1] < max(given, end, 1) {
				t.Errorf("a bar from %v to %v has the ticks %v", given, end, s.Marks)
			}
		}
	}
}
