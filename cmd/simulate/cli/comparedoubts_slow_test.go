//go:build slow

package cli

import (
	"context"
	"os"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

const (
	pausedFollower = "protocol: 2pl\ndistribution: uniform\nclients: 8\nfault: pause:follower0@1s+200ms\nduration: 2s\n"
	slowerFsync    = "lognormal:750us,0.3"
)

// A run with a fault has no confidence intervals, so one seed cannot test its loss of 29%.
func TestAnUntestedLossDoesNotPass(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "fault.yaml", pausedFollower)
	store := func(flags string) {
		write(t, "old.json", stdoutOf(t, words(t, "run --spec fault.yaml --format json "+flags)...))
		write(t, "new.json", stdoutOf(t, words(t, "run --spec fault.yaml --format json --fsync "+slowerFsync+" "+flags)...))
	}
	store("")
	wantOutput(t, "compare old.json old.json", exitOK)
	wantOutput(t, "compare old.json new.json", exitInconclusive, "INCONCLUSIVE", "throughput −29%", "use --seed 1..5 in both")
	wantOutput(t, "compare old.json new.json --format junit", exitInconclusive, `failures="0" errors="1"`, `type="INCONCLUSIVE"`)
	store("--seed 1..5")
	wantOutput(t, "compare old.json new.json", exitFailed, "REGRESSION", "throughput")
}

func TestNightlySettlesAnUntestedLoss(t *testing.T) {
	t.Chdir(t.TempDir())
	stub := keptExecutable
	t.Cleanup(func() { keptExecutable = stub })
	program := build(t, `simulate "$@"`)
	keptExecutable = func() (string, error) { return program, nil }
	slower := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		changed := r.Clone()
		if err := changed.Set("fsync", slowerFsync); err != nil {
			return nil, err
		}
		result, err := sim.Run(ctx, changed, o)
		if err == nil { // The slower disk is part of the build, and not of the spec.
			result.Command = r.Command()
			result.Record = new(spec.RecordOf(&r))
			result.Spec, err = r.MarshalJSON()
		}
		return result, err
	}
	write(t, "fault.yaml", pausedFollower)
	stdoutOf(t, "nightly", "--spec", "fault.yaml")
	out, errs, code := command(slower, "", "nightly", "--spec", "fault.yaml", "--format", "junit")
	if code != exitFailed || !strings.Contains(out, `type="WORSE"`) || !strings.Contains(fileText(t, "nightly/report.txt"), "each side got 2 more runs") {
		t.Errorf("exit %d, want a regression on three seeds:\n%s%s%s", code, out, errs, fileText(t, "nightly/report.txt"))
	}

	if err := os.RemoveAll("nightly"); err != nil {
		t.Fatal(err)
	}
	program = build(t, "exit 2")
	stdoutOf(t, "nightly", "--spec", "fault.yaml")
	out, errs, code = command(slower, "", "nightly", "--spec", "fault.yaml", "--format", "junit")
	if code != exitInconclusive || !strings.Contains(out, `type="INCONCLUSIVE"`) {
		t.Errorf("with a baseline that cannot run: exit %d:\n%s%s", code, out, errs)
	}
}

func TestAnEditRegressesAgainstAnEarlierRelease(t *testing.T) {
	enterReleases(t, "0.11.0")
	results := t.TempDir() + "/new.json"
	write(t, results, stdoutOf(t, "run", "--spec", "0.11.0/out/spec.yaml", "--format", "json"))
	wantOutput(t, "compare 0.11.0/out "+results, exitOK, "identical to the baseline")

	write(t, results, stdoutOf(t, "run", "--spec", "0.11.0/out/spec.yaml", "--format", "json", "--fsync", slowerFsync))
	wantOutput(t, "compare 0.11.0/out "+results, exitFailed, "REGRESSION", "throughput −29%")
	wantOutput(t, "compare 0.11.0/out --format junit "+results, exitFailed, `failures="1" errors="0"`, `type="WORSE"`)

	// If the settings are the same, only the model can have slowed the disk.
	write(t, results, strings.ReplaceAll(fileText(t, results), "lognormal:750", "lognormal:500"))
	wantOutput(t, "compare 0.11.0/out "+results, exitInconclusive, "INCONCLUSIVE", "throughput −29%", "rerun the baseline")
	wantOutput(t, "compare 0.11.0/out --format junit "+results, exitInconclusive, `failures="0" errors="1"`)
}
