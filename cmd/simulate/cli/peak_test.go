package cli

import (
	"context"
	"os"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/runset"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// saturating commits 100 requests a second for each client, up to 64 clients under 2pl and 16 under to. Its latency
// follows Little's law. It records the runs whose seed a user could have given.
func saturating(all *int, reported *[]spec.Run) pool.Engine {
	return func(_ context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		if *all++; r.Seed < 1000 && o.RaftModel {
			*reported = append(*reported, r)
		}
		out := fakeResult(r, reports.VerdictOK)
		out.Throughput = 100 * float64(min(r.Clients, map[string]int{"2pl": 64, "to": 16}[r.Protocol]))
		out.WindowNS, out.Committed = 1e9, 100_000
		out.Latency.P99NS = int64(1e9 * float64(r.Clients) / out.Throughput)
		return out, nil
	}
}

func peakCommand(e pool.Engine, flags string) (stdout, stderr string, code int) {
	return command(e, "", strings.Fields("--protocol 2pl,to --distribution uniform --jobs 1 --clients peak "+flags)...)
}

func TestEachRowRunsAtItsOwnPeak(t *testing.T) {
	var one, three int
	var reported []spec.Run
	peakCommand(saturating(&one, new([]spec.Run)), "--format json")
	out, errs, code := peakCommand(saturating(&three, &reported), "--format json --seed 1..3")
	results, err := reports.ReadJSON(strings.NewReader(out))
	if code != 0 || err != nil || len(results) != 6 {
		t.Fatalf("exit %d, %d results, %v: %s", code, len(results), err, errs)
	}
	for _, r := range results {
		want := map[string]string{"2pl": "64", "to": "16"}[r.Protocol()]
		if runset.Clients(r) != want || !strings.Contains(string(r.Spec), `"clients": `+want+",") || !strings.Contains(r.Peak.Command, "--clients peak") {
			t.Errorf("%s has %s clients, want %s: %s", r.Protocol(), runset.Clients(r), want, r.Spec)
		}
	}
	if added := three - one; added != 4 {
		t.Errorf("two more seeds of two rows took %d more runs: want 4, since seeds share a search", added)
	}
}

func TestPeakResumesAndExtends(t *testing.T) {
	t.Chdir(t.TempDir())
	var n int
	engine := saturating(&n, new([]spec.Run))
	want, errs, code := peakCommand(engine, "--out kept --format json --part 1/1")
	if code != 0 {
		t.Fatal(errs)
	}
	n = 0
	if got, errs, _ := peakCommand(engine, "--out kept --format json --part 1/1"); got != want || n != 0 {
		t.Errorf("the repeated command executed %d runs, or printed other results: %s", n, errs)
	}
	if _, errs, code := peakCommand(engine, "--out kept --format json --part 1/1 --seed 1,2"); code != 0 || n > 3 {
		t.Errorf("a second seed took %d runs: want one for each row, and at most one replay: %s", n, errs)
	}
	if err := os.RemoveAll("kept/probes"); err != nil {
		t.Fatal(err)
	}
	out, errs, _ := command(engine, "", "report", "kept")
	if text := strings.Join(strings.Fields(out), " "); !strings.Contains(text, "peak load") || !strings.Contains(text, "mean of 2 seeds") || strings.Contains(text, "missing") {
		t.Errorf("report without the runs of the search: %s%s", out, errs)
	}
}

func TestPeakUnderConditions(t *testing.T) {
	for flags, want := range map[string]string{
		"--subject-to p99<1ms":                           "meets p99 < 1ms at no load",
		"--subject-to p99<1s --subject-to throughput<2k": "peak load with p99 < 1s and throughput < 2k",
		"--subject-to throughput<2k":                     "19 10.0 ms 0% condition",
	} {
		out, errs, code := peakCommand(saturating(new(int), new([]spec.Run)), flags)
		if text := strings.Join(strings.Fields(out), " "); code != 0 || !strings.Contains(text, want) {
			t.Errorf("%s: exit %d, want %q:\n%s%s", flags, code, want, out, errs)
		}
	}
}

func TestMissingPeakIsNeverSilent(t *testing.T) {
	_, errs, code := peakCommand(saturating(new(int), new([]spec.Run)), "--subject-to p99<1ms --require throughput>1 --format csv")
	if text := strings.Join(strings.Fields(errs), " "); code != 1 || !strings.Contains(text, "at no load") || !strings.Contains(text, "MISSED") {
		t.Errorf("exit %d: want 1, a note and a missed threshold: %s", code, errs)
	}
}

func TestInterruptedSearchIsUnfinished(t *testing.T) {
	t.Chdir(t.TempDir())
	peakCommand(func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		if r.Clients == 4 {
			return panics(ctx, r, o)
		}
		return saturating(new(int), new([]spec.Run))(ctx, r, o)
	}, "--out kept")
	for _, name := range []string{"verify", "report"} {
		if out, errs, code := command(panics, "", name, "kept"); code != 2 || !strings.Contains(errs, "unfinished") {
			t.Errorf("%s: exit %d: %s%s", name, code, out, errs)
		}
	}
}

