package cli

import (
	"context"
	"path/filepath"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// The second command starts before the first has stored a run.
func TestSecondExperimentInADirectoryIsRefused(t *testing.T) {
	const (
		sweep     = "run"
		limits    = "run --clients 2 --until p99>10ms"
		tune      = "tune --clients 2 --requests 20 --vary victim=youngest,oldest --budget 40"
		calibrate = "calibrate testdata/releases/inputs/measured.csv"
	)
	for _, c := range []struct{ first, second, report string }{
		{sweep, sweep, "report.html"},
		{limits, sweep, "limits.json"},
		{limits, limits, "limits.json"},
		{tune, tune, "tuning.json"},
		{calibrate, calibrate, "calibration.json"},
	} {
		dir, started := t.TempDir(), false
		common := " --spec testdata/releases/inputs/server.yaml --jobs 1 --out " + dir
		engine := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
			if !started {
				started = true
				wantOutput(t, c.second+common+" --ops 3", exitBadInput, "a running command is writing a different experiment")
			}
			return sim.Run(ctx, r, o)
		}
		_, errs, code := command(engine, "", words(t, c.first+common)...)
		left, _ := filepath.Glob(dir + "/.*")
		if code != exitOK || !started || len(withoutRecord(left)) > 0 || fileText(t, filepath.Join(dir, c.report)) == "" {
			t.Errorf("%s: exit %d, left %v: %s", c.first, code, left, errs)
		}
	}
}
