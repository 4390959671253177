// Package pool executes runs in parallel. A Raft run is fastest alone in its process, so parallel runs
// go to worker processes: copies of this executable that call Serve.
//
// Pool.Run and Pool.Resume execute a list of jobs. ForEach serves callers that produce jobs as
// they go.
package pool

import (
	"cmp"
	"context"
	"io"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"interleave/internal/base/exit"
	"interleave/reports"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// Executor executes one job at a time.
type Executor interface {
	// Execute returns the job's result, with the verdict cut-short if ctx ended during the run.
	// progress may be nil.
	Execute(ctx context.Context, j Job, progress func(done, total int64)) (*reports.Result, error)
	// Close ends the process of the executor, if it has one.
	Close()
}

// NewWorker returns an executor with a process of its own, which it replaces after a crash.
func NewWorker() Executor { return &worker{} }

// isolated executes each job in a new process.
type isolated struct{}

func (isolated) Execute(ctx context.Context, j Job, progress func(done, total int64)) (*reports.Result, error) {
	var w worker
	defer w.Close()
	return w.Execute(ctx, j, progress)
}

func (isolated) Close() {}

// ForEach calls step on parallel goroutines, each with its own executor, until it returns false
// there. Once ctx has ended, ForEach returns within Grace, even if calls are still in progress.
func ForEach(ctx context.Context, parallel int, newExecutor func() Executor, step func(Executor) bool) {
	var wg sync.WaitGroup
	for range parallel {
		wg.Go(func() {
			e := newExecutor()
			defer e.Close()
			for ctx.Err() == nil && step(e) {
			}
		})
	}
	ended := make(chan error, 1)
	go func() { wg.Wait(); ended <- nil }()
	_ = AwaitEnd(ctx, ended, func() time.Duration { return Grace })
}

// Pool executes lists of jobs.
type Pool struct {
	Engine   Engine    // for jobs that execute in this process: a single one, or all if Parallel is 1
	Parallel int       // jobs at a time; fewer if memory is short
	Isolate  bool      // every job gets a new process
	Log      io.Writer // receives notes and, if it is a terminal or a Status, the progress
	// Idle, unless it is nil, keeps the worker processes for the next list of jobs.
	Idle *IdleWorkers
}

func (p Pool) executorsFor(jobs []Job) func() Executor {
	local := len(jobs) <= 1 || p.Parallel == 1
	switch {
	case p.Isolate, !local && jobs[0].Wall: // Wall measures the memory of the process
		return func() Executor { return isolated{} }
	case local:
		return func() Executor { return p.Engine }
	case p.Idle != nil:
		return p.Idle.borrow
	default:
		return NewWorker
	}
}

// Run executes the jobs and returns their results in order, nil for a job that did not end. No
// job starts after the first error. Once ctx has ended, Run returns within Grace. A job that asks for its
// peak executes at the load that a search finds first.
func (p Pool) Run(ctx context.Context, jobs []Job) ([]*reports.Result, error) {
	return p.runWithPeaks(ctx, jobs, func(p Pool, probes []Job) ([]*reports.Result, error) { return p.run(ctx, probes) })
}

// runWithPeaks is Run with a choice of how the runs of the searches execute.
func (p Pool) runWithPeaks(ctx context.Context, jobs []Job, search executeFunc) ([]*reports.Result, error) {
	resolved, err := p.resolvePeaks(ctx, jobs, search)
	switch {
	case ctx.Err() != nil:
		return make([]*reports.Result, len(jobs)), nil
	case err != nil:
		return make([]*reports.Result, len(jobs)), err
	default:
		return p.run(ctx, resolved)
	}
}

// run is Run for jobs that have a number of clients.
func (p Pool) run(ctx context.Context, jobs []Job) ([]*reports.Result, error) {
	results := make([]*reports.Result, len(jobs))
	parallel, err := p.fitInMemory(jobs)
	if err != nil {
		return results, err
	}
	meter := NewMeter(p.Log, len(jobs))
	defer meter.Stop()
	var mu sync.Mutex // guards results, failed and waiting
	var failed error
	waiting := newQueue(jobs, parallel)
	ForEach(ctx, min(parallel, len(jobs)), p.executorsFor(jobs), func(e Executor) bool {
		mu.Lock()
		i, ok := waiting.next()
		ok = ok && failed == nil
		mu.Unlock()
		if !ok {
			return false
		}
		began := time.Now()
		r, err := e.Execute(ctx, jobs[i], func(done, total int64) { meter.Progress(i, done, total) })
		meter.Done(i)
		mu.Lock()
		defer mu.Unlock()
		waiting.ended(i, time.Since(began))
		results[i], failed = r, cmp.Or(failed, err)
		return true
	})
	mu.Lock()
	defer mu.Unlock()
	return slices.Clone(results), failed
}

// Resume is Run with a store: it executes only the jobs whose results this build has not stored,
// and stores each as soon as it ends. REQUIRES: there is at least one job.
func (p Pool) Resume(ctx context.Context, jobs []Job, s *store.Sweep, build string) ([]*reports.Result, error) {
	if jobs[0].History != "" || jobs[0].DataDir != "" || jobs[0].Events != "" {
		return nil, exit.Badf("out: cannot be used with --history, --trace or --data-dir: stored runs are reused and would not write these files")
	}
	runs := make([]spec.Run, len(jobs))
	for i := range jobs {
		runs[i] = jobs[i].Spec
	}
	results, err := s.Resume(runs, build)
	if err != nil {
		return nil, err
	}
	var missing []Job
	for i, j := range jobs {
		if results[i] == nil {
			j.Kept, j.Build = s.Path(&j.Spec), build
			missing = append(missing, j)
		}
	}
	done, err := p.runWithPeaks(ctx, missing, func(p Pool, probes []Job) ([]*reports.Result, error) {
		return p.Resume(ctx, probes, &store.Sweep{Dir: filepath.Join(s.Dir, store.ProbesDir), Log: p.Log}, build)
	})
	s.NoteUnhashed(done)
	for i := range results {
		if results[i] == nil {
			results[i], done = done[0], done[1:]
		}
	}
	return results, err
}
