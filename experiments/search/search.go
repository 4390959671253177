// Package search has what the searches share. A search is a command that chooses its runs from the results of
// earlier ones: --until, tune, sensitivity and calibrate.
//
//	spec ─ Rows ─► rows ─ Scenarios ─► the rows that are compared with each other
//	--vary, --fit ─ Scope.Resolve ─► variables
//	runs ─ Sampler ─► batches of jobs ─ Executor ─► results
//
// Invariant: the jobs of a search and its report depend only on its spec, its options and the results so far. An
// Executor that stores results can therefore resume a search, merge its parts, or derive its report again.
package search

import (
	"interleave/reports"
	"interleave/sim/pool"
	"interleave/sim/pool/loadsearch"
	"interleave/sim/spec"
)

// Executor returns the result of each job, in order. stage names the batch for a progress display.
type Executor func(stage string, jobs []pool.Job) ([]*reports.Result, error)

// WithPeaks returns an executor that also accepts jobs that ask for their peak load, as a pool.Pool does. probe executes
// the runs that search for it, and execute the jobs at the loads found. onStart is that of pool.ResolvePeaks.
func WithPeaks(execute, probe Executor, onStart func([]*loadsearch.Peak)) Executor {
	return func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		jobs, err := pool.ResolvePeaks(jobs, func(progress string, probes []pool.Job) ([]*reports.Result, error) {
			return probe(pool.PeakStage+" ("+progress+")", probes)
		}, onStart)
		if err != nil {
			return nil, err
		}
		return execute(stage, jobs)
	}
}

// Sampler collects runs into batches, and executes each distinct run only once.
type Sampler struct {
	Execute Executor
	Modes   pool.SearchModes

	batch   []pool.Job
	results map[string]*reports.Result // by identity; nil for a run of the batch
}

// Add puts runs of s into the next batch, unless they were added before. The model of Raft executes them, unless s
// chooses the replication.
func (l *Sampler) Add(s *spec.Spec, runs ...spec.Run) {
	if l.results == nil {
		l.results = map[string]*reports.Result{}
	}
	for _, r := range runs {
		id := r.Identity()
		if _, known := l.results[id]; known {
			continue
		}
		job := pool.NewJob(r)
		if s.Texts("replication") == nil {
			job.Mode = l.Modes.Of(&r)
		}
		l.results[id], l.batch = nil, append(l.batch, job)
	}
}

// Measure executes the batch, and returns its jobs.
func (l *Sampler) Measure(stage string) ([]pool.Job, error) {
	jobs := l.batch
	if l.batch = nil; jobs == nil {
		return nil, nil
	}
	results, err := l.Execute(stage, jobs)
	if err != nil {
		return nil, err
	}
	for i, r := range results {
		l.results[jobs[i].Spec.Identity()] = r
	}
	return jobs, nil
}

// Results returns the result of each run. REQUIRES: the runs have been measured.
func (l *Sampler) Results(runs ...spec.Run) (results []*reports.Result) {
	for i := range runs {
		results = append(results, l.results[runs[i].Identity()])
	}
	return results
}
