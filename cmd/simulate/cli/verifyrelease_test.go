package cli

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/testutil/released"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// earlierSweep copies a sweep over two seeds of 0.4.0 to "old" in a new working directory. It returns the files, and
// the name of one run's.
func earlierSweep(t *testing.T) (files map[string]string, run string) {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir+"/old", released.Sub(t, "0.4.0", "two-seeds")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	runs, _ := filepath.Glob("old/*" + store.RunSuffix)
	return contents(t, "old"), filepath.Base(runs[0])
}

// rewriteWithChecksum edits a file of the directory "old" as if its release had written it so.
func rewriteWithChecksum(t *testing.T, name, old, new string) {
	t.Helper()
	text := fileText(t, "old/"+name)
	if !strings.Contains(text, old) {
		t.Fatalf("%s has no %q", name, old)
	}
	if strings.HasSuffix(name, store.RunSuffix) {
		write(t, "old/"+name, forged(text, old, new))
		return
	}
	sum := func(text string) string { return store.Checksums(map[string]string{name: text}) }
	edited := strings.Replace(text, old, new, 1)
	write(t, "old/"+name, edited)
	write(t, "old/"+store.SumsFile, strings.Replace(fileText(t, "old/"+store.SumsFile), sum(text), sum(edited), 1))
}

func TestVerifyTellsAnotherReleaseFromDamage(t *testing.T) {
	const needsRelease, damaged = "NOT VERIFIED old needs Interleave 0.4.0, the release that made it", "DIFFERENT"
	for name, c := range map[string]struct{ file, old, new, verdict, detail string }{
		"another model":        {"", `"digest": "`, `"digest": "0`, needsRelease, "other results in 1 of 2 runs, under 2pl"},
		"other written values": {"", `"value_digest": "`, `"value_digest": "0`, needsRelease, "other results in 1 of 2 runs"},
		"a refused setting":    {"", `"protocol": "2pl"`, `"protocol": "2pl", "gone": 1`, needsRelease, "cannot be repeated"},
		"a run's value":        {store.DataFile, "run,all,throughput,", "run,all,throughput,1", damaged, "is not among the runs of data.csv"},
		"a renamed column":     {store.DataFile, "kind,", "kynd,", damaged, "column kind"},
		"a truncated row":      {store.DataFile, "2pl,1,ok,", "2pl,", damaged, "wrong number of fields"},
	} { // order: each has its own directory
		t.Run(name, func(t *testing.T) {
			if _, run := earlierSweep(t); c.file == "" {
				c.file = run
			}
			rewriteWithChecksum(t, c.file, c.old, c.new)
			out, errs, code := command(sim.Run, "", "verify", "--parallel", "1", "old")
			out = oneLine(out)
			if code != exitFailed || !strings.HasPrefix(out, c.verdict) || !strings.Contains(out, c.detail) {
				t.Errorf("exit %d, want %q and %q: %s%s", code, c.verdict, c.detail, out, errs)
			}
			if c.verdict == needsRelease && (strings.Contains(out, damaged) || strings.Contains(out, "changed after")) {
				t.Errorf("intact results are called damaged: %s", out)
			}
		})
	}
}

// The runs of another release are repeated from their own settings, however this one would expand the spec.
func TestVerifyNeedsNoSpecOfAnotherRelease(t *testing.T) {
	earlierSweep(t)
	rewriteWithChecksum(t, store.SpecFile, "requests: 100", "requests: 101\ngone: 1")
	wantOutput(t, "verify old", exitOK, "2 runs reproduced: identical events", "metrics were not compared: that needs Interleave 0.4.0")
}

func TestVerifyMissesNoRunOfAnotherRelease(t *testing.T) {
	files, run := earlierSweep(t)
	write(t, "old/copy"+store.RunSuffix, files[run])
	wantOutput(t, "verify old", exitFailed, "DIFFERENT", "is not among the runs of data.csv")
	for _, name := range []string{run, "copy" + store.RunSuffix} {
		if err := os.Remove("old/" + name); err != nil {
			t.Fatal(err)
		}
	}
	wantOutput(t, "verify old", exitFailed, "DIFFERENT", "is missing")
}

func TestVerifyNamesALaterRelease(t *testing.T) {
	earlierSweep(t)
	rewriteWithChecksum(t, store.SpecFile, "version: 0.4.0", "version: 9.1.0")
	runs, _ := filepath.Glob("old/*" + store.RunSuffix)
	for _, run := range runs {
		rewriteWithChecksum(t, filepath.Base(run), `"build": "0.4.0`, `"build": "9.1.0`)
	}
	wantOutput(t, "verify old", exitBadInput, "old needs Interleave 9.1.0, the release that made it")
}

func TestVerifyResultFiles(t *testing.T) {
	enterReleases(t, "0.1.0", "0.4.0")
	stored := fileText(t, "0.4.0/results.json")
	wantOutput(t, "verify 0.1.0/results.json", exitFailed, "NOT VERIFIED", "needs Interleave 0.1.0")
	wantOutput(t, "verify 0.4.0/results-measured.json", exitOK, "measured on real servers")
	t.Chdir(t.TempDir())
	write(t, "old.json", stored)
	wantOutput(t, "verify old.json", exitOK, "2 runs reproduced")
	current := stdoutOf(t, words(t, "run --protocol 2pl --distribution uniform --clients 1 --think 20ms --duration 400ms --wall "+
		"--fault none --fault pause:n1@100ms+50ms --jobs 1 --format json")...)
	write(t, "new.json", current)
	wantOutput(t, "verify new.json", exitOK, "2 runs reproduced")
	write(t, "new.json", strings.Replace(current, `"committed": `, `"committed": 1`, 1))
	wantOutput(t, "verify new.json", exitFailed, "DIFFERENT run 1: events match, but metrics differ")
}

// An engine with other digests stands for a release that has corrected the model.
func TestVerifyNamesTheReleaseOfCorrectedResults(t *testing.T) {
	corrected := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		res, err := shared(ctx, r, o)
		if err == nil {
			res.Digest = "0" + res.Digest
		}
		return res, err
	}
	enterReleases(t, "0.6.0")
	for _, name := range []string{"results.json", "results-peaks.json", "both-logics", "peaks", "limits", "tune", "calibration"} {
		out, errs, code := command(corrected, "", "verify", "--parallel", "1", "0.6.0/"+name)
		if code != exitFailed || !strings.Contains(oneLine(out), "needs Interleave 0.6.0, the release that made it") {
			t.Errorf("%s: exit %d: %s%s", name, code, out, errs)
		}
	}
}
