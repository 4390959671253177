//go:build slow

package cli

import (
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/sim"
)

func TestSensitivityIsStoredAndReported(t *testing.T) {
	t.Chdir(t.TempDir())
	args := words(t, smallAnalysis+" --out kept")
	want := stdoutOf(t, append(args, "--figures", "first", "--html", "first.html")...)
	var n atomic.Int64
	stored, errs, code := command(counted(&n), "", append(args, "--format", "json")...)
	if code != exitOK || n.Load() != 0 {
		t.Fatalf("exit %d after %d runs: %s", code, n.Load(), errs)
	}
	if got, errs, code := command(panics, stored, words(t, "report - --figures again --html again.html")...); code != exitOK || got != want {
		t.Errorf("exit %d: %s%s", code, errs, cmp.Diff(want, got))
	}
	figures := contents(t, "first")
	if d := cmp.Diff(figures, contents(t, "again")) + cmp.Diff(fileText(t, "first.html"), fileText(t, "again.html")); d != "" || len(figures) != 4 {
		t.Errorf("%d figure files: %s", len(figures), d)
	}
	if err := os.WriteFile("analysis.json", []byte(stored), 0o666); err != nil {
		t.Fatal(err)
	}
	wantOutput(t, "report analysis.json --details", exitOK, "Not possible (read-path: follower", "Bonferroni")
	wantOutput(t, "report analysis.json --metric p99", exitBadInput, "a JSON result of simulate sensitivity")
	wantOutput(t, "report kept --details", exitOK, "Bonferroni")
	wantOutput(t, "report kept --metric p99", exitOK, "checks passed", "showing the stored runs")

	// The printed command gives the same ranking.
	_, printed, _ := strings.Cut(want, "simulate run --")
	printed, _, _ = strings.Cut(printed, "1001..1008")
	out, errs, _ := command(sim.Run, "", words(t, "run --"+strings.ReplaceAll(printed, "\\\n", "")+"1001..1008 --details")...)
	_, rows, _ := strings.Cut(want, "─\n")
	if best := strings.Fields(rows)[1]; !strings.Contains(out, strings.TrimSuffix(best, "/s")+" ±") || !strings.HasSuffix(out, "simulate sensitivity [the same settings]\n") {
		t.Errorf("want %s and an offer of sensitivity in:\n%s%s", best, out, errs)
	}
}
