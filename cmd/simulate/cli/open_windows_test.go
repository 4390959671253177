package cli

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"interleave/internal/base/atomicfile"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

func TestSpreadsheetOpensTheDataDuringASweep(t *testing.T) {
	defer func(old time.Duration) { atomicfile.Patience = old }(atomicfile.Patience)
	atomicfile.Patience = 0
	dir := t.TempDir()
	data := filepath.Join(dir, "data.csv")
	args := func(seeds string) []string {
		return []string{"run", "--spec", "testdata/releases/inputs/server.yaml", "--out", dir, "--seed", seeds}
	}
	stdoutOf(t, args("1")...)
	open := sync.OnceValue(func() *os.File {
		f, _ := os.Open(data) // Close reports a nil file.
		return f
	})
	_, errs, code := command(func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		open()
		return sim.Run(ctx, r, o)
	}, "", args("1,2")...)
	if err := open().Close(); err != nil || code != exitFailed || !strings.Contains(errs, "cannot replace "+data) {
		t.Errorf("exit %d (%v): %s", code, err, errs)
	}
	if runs, _ := filepath.Glob(filepath.Join(dir, "*.run.json")); len(runs) != 2 {
		t.Errorf("the stored runs are %v", runs)
	}
	wantOutput(t, "verify '"+dir+"'", exitBadInput, "is unfinished")
	stdoutOf(t, args("1,2")...)
	stdoutOf(t, "verify", dir)
}
