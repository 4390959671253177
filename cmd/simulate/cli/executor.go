package cli

import (
	"context"
	"errors"

	"interleave/experiments/search"
	"interleave/internal/base/exit"
	"interleave/reports"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// executor executes runs, in this process or in worker processes, and shows their progress.
type executor struct {
	env      *environment
	parallel int
	store    store.Sweep  // If its Dir is set, stored runs are reused and new ones are stored.
	modes    pool.Chooser // It says which runs the model of Raft executes; nil means none.
	wall     bool         // Results include wall-clock measurements.
	trace    string       // Events are written to this file, if it is set.
	isolate  bool         // Each job gets a process of its own.
	status   *pool.Status // If it is set, it counts the runs of all batches.
}

// pool returns the worker pool. It also sets the grace period, so that an interrupted command has time to print
// the runs that have finished.
func (e *executor) pool() pool.Pool {
	e.env.setGracePeriod(reportGrace)
	p := pool.Pool{Engine: e.env.engine, Parallel: e.parallel, Log: e.env.err, Isolate: e.isolate, Idle: &e.env.workers}
	if e.status != nil {
		p.Log = e.status
	}
	return p
}

// run executes the runs and returns their results in the same order. After an error or an interrupt,
// the result of a run that did not finish may be nil.
func (e *executor) run(ctx context.Context, runs []spec.Run) ([]*reports.Result, error) {
	jobs := pool.NewJobs(runs)
	for i := range jobs {
		jobs[i].Wall, jobs[i].Events = e.wall, e.trace
		if e.modes != nil {
			jobs[i].Mode = e.modes.Of(&runs[i])
		}
	}
	return e.runJobs(ctx, jobs)
}

// runJobs is like run for jobs that the caller has prepared.
func (e *executor) runJobs(ctx context.Context, jobs []pool.Job) ([]*reports.Result, error) {
	if e.store.Dir == "" || len(jobs) == 0 {
		return e.pool().Run(ctx, jobs)
	}
	build, err := buildID()
	if err != nil {
		return nil, err
	}
	return e.pool().Resume(ctx, jobs, &e.store, build)
}

// update replaces the stored results of runs, if there is a store.
func (e *executor) update(runs []spec.Run, stored, results []*reports.Result) error {
	if e.store.Dir == "" {
		return nil
	}
	build, err := buildID()
	if err != nil {
		return err
	}
	return e.store.Update(runs, stored, results, build)
}

// replay repeats a run in this process to record its timeline. keeper selects which transaction attempts to
// retain, and the run stops as soon as keeper needs no more of them.
func (e *executor) replay(ctx context.Context, run spec.Run, keeper timeline.Keeper) (*reports.Result, error) {
	command := run.Command()
	run.DataDir, run.History, run.Check = "", "", false
	meter := pool.NewMeter(e.env.err, 1)
	defer meter.Stop()
	progress := func(done, total int64) { meter.Progress(0, done, total) }
	result, err := e.env.engine(ctx, run, sim.Options{Progress: progress, Timeline: timeline.New(keeper)})
	switch {
	case ctx.Err() != nil:
		return nil, errInterrupted
	case err != nil && !errors.Is(err, sim.ErrInterrupted):
		return nil, pool.RunError(err, command)
	}
	return result, nil
}

// searchExecutor executes the batches of a command that chooses its runs as it goes. One status line shows the
// progress of all batches.
type searchExecutor struct {
	executor
	done int // runs of the completed batches
}

// newSearchExecutor returns an executor that keeps its runs in stored. The caller must stop its status.
func newSearchExecutor(env *environment, stored store.Sweep, parallel int) *searchExecutor {
	env.setGracePeriod(reportGrace)
	status := pool.NewStatus(env.err)
	stored.Log = status
	return &searchExecutor{executor: executor{env: env, parallel: parallel, store: stored, status: status}}
}

// batches returns a function that is like runJobs, except that an interrupt is an error.
func (e *searchExecutor) batches(ctx context.Context) search.Executor {
	return func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		e.status.ShowStage(stage, "")
		results, err := e.runJobs(ctx, jobs)
		if ctx.Err() != nil {
			advice := "use --out to make it resumable"
			if e.store.Dir != "" {
				advice = "repeat the command to resume"
			}
			return nil, exit.Interrupted("search interrupted after " + plural(e.done, "run") + ": " + advice)
		}
		e.done += len(jobs)
		return results, err
	}
}
