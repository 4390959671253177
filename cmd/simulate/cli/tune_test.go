package cli

import (
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/tunereport"
	"interleave/sim"
)

func TestTuneRefusesBadInput(t *testing.T) {
	for args, want := range map[string]string{
		"--minimize latencyy":                     "p99",
		"--minimize long.starved":                 `class "long" in "long.starved" is unknown`,
		"--minimize throughput":                   "want --maximize throughput",
		"--minimize p99 --maximize throughput":    "want one objective",
		"--minimize window":                       "has no best value",
		"--minimize recovery":                     "want --fault",
		"--subject-to p99":                        "want METRIC OPERATOR VALUE",
		"--subject-to p99<5":                      "want a duration",
		"--subject-to speed>5":                    "throughput",
		"--subject-to throughput>90% --budget 50": "want at least 80 runs",
		"--vary theta":                            "theta cannot be tuned",
		"--vary fsync=0s":                         "fsync cannot be tuned",
		"--vary max-attempts":                     "max-attempts cannot be tuned",
		"--vary backof":                           `did you mean "backoff"`,
		"--vary mpl=many":                         "mpl",
		"--vary victim=nobody":                    "youngest",
		"--vary mpl --vary MPL":                   "named twice",
		"--vary mpl --mpl 4":                      "also given a value",
		"--vary detect-interval":                  "no effect with detect immediate",
		"--vary backoff --retry immediate":        "no effect with retry immediate",
		"--vary backoff=1s --backoff-max 100ms":   "exceeds",
		"--seed 1..20000":                         "seed: 1,2,3,…,20000 (20000 values) is not allowed: want one seed",
		"--clients 1..20000":                      "more than 100 runs",
		"--theta 0..1:0.01 --ops 1..100":          "use --vary",
		"--clients 8,peak":                        "simulate run --clients peak reports",
		"--seed 1..3":                             "want one seed",
		"--protocol innodb --vary transaction_isolation=read-committed": "changes the isolation",
	} {
		_, errs, code := command(panics, "", append([]string{"tune", "--jobs", "1"}, strings.Fields(args)...)...)
		if code != exitBadInput || !strings.Contains(errs, want) {
			t.Errorf("%s: exit %d, %q; want %q", args, code, errs, want)
		}
	}
}

// smallTuning is a search of a few milliseconds per run.
func smallTuning(more ...string) []string {
	return append(strings.Fields("tune --protocol 2pl --distribution zipfian --keys 100 --ops 3 --clients 8 --requests 200 --warmup 20ms --budget 40"), more...)
}

func TestTunedCommandReproducesTheReport(t *testing.T) {
	out, errs, code := command(shared, "", smallTuning("--format", "json", "--jobs", "1")...)
	var report tunereport.Report
	if err := json.Unmarshal([]byte(out), &report); err != nil || code != exitOK {
		t.Fatalf("exit %d, %v: %s", code, err, errs)
	}
	if !strings.HasPrefix(out, "{\n  \"format_version\": 1,\n  \"version\": \""+sim.Version) {
		t.Errorf("no versions at the start: %.80s", out)
	}
	if again, errs, _ := command(nil, out, "report", "-", "--format", "json"); again != out {
		t.Errorf("report does not reproduce the JSON: %s", errs)
	}
	best := report.Best[0]
	out, errs, _ = command(sim.Run, "", append(words(t, best.Command)[1:], "--format", "json", "--jobs", "1")...)
	var again struct{ Runs []*reports.Result }
	if err := json.Unmarshal([]byte(out), &again); err != nil {
		t.Fatalf("%s: %v: %s", best.Command, err, errs)
	}
	got, want := runset.MeansOverSeeds(again.Runs)[0].Figures[0].Mean, best.Tuned.Metrics["throughput"]
	if math.Abs(got.Mean/want.Mean-1) > 1e-9 || math.Abs(got.Half/want.Half-1) > 1e-9 {
		t.Errorf("%s gives %v, the report %v", best.Command, got, want)
	}
}

func TestTuneReportsAnImpossibleConstraint(t *testing.T) {
	dir := t.TempDir()
	out, errs, code := command(shared, "", smallTuning("--subject-to", "p99 < 1us", "--jobs", "1", "--figures", dir, "--html", filepath.Join(dir, "tune.html"))...)
	if code != exitFailed || !strings.Contains(out, "p99 < 1us: missed") {
		t.Fatalf("exit %d:\n%s%s", code, out, errs)
	}
	for line := range strings.SplitSeq(out, "\n") {
		if layout.Width(line) > layout.ScreenWidth {
			t.Errorf("too wide: %s", line)
		}
	}
	for _, name := range []string{"tune.html", "pareto.svg", "tuned-throughput.csv"} {
		if text, err := os.ReadFile(filepath.Join(dir, name)); err != nil || !strings.Contains(string(text), "infeasible") || strings.Contains(string(text), "NaN") {
			t.Errorf("%s does not show the result as infeasible: %v", name, err)
		}
	}
}

func checkStoredTuning(t *testing.T, path string) {
	stored := fileText(t, path)
	dir := t.TempDir()
	wantOutput(t, "report "+path+" --html "+dir+"/tune.html --figures "+dir, exitOK, "Maximize throughput", "fresh seeds")
	if !strings.Contains(fileText(t, dir+"/tune.html"), "Pareto") || !strings.HasPrefix(fileText(t, dir+"/pareto.pdf"), "%PDF") {
		t.Error("no charts")
	}
	wantOutput(t, "report "+path+" --format csv", exitBadInput, "want answer or json")
	wantOutput(t, "report "+path+" --require p99<1s", exitBadInput, "require: does not apply")
	wantOutput(t, "report "+path+" "+path, exitBadInput, "cannot be merged")
	for text, want := range map[string]string{ // order: each is checked alone
		`{"format_version": 2, "objective": {}}`:          "unsupported format_version 2",
		`{"objective": "throughput"}`:                     "want at least 2 and 1",
		`{"objective": 1}`:                                "objective: unexpected number",
		strings.Replace(stored, `"mean"`, `"average"`, 1): "mean: the field is missing",
		stored[:len(stored)/2]:                            "invalid JSON",
	} {
		if _, errs, code := command(nil, text, "report", "-"); code != exitBadInput || !strings.Contains(errs, want) {
			t.Errorf("%.40s: exit %d, %q; want %q", text, code, errs, want)
		}
	}
}
