//go:build slow

package cli

import (
	"path/filepath"
	"testing"

	"interleave/sim"
)

func TestKilledTuningResumesToTheSameBytes(t *testing.T) {
	args := smallTuning("--protocol", "to", "--log-writes", "async", "--format", "json")
	want, errs, code := command(sim.Run, "", append(args, "--jobs", "1")...)
	if code != exitOK {
		t.Fatalf("exit %d: %s", code, errs)
	}
	dir := t.TempDir()
	args = append(args, "--out", "runs", "--jobs", "3")
	first, _, _ := start(t, "", dir, args...)
	waitFor(t, filepath.Join(dir, "runs", "*.run.json"), 10)
	if err := first.Process.Kill(); err != nil || first.Wait() == nil {
		t.Fatalf("the search was not killed: %v", err)
	}
	second, got, stderr := start(t, "", dir, args...)
	if err := second.Wait(); err != nil || got.String() != want {
		t.Errorf("%v: %s\nresumed:\n%s\nuninterrupted:\n%s", err, stderr, got, want)
	}
}
