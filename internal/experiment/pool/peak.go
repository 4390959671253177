package pool

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"interleave/internal/base/units"
	"interleave/internal/experiment/loadsearch"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// peakFinder gives the jobs that ask for their peak a number of clients.
type peakFinder struct {
	searches map[string]*loadsearch.Peak // by Key
	// failed has, for a result that fails a check, its run.
	failed map[*reports.Result]spec.Run
}

// executeFunc executes jobs in a pool, with or without a store.
type executeFunc func(Pool, []Job) ([]*reports.Result, error)

// resolvePeaks returns the jobs, with each that asks for its peak at the load that a search finds. Jobs that differ only
// in their seed or length share a search. execute executes the runs of the searches.
func (p Pool) resolvePeaks(ctx context.Context, jobs []Job, execute executeFunc) ([]Job, error) {
	finder := peakFinder{map[string]*loadsearch.Peak{}, map[*reports.Result]spec.Run{}}
	var searches []*loadsearch.Search
	searchOf := make([]*loadsearch.Peak, len(jobs))
	for i := range jobs {
		if !jobs[i].Spec.Peak {
			continue
		}
		s, err := loadsearch.NewPeak(&jobs[i].Spec)
		if err != nil {
			return nil, err
		}
		key := s.Key()
		if finder.searches[key] == nil {
			finder.searches[key], searches = s, append(searches, &s.Search)
		}
		searchOf[i] = finder.searches[key]
	}
	if searches == nil {
		return jobs, nil
	}
	if err := finder.search(ctx, p, searches, execute); err != nil {
		return nil, err
	}
	jobs = slices.Clone(jobs)
	for i, s := range searchOf {
		if s != nil {
			finder.resolve(&jobs[i], s)
		}
	}
	return jobs, nil
}

// search completes the searches. The model of Raft executes their runs.
func (f peakFinder) search(ctx context.Context, p Pool, searches []*loadsearch.Search, execute executeFunc) error {
	status, shared := p.Log.(*Status)
	if !shared {
		status = NewStatus(p.Log)
		defer status.Stop()
	}
	p.Log, p.Isolate = status, false
	round := 0
	return loadsearch.Run(searches, func(runs []spec.Run, active int) ([]*reports.Result, error) {
		if round++; !shared {
			status.ShowStage("searching for peak load", fmt.Sprintf("%d of %s done, round %d", len(searches)-active, units.Plural(len(searches), "row"), round))
		}
		jobs := NewJobs(runs)
		for i := range jobs {
			if suitsModel(&runs[i]) {
				jobs[i].Mode = OnModel
			}
		}
		results, err := execute(p, jobs)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		for i, r := range results {
			if FailedCheck(r) {
				f.failed[r] = runs[i]
			}
		}
		return results, nil
	})
}

// resolve sets the load of a job. If a run of its search failed a check, the job repeats that run instead, so that the
// failure is reported like any other.
func (f peakFinder) resolve(j *Job, s *loadsearch.Peak) {
	peak := s.Outcome()
	peak.Command = j.Spec.Command()
	j.Spec, j.Peak = spec.AtLoad(&j.Spec, peak.Clients), &peak
	for _, r := range s.Results() {
		if run, failed := f.failed[r]; failed {
			j.Spec, peak.Clients, peak.Shape, peak.Limit, peak.Resource = run, run.Clients, result.PeakNone, "", ""
			return
		}
	}
}
