package summary

import (
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/rank"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestFixesConclusion(t *testing.T) {
	const green, red = "\x1b[32m", "\x1b[31m"
	var unstable result.Result
	unstable.Evidence().Backlog.Grows = true
	for _, c := range []struct {
		name                        string
		baselineCorrect, fixCorrect bool
		fix                         result.Result
		best, text, coloured        string
	}{
		{"slower but correct", false, true, result.Result{Throughput: 50}, "locks", "Recommended fix: locks\n", green + "locks"},
		{"fewer retries", true, true, result.Result{Throughput: 98}, "locks", "the baseline is also correct", green + "yes"},
		{"not needed", true, true, result.Result{Throughput: 50}, "", "No fix needed", green + "needed"},
		{"incorrect", false, false, result.Result{Throughput: 200}, "", "No fix gives a correct result", red + "no"},
		{"timed out", false, false, result.Result{Verdict: result.VerdictVirtualTimeBound}, "", "timed out", red + "stable"},
		{"unstable", false, true, unstable, "", "No fix is both correct and stable", red + "stable"},
	} {
		t.Run(c.name, func(t *testing.T) {
			all := []rank.Fix{{Name: "baseline", Right: c.baselineCorrect, Result: &result.Result{Throughput: 100, AbortRatio: 0.5}}, {Name: "locks", Right: c.fixCorrect, Result: &c.fix}}
			text, best := fixesText(all)
			if best != c.best || !strings.Contains(text, c.text) {
				t.Errorf("best is %q, want %q and %q in:\n%s", best, c.best, c.text, text)
			}
			var styled layout.Styled
			if _, err := WriteFixes(&styled, "postgres", all, nil, layout.ScreenWidth); err != nil {
				t.Fatal(err)
			}
			if got := styled.String(); layout.Plain(got) != text || !strings.Contains(layout.ANSI(got), c.coloured) {
				t.Errorf("got %q, want the same text with %q", layout.ANSI(got), c.coloured)
			}
		})
	}
}

func TestFixesShowCaveats(t *testing.T) {
	const caveat = "caveat: the clock is fixed"
	all := []rank.Fix{{Name: "baseline", Right: true, Result: &result.Result{}}}
	fake.SetNotes(all[0].Result, caveat)
	if text, _ := fixesText(all); !strings.Contains(text, caveat) {
		t.Errorf("no caveat in:\n%s", text)
	}
}

func TestFixesAvoidDeadlocks(t *testing.T) {
	for _, c := range []struct {
		baselineCorrect bool
		ordered         float64
		want            string
	}{{false, 50, "ordered"}, {true, 50, "ordered"}, {false, 20, "fast"}, {true, 20, ""}} {
		all := []rank.Fix{
			{Name: "baseline", Right: c.baselineCorrect, Result: &result.Result{Throughput: 100}},
			{Name: "fast", Right: true, Result: &result.Result{Throughput: 100}},
			{Name: "ordered", Right: true, Result: &result.Result{Throughput: c.ordered}},
		}
		var text strings.Builder
		best, _ := WriteFixes(&text, "postgres", all, []string{"baseline", "fast"}, layout.ScreenWidth)
		if best != c.want || !strings.Contains(text.String(), "can deadlock: baseline, fast.") {
			t.Errorf("%+v: recommended %q in:\n%s", c, best, &text)
		}
	}
}

func fixesText(all []rank.Fix) (text, best string) {
	var b strings.Builder
	best, _ = WriteFixes(&b, "postgres", all, nil, layout.ScreenWidth) // a Builder does not fail
	return b.String(), best
}
