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