func TestWorstRequestIsFollowedAtThePeak(t *testing.T) {
	engine := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		if r.Seed > 1000 {
			return saturating(new(int), new([]spec.Run))(ctx, r, o)
		}
		return sim.Run(ctx, r, o)
	}
	if out, errs, code := peakCommand(engine, "--follow worst --requests 100 --warmup 10ms --replication quorum"); code != 0 || !strings.Contains(out, "equest") {
		t.Errorf("exit %d: %s%s", code, out, errs)
	}
}

func TestFailedCheckInSearchIsReported(t *testing.T) {
	engine := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		if r.Clients == 8 {
			return fakeResult(r, reports.VerdictIsolation), nil
		}
		return saturating(new(int), new([]spec.Run))(ctx, r, o)
	}
	if out, errs, code := peakCommand(engine, "--seed 1..3"); code != 1 || !strings.Contains(out, "--clients 8") {
		t.Errorf("exit %d: want 1, and the command of the failed run:\n%s%s", code, out, errs)
	}
}

func TestPeakIsRefusedWithTheReason(t *testing.T) {
	for flags, want := range map[string]string{
		"--rate 100":                   "which fixes the throughput",
		"--fault crash:n1@1s+1s":       "cannot be used with faults",
		"--per-client 5":               "cannot be used with per-client",
		"--until p99>1s":               "which is a search too",
		"--follow 3":                   "cannot be traced",
		"--wall":                       "find the peak first",
		"--subject-to p99":             "want METRIC OPERATOR VALUE",
		"--subject-to deadlocks<5":     "grows with the length",
		"--subject-to unavailable<1s":  "only under faults",
		"--subject-to nosuch.p99<10ms": "nosuch",
	} {
		if _, errs, code := peakCommand(panics, flags); code != 2 || !strings.Contains(errs, want) {
			t.Errorf("%s: exit %d, want 2 and %q: %s", flags, code, want, errs)
		}
	}
	if _, errs, code := command(panics, "", "--subject-to", "p99<1s"); code != 2 || !strings.Contains(errs, "want clients peak") {
		t.Errorf("subject-to without a peak: exit %d: %s", code, errs)
	}
}

// Package rank tests the rule. This test covers the remark.
func TestLightLoadIsPointedOut(t *testing.T) {
	for flags, want := range map[string]bool{
		"--protocol 2pl,occ":              true,
		"--protocol 2pl,calvin":           true, // the wait for an epoch is not a conflict
		"--protocol 2pl,occ --metric p99": false,
	} {
		out, errs, _ := command(sim.Run, "", strings.Fields("--distribution uniform --replication quorum --requests 150 --warmup 50ms --jobs 1 "+flags)...)
		if strings.Contains(out, "reflects latency") != want || out == "" {
			t.Errorf("%s: want the remark: %v\n%s%s", flags, want, out, errs)
		}
	}
}

func TestReportOfPeaksSuggestsTheSearch(t *testing.T) {
	stored, _, _ := peakCommand(saturating(new(int), new([]spec.Run)), "--format json --subject-to p99<1s")
	out, errs, code := command(nil, stored, "report", "-", "--details")
	_, rerun, _ := strings.Cut(out, "simulate run ")
	if code != 0 || strings.Count(rerun, "--clients") != 1 || !strings.Contains(rerun, "--clients peak") || !strings.Contains(rerun, "p99 < 1s") ||
		strings.Contains(rerun, "--requests") {
		t.Errorf("exit %d:\n%s%s", code, out, errs)
	}
}
