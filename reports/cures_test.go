package reports

import (
	"strings"
	"testing"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/layout"
)

func TestCuresConclusion(t *testing.T) {
	const green, red = "\x1b[32m", "\x1b[31m"
	for _, c := range []struct {
		name                        string
		baselineCorrect, fixCorrect bool
		fix                         Result
		best, text, coloured        string
	}{
		{"slower but correct", false, true, Result{Throughput: 50}, "locks", "Recommended fix: locks\n", green + "locks"},
		{"fewer retries", true, true, Result{Throughput: 98}, "locks", "the baseline is also correct", green + "yes"},
		{"not needed", true, true, Result{Throughput: 50}, "", "No fix needed", green + "needed"},
		{"incorrect", false, false, Result{Throughput: 200}, "", "No fix gives a correct result", red + "no"},
		{"timed out", false, false, Result{Verdict: VerdictVirtualTimeBound}, "", "timed out", red + "stable"},
		{"unstable", false, true, Result{Unstable: true}, "", "No fix is both correct and stable", red + "stable"},
	} {
		t.Run(c.name, func(t *testing.T) {
			all := []Cure{{Name: "baseline", Right: c.baselineCorrect, Result: &Result{Throughput: 100, AbortRatio: 0.5}}, {Name: "locks", Right: c.fixCorrect, Result: &c.fix}}
			text, best := CuresText("postgres", all, layout.ScreenWidth)
			if best != c.best || !strings.Contains(text, c.text) {
				t.Errorf("best is %q, want %q and %q in:\n%s", best, c.best, c.text, text)
			}
			var styled layout.Styled
			if _, err := WriteCures(&styled, "postgres", all, layout.ScreenWidth); err != nil {
				t.Fatal(err)
			}
			if got := styled.String(); layout.Plain(got) != text || !strings.Contains(layout.ANSI(got), c.coloured) {
				t.Errorf("got %q, want the same text with %q", layout.ANSI(got), c.coloured)
			}
		})
	}
}

func TestCuresIgnoreNoise(t *testing.T) {
	result := func(throughput, half float64) *Result {
		return &Result{Throughput: throughput, Confidence: Confidence{Batches: 10, Throughput: Interval{Mean: throughput, Half: half}}}
	}
	for _, c := range []struct {
		throughput, half float64
		want             string
	}{{102, 0, ""}, {115, 20, ""}, {115, stats.NoInterval, ""}, {115, 2, "fix"}, {300, stats.NoInterval, "fix"}} {
		all := []Cure{{Name: "baseline", Right: true, Result: result(100, 1)}, {Name: "fix", Right: true, Result: result(c.throughput, c.half)}}
		if _, best := CuresText("postgres", all, layout.ScreenWidth); best != c.want {
			t.Errorf("%v ± %v: recommended %q, want %q", c.throughput, c.half, best, c.want)
		}
	}
}

func TestCuresShowCaveats(t *testing.T) {
	const caveat = "caveat: the clock is fixed"
	all := []Cure{{Name: "baseline", Right: true, Result: &Result{Notes: []string{caveat}}}}
	if text, _ := CuresText("postgres", all, layout.ScreenWidth); !strings.Contains(text, caveat) {
		t.Errorf("no caveat in:\n%s", text)
	}
}

func TestCuresAvoidDeadlocks(t *testing.T) {
	for _, c := range []struct {
		baselineCorrect bool
		ordered         float64
		want            string
	}{{false, 50, "ordered"}, {true, 50, "ordered"}, {false, 20, "fast"}, {true, 20, ""}} {
		all := []Cure{
			{Name: "baseline", Right: c.baselineCorrect, Result: &Result{Throughput: 100}},
			{Name: "fast", Right: true, Result: &Result{Throughput: 100}},
			{Name: "ordered", Right: true, Result: &Result{Throughput: c.ordered}},
		}
		var text strings.Builder
		best, _ := WriteCuresAvoiding(&text, "postgres", all, []string{"baseline", "fast"}, layout.ScreenWidth)
		if best != c.want || !strings.Contains(text.String(), "can deadlock: baseline, fast.") {
			t.Errorf("%+v: recommended %q in:\n%s", c, best, &text)
		}
	}
}
