package cli

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

const smallExperiment = `question: >
  Who is ahead,
  and why?
source: "Somebody: Something. 1999"
figures: throughput
protocol: [2pl, to]
distribution: zipfian
theta: [0.5, 0.9]
replication: quorum
requests: 50
`

// keepExperiment carries out the small experiment into dir.
func keepExperiment(t *testing.T, dir string, more ...string) string {
	t.Helper()
	out, errs, code := command(sim.Run, smallExperiment, append([]string{"run", "--spec", "-", "--out", dir}, more...)...)
	if code != 0 || beforeListing(errs) != "" {
		t.Fatalf("exit %d: %s%s", code, out, errs)
	}
	return out
}

// TestExperimentIsTheSameElsewhere: in a directory of another name, with other flags for
// how it is carried out, and after a change of build.
func TestExperimentIsTheSameElsewhere(t *testing.T) {
	t.Chdir(t.TempDir())
	out := keepExperiment(t, "a/b", "--jobs", "1")
	if !strings.HasPrefix(out, "Who is ahead, and why?\n\nycsb · ") {
		t.Errorf("the question is not above the answer: %.100s", out)
	}
	keepExperiment(t, "c", "--jobs", "2", "--details")
	if d := cmp.Diff(contents(t, "a/b"), contents(t, "c")); d != "" {
		t.Error(d)
	}
	for name, text := range contents(t, "c") { // order: each is changed alone
		if strings.HasSuffix(name, store.RunSuffix) {
			write(t, filepath.Join("c", name), forged(text, `"build": "`, `"build": "on a moon, `))
		}
	}
	const want = "4 runs reproduced: identical events and metrics\n9 files regenerated: identical contents\n"
	if out, errs, code := command(sim.Run, "", "verify", "a/b"); code != 0 || errs != "" || out != want {
		t.Errorf("exit %d: %s%s", code, out, errs)
	}
	out, errs, code := command(sim.Run, "", "verify", "c", "--parallel", "1")
	if code != 0 || out != want || strings.Count(errs, "\n") != 1 || !strings.HasPrefix(errs, "simulate: note: stored by another build (on a moon, "+sim.Version) {
		t.Errorf("exit %d: %s%s", code, out, errs)
	}
}

// forged is the text of a kept run as another program had written it.
func forged(text, old, new string) string {
	other := []byte(strings.Replace(text, old, new, 1))
	store.Seal(other)
	return string(other)
}

func TestVerifyAStoredExperiment(t *testing.T) {
	t.Chdir(t.TempDir())
	keepExperiment(t, "kept")
	t.Run("another run", checkVerifyNamesTheRunThatDiffers)
	t.Run("changed files", checkVerifyNamesWhatWasChanged)
	t.Run("another version", checkVerifyAcrossVersions) // It leaves a run changed.
}

// checkVerifyAcrossVersions: who has made the same runs with another version has changed
// nothing. Figures that are not those of the run count, whoever wrote them.
func checkVerifyAcrossVersions(t *testing.T) {
	later := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		res, err := sim.Run(ctx, r, o)
		if res != nil {
			res.Version = "9.0.0"
		}
		return res, err
	}
	out, errs, code := command(later, "", "verify", "--parallel", "1", "kept")
	if code != exitOK || errs != "" || !strings.HasPrefix(out, "4 runs reproduced: identical events and metrics\n") {
		t.Errorf("exit %d: %s%s", code, out, errs)
	}
	for name, text := range contents(t, "kept") { // order: any one will do
		if strings.HasSuffix(name, store.RunSuffix) {
			write(t, filepath.Join("kept", name), forged(text, `"throughput": `, `"throughput": 9`))
			break
		}
	}
	out, errs, code = command(later, "", "verify", "--parallel", "1", "kept")
	if code != exitFailed || errs != "" || !strings.Contains(out, "events match, but metrics differ (stored and now):\n  throughput: 9") {
		t.Errorf("exit %d: %s%s", code, out, errs)
	}
}

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// checkVerifyNamesWhatWasChanged: a file of runs, or one that was made of them.
func checkVerifyNamesWhatWasChanged(t *testing.T) {
	for name, text := range contents(t, "kept") { // order: each is changed alone
		path := filepath.Join("kept", name)
		changes := map[string]string{
			"DIFFERENT  " + name + " was changed after it was written": text[1:],
			"DIFFERENT  " + name + " is missing":                       "",
		}
		if name == store.SumsFile { // without it there is nothing to compare with
			changes = map[string]string{"DIFFERENT  data.csv was changed after it was written": text[1:]}
		}
		for want, changed := range changes { // order: any
			if err := os.Remove(path); err != nil {
				t.Fatal(err)
			}
			if changed != "" {
				write(t, path, changed)
			}
			if out, errs, code := command(sim.Run, "", "verify", "kept"); code != exitFailed || errs != "" || !strings.HasPrefix(out, want) {
				t.Errorf("%s: exit %d: %s%s", name, code, out, errs)
			}
			write(t, path, text)
		}
	}
}

// checkVerifyNamesTheRunThatDiffers, with its command.
func checkVerifyNamesTheRunThatDiffers(t *testing.T) {
	other := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		command := r.Command()
		if r.Protocol == "to" {
			r.Seed++
		}
		res, err := sim.Run(ctx, r, o)
		res.Command = command
		return res, err
	}
	out, errs, code := command(other, "", "verify", "--parallel", "1", "kept")
	if code != exitFailed || errs != "" || !strings.HasPrefix(out, "DIFFERENT  to-zipfian-0.5-") || !strings.Contains(out, "events differ (digest)\n  stored: ") ||
		!strings.HasSuffix(out, "\n  reproduce: simulate run --protocol to --distribution zipfian --theta 0.5 --replication quorum --requests 50\n") {
		t.Errorf("exit %d: %s%s", code, out, errs)
	}
}

func TestExperimentsOfTheProgram(t *testing.T) {
	t.Chdir(t.TempDir())
	for i, name := range spec.Experiments() {
		if !suite.Samples(t, 4, i) {
			continue
		}
		out, errs, code := command(sim.Run, "", "list", "experiments", name)
		if code != 0 || errs != "" || !strings.Contains(out, "\nsource: ") || !strings.Contains(out, "\nsetup: ") || !strings.Contains(out, "\nanswer: ") || !strings.Contains(out, "\nfigures: ") {
			t.Errorf("%s: exit %d: %s%s", name, code, out, errs)
		}
		printed, errs, code := command(sim.Run, "", "run", "--spec", name, "--seed", "7", "--print-spec")
		if name == "geo" || name == "gaia" { // Only some of their protocols have full replication, or a global ordering.
			errs = regexp.MustCompile(`simulate: note: (full-replication async|ordering-zone first) has no effect with protocol .*\n`).ReplaceAllString(errs, "")
		}
		if code != 0 || errs != "" || !strings.Contains(printed, "\nquestion: ") || !strings.Contains(printed, "\nseed: 7 ") {
			t.Errorf("%s: exit %d: %s%s", name, code, printed, errs)
		}
		write(t, name, printed)
		if out, errs, code := command(sim.Run, "", "run", "--spec", name); code != exitBadInput || out != "" || !strings.Contains(errs, "want ./"+name+" for the file") {
			t.Errorf("%s: exit %d: %s%s", name, code, out, errs)
		}
		if again, errs, code := command(sim.Run, "", "run", "--spec", "./"+name, "--print-spec"); code != 0 || again != printed {
			t.Errorf("%s: exit %d: %s%s", name, code, cmp.Diff(printed, again), errs)
		}
	}
}
