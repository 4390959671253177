package cli

import (
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/sim/spec"
)

const shortWindows = "run --protocol 2pl --distribution uniform --keys 300 --clients 4 --replication none --requests 200 --extend both --jobs 1"

// The parts of a sweep on the model of Raft replay the same runs as the whole, and so store the same files.
func TestPartsOfASweepOnTheModel(t *testing.T) {
	t.Chdir(t.TempDir())
	const sweep = "run --protocol 2pl,occ --distribution uniform --requests 50 --warmup 0s --seed 1..5 --jobs 1 --charts throughput"
	wantOutput(t, sweep+" --out whole", exitOK, "exact model in 9 of 10 runs")
	wantOutput(t, sweep+" --out parts --part 2/2", exitOK)
	wantOutput(t, sweep+" --out parts --part 1/2", exitOK)
	wantOutput(t, sweep+" --out parts", exitOK, "exact model in 9 of 10 runs")
	if d := cmp.Diff(contents(t, "whole"), contents(t, "parts")); d != "" {
		t.Error(d)
	}
	// The library repeats the stored runs of the model.
	wantOutput(t, sweep+" --replication raft --out parts --details", exitOK, "1 of 10 runs stored, 9 remaining", "atomicity, replicas")
	wantOutput(t, "compare --exact parts whole", exitOK, "identical to the baseline")
}

func TestSummariesCountTheRunsOfTheLibrary(t *testing.T) {
	const run = "run --protocol 2pl --distribution uniform --clients 2 --warmup 0s --jobs 1"
	wantOutput(t, run+" --requests 50 --until p99>1us --seed 1..2", exitOK, "raft (exact model in", "of 4 runs)")
	wantOutput(t, run+" --duration 50ms --fault none --fault pause:n1@10ms+10ms --failure-detection=false --seed 1..5", exitOK, "exact model in 4 of 10 runs")
	wantOutput(t, "verify --protocol 2pl --distribution uniform --requests 50 --warmup 0s --runs 2", exitOK, "its model agree on 1 run")
}

func TestFixesDoNotPoolSeeds(t *testing.T) {
	s := spec.New()
	if err := s.Set("seed", "1..3"); err != nil {
		t.Fatal(err)
	}
	if runs, err := expandUnpooled(s); err != nil || runs[0].Length().PoolsSeeds() {
		t.Errorf("pooled, or %v", err)
	}
}

func TestFixesDoNotChangeThePrintedSpec(t *testing.T) {
	want := stdoutOf(t, "run", "--seed", "1..3", "--print-spec")
	got, errs, code := command(panics, "", "run", "--seed", "1..3", "--print-spec", "--fixes")
	if d := cmp.Diff(want, got); d != "" || code != exitOK {
		t.Errorf("exit %d: %s%s", code, errs, d)
	}
}

func TestPageOfAnEarlierVersionNotesItsDefaults(t *testing.T) {
	enterReleases(t, "0.4.0")
	wantOutput(t, "report 0.4.0/out --html "+filepath.Join(t.TempDir(), "page.html"), exitOK, "add --defaults 0.4.0 to their commands")
}
