package nightly

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

var errInterrupted = errors.New("interrupted: run again to resume")

// runner executes the runs of a night. They share one store, so no run and no search for a peak is executed twice,
// even if the job is interrupted.
type runner struct {
	job      *Job
	sweep    *store.Sweep
	executed map[string]spec.Run // by the commands of their results
}

func newRunner(j *Job, d *directory) (*runner, error) {
	identities := sha256.New()
	for _, r := range j.Runs {
		if r.History != "" || r.DataDir != "" {
			return nil, errors.New("spec: history and data-dir are not allowed in a nightly job: want a spec without them")
		}
		fmt.Fprintf(identities, "%q", r.Identity())
	}
	// Each spec has its own store. Earlier releases left stores with shorter names, which refuse runs outside the spec.
	d.sweep = fmt.Sprintf("%s%x", storePrefix, identities.Sum(nil)[:6])
	dir := d.path(unfinishedDir, d.sweep)
	if store.Exists(d.path(unfinishedDir), d.sweep) {
		fmt.Fprintf(j.Pool.Log, "simulate: note: resuming %s\n", dir)
	}
	return &runner{j, &store.Sweep{Dir: dir, Log: j.Pool.Log}, map[string]spec.Run{}}, nil
}

// execute returns the result of each of one or more runs.
func (x *runner) execute(ctx context.Context, runs []spec.Run) ([]*reports.Result, error) {
	results, err := x.job.Pool.Resume(ctx, pool.NewJobs(runs), x.sweep, x.job.Build)
	if ctx.Err() != nil {
		return nil, errInterrupted
	}
	if err := errors.Join(err, x.job.missingRuns(runs, results)); err != nil {
		return nil, err
	}
	for i, r := range results {
		x.executed[runset.RequestedCommand(r)] = runs[i]
	}
	return results, nil
}

// sample completes the results of a configuration with runs at the load of a run of the baseline, if its peak has moved.
func (x *runner) sample(ctx context.Context, results []*reports.Result, baseline *reports.Result) (regress.Sample, error) {
	found := func(r *reports.Result) bool { return r.Peak != nil && r.Peak.Shape != result.PeakNone }
	var runs []spec.Run
	moved := false
	for _, r := range results {
		if !found(r) || !found(baseline) {
			return sampleOf(results), nil
		}
		run := x.executed[runset.RequestedCommand(r)]
		runs = append(runs, spec.AtLoad(&run, baseline.Peak.Clients))
		moved = moved || r.Peak.Clients != baseline.Peak.Clients
	}
	if !moved {
		return sampleOf(results), nil
	}
	atLoad, err := x.execute(ctx, runs)
	return regress.Sample{Runs: results, AtLoad: atLoad}, err
}

// missingRuns returns an error that lists the runs without a result. Such a night is not recorded:
// the next one would not miss these runs either.
func (j *Job) missingRuns(runs []spec.Run, results []*reports.Result) error {
	const listed = 12 // no run starts after a crash, so most may be missing
	var missing []string
	for i, r := range results {
		if r == nil {
			missing = append(missing, j.command(runs[i].Command()))
		}
	}
	count := len(missing)
	if count == 0 {
		return nil
	}
	if count > listed {
		missing = slices.Replace(missing, listed, count, fmt.Sprintf("and %d more", count-listed))
	}
	return fmt.Errorf("%d of %s produced no result:\n  %s", count, units.Plural(len(runs), "run"), strings.Join(missing, "\n  "))
}
