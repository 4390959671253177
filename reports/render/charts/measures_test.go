package charts

import (
	"testing"

	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/result/fake"
)

// TestIntervalsAreNamed: a figure in a paper says what its error bars are.
func TestIntervalsAreNamed(t *testing.T) {
	entry := func(spread float64, seeds int) *overview.Entry {
		e := &overview.Entry{}
		for seed := range seeds {
			e.Runs = append(e.Runs, fake.Point("2pl", `"ops":1`, seed, 90+spread*float64(seed), spread))
		}
		return e
	}
	for want, entries := range map[string][]*overview.Entry{
		"": {entry(0, 1), entry(0, 3)},
		"Error bars: 95% confidence intervals within one run":     {entry(1, 1)},
		"Error bars: 95% confidence intervals over 3 seeds":       {entry(1, 3), entry(0, 2)},
		"Error bars: 95% confidence intervals over 6 to 10 seeds": {entry(1, 10), entry(1, 6)},
	} {
		if got := measures[0].intervals(entries); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

// TestMarksHaveRoom: what stands at an axis is never longer than the room beside it.
func TestMarksHaveRoom(t *testing.T) {
	for x, want := range map[float64]string{0: "0", 0.25: "0.25", 1500: "1,500", 500_000: "500 k", 99_000: "99,000", 2_500_000: "2.5 M", 40e6: "40 M"} {
		if got := tickLabel(x); got != want {
			t.Errorf("%g is marked %q, want %q", x, got, want)
		}
	}
}

func TestAxisAbbreviatesAllTicksOrNone(t *testing.T) {
	for most, want := range map[float64]string{80_000: "50,000", 200_000: "50 k"} {
		if got := (axis{Scale: draw.UpTo(most, 6, 0, 100)}).label(50_000); got != want {
			t.Errorf("up to %g: got %q, want %q", most, got, want)
		}
	}
}
