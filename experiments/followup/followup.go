// Package followup executes the further runs that settle a doubt about the results of a command. [ForBounds] makes those that a
// verdict needs, [ForRanking] adds seeds to a comparison, and [ForControls] finds the causes of its leads. Each looks at the
// results, executes the runs that its analysis wants, and looks again, until that wants none.
//
// Invariant: the wanted runs depend only on the results so far, as in package search. A caller that stores results can
// therefore resume a command, and a report reaches the same answer from them.
package followup

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/regress"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// Executor returns the result of each run, in order. After an error, some may be nil or missing.
type Executor func([]spec.Run) ([]*reports.Result, error)

// A request asks for a follow-up of the run with the given index.
type request struct {
	of      int
	changes note.Changes
	run     spec.Run // that run with the changes
}

func (r request) equals(o request) bool { return r.of == o.of && slices.Equal(r.changes, o.changes) }

// complete executes the runs that ask wants, and asks again, until it wants none. It returns copies of the results
// with their follow-up runs. If execute fails, it returns the error too, and the last follow-up runs may have no result.
func complete(results []*reports.Result, ask func([]*reports.Result) ([]request, error), execute Executor) ([]*reports.Result, error) {
	results = slices.Clone(results)
	for {
		wanted, err := ask(results)
		if err != nil || wanted == nil {
			return results, err
		}
		batch := make([]spec.Run, len(wanted))
		for i, w := range wanted {
			batch[i] = w.run
		}
		done, err := execute(batch)
		done = append(done, make([]*reports.Result, len(batch)-len(done))...)
		for i, w := range wanted {
			results[w.of] = results[w.of].WithFollowUp(result.FollowUp{Changes: w.changes, Result: done[i]})
		}
		if err != nil || slices.Contains(done, nil) {
			return results, err
		}
	}
}

// Derive returns the follow-up of a run that has the given result. It writes no files, and keeps the load that a search has found.
func Derive(run *spec.Run, r *reports.Result, changes note.Changes) (spec.Run, error) {
	derived := run.Clone()
	if run.Peak {
		derived = spec.AtLoad(run, r.Peak.Clients)
	}
	derived.History, derived.DataDir = "", ""
	for _, c := range changes {
		switch c.Setting { // A run has either a duration or a number of requests.
		case "duration":
			derived.Requests, derived.RunLength = 0, settingtable.Default("run-length")
		case "requests":
			derived.Duration = 0
		}
		if err := derived.Set(c.Setting, c.Value); err != nil {
			return derived, fmt.Errorf("follow-up run with %v: %w", changes, err)
		}
	}
	if err := derived.Reconcile(); err != nil {
		return derived, fmt.Errorf("follow-up run with %v: %w", changes, err)
	}
	return derived, nil
}

// onModel returns an executor whose jobs use the model of Raft where it is exact.
func onModel(execute func([]pool.Job) ([]*reports.Result, error)) Executor {
	return func(runs []spec.Run) ([]*reports.Result, error) {
		jobs := pool.NewJobs(runs)
		for i := range jobs {
			jobs[i].Mode = pool.OnModel
		}
		return execute(jobs)
	}
}

// InProcess returns an executor for ForBounds that executes one job at a time in this process.
func InProcess(ctx context.Context, engine pool.Engine) func([]pool.Job) ([]*reports.Result, error) {
	return func(jobs []pool.Job) (results []*reports.Result, _ error) {
		for _, job := range jobs {
			r, err := engine.Execute(ctx, job, nil)
			if err = cmp.Or(err, ctx.Err()); err != nil {
				return results, err
			}
			results = append(results, r)
		}
		return results, nil
	}
}

// ForBounds returns the results of the runs with the follow-up runs that their verdicts on the bounds need. After an error, they
// have those that have finished. execute gets jobs that use the model of Raft where it is exact.
func ForBounds(bounds metric.Conjunction, runs []spec.Run, results []*reports.Result, execute func([]pool.Job) ([]*reports.Result, error)) ([]*reports.Result, error) {
	if len(bounds) == 0 {
		return results, nil
	}
	ask := func(results []*reports.Result) (wanted []request, _ error) {
		results = result.WithLosses(results)
		for _, bound := range bounds {
			check := regress.CheckThreshold(bound, results)
			for i, r := range results {
				for _, changes := range check.Of(r).Wanted {
					run, err := Derive(&runs[i], r, changes)
					if err != nil {
						return nil, err
					}
					// Several bounds often want the same run.
					if w := (request{i, changes, run}); !slices.ContainsFunc(wanted, w.equals) {
						wanted = append(wanted, w)
					}
				}
			}
		}
		return wanted, nil
	}
	results, err := complete(results, ask, onModel(execute))
	for _, r := range results {
		r.FollowUps = slices.DeleteFunc(r.FollowUps, func(f result.FollowUp) bool { return f.Result == nil || f.Result.Verdict == reports.VerdictCutShort })
	}
	return results, err
}
