package pool

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim/pool/loadsearch"
	"interleave/sim/spec"
)

// PeakStage names the searches for peak load in a progress display.
const PeakStage = "searching for peak load"

// ProbeExecutor returns the result of each run of one round of the searches for peak load, in order. progress says how
// far the searches are.
type ProbeExecutor func(progress string, probes []Job) ([]*reports.Result, error)

// ResolvePeaks returns the jobs, with each that asks for its peak at the load that a search finds. Jobs that differ only
// in their seed or length share a search. Before the first round, a non-nil onStart receives the search of each job, or
// nil for a job without one.
func ResolvePeaks(jobs []Job, execute ProbeExecutor, onStart func([]*loadsearch.Peak)) ([]Job, error) {
	var searches []*loadsearch.Peak
	jobsOf := map[string][]int{} // by the Key of their search
	for i := range jobs {
		if !jobs[i].Spec.Peak {
			continue
		}
		s, err := loadsearch.NewPeak(&jobs[i].Spec)
		if err != nil {
			return nil, err
		}
		key := s.Key()
		if jobsOf[key] == nil {
			searches = append(searches, s)
		}
		jobsOf[key] = append(jobsOf[key], i)
	}
	if onStart != nil {
		byJob := make([]*loadsearch.Peak, len(jobs))
		for _, s := range searches {
			for _, i := range jobsOf[s.Key()] {
				byJob[i] = s
			}
		}
		onStart(byJob)
	}
	failed, err := runPeakSearches(searches, execute)
	if err != nil {
		return nil, err
	}
	jobs = slices.Clone(jobs)
	for _, s := range searches {
		peak, failure := s.Outcome(), failed.firstOf(s)
		for _, i := range jobsOf[s.Key()] {
			jobs[i].setPeak(peak, failure)
		}
	}
	return jobs, nil
}

// failedProbes has, for each result that fails a check, its run.
type failedProbes map[*reports.Result]*spec.Run

// firstOf returns the failed run of a search with the lowest load, or nil.
func (f failedProbes) firstOf(s *loadsearch.Peak) *spec.Run {
	for _, r := range s.Results() {
		if f[r] != nil {
			return f[r]
		}
	}
	return nil
}

// runPeakSearches completes the searches. The model of Raft executes their runs.
func runPeakSearches(peaks []*loadsearch.Peak, execute ProbeExecutor) (failedProbes, error) {
	var searches []*loadsearch.Search
	for _, p := range peaks {
		searches = append(searches, &p.Search)
	}
	failed, round := failedProbes{}, 0
	return failed, loadsearch.Run(searches, func(runs []spec.Run, active int) ([]*reports.Result, error) {
		round++
		jobs := NewJobs(runs)
		for i := range jobs {
			if suitsModel(&runs[i]) {
				jobs[i].Mode = OnModel
			}
		}
		results, err := execute(fmt.Sprintf("%d of %s done, round %d", len(searches)-active, units.Plural(len(searches), "row"), round), jobs)
		if err != nil {
			return nil, err
		}
		for i, r := range results {
			if FailedCheck(r) {
				failed[r] = &runs[i]
			}
		}
		return results, nil
	})
}

// setPeak sets the load of a job. If a run of its search failed a check, the job repeats that run instead, so that the
// failure is reported like any other.
func (j *Job) setPeak(peak result.Peak, failure *spec.Run) {
	peak.Command = j.Spec.Command()
	j.Spec, j.Peak = spec.AtLoad(&j.Spec, peak.Clients), &peak
	if failure != nil {
		j.Spec, peak.Clients, peak.Shape, peak.Limit, peak.Resource = *failure, failure.Clients, result.PeakNone, "", ""
	}
}

// executeFunc executes jobs in a pool, with or without a store.
type executeFunc func(Pool, []Job) ([]*reports.Result, error)

// resolvePeaks is ResolvePeaks with a display of its progress. execute executes the runs of the searches.
func (p Pool) resolvePeaks(ctx context.Context, jobs []Job, execute executeFunc) ([]Job, error) {
	if !slices.ContainsFunc(jobs, func(j Job) bool { return j.Spec.Peak }) {
		return jobs, nil
	}
	status, shared := p.Log.(*Status)
	if !shared {
		status = NewStatus(p.Log)
		defer status.Stop()
	}
	p.Log, p.Isolate = status, false
	return ResolvePeaks(jobs, func(progress string, probes []Job) ([]*reports.Result, error) {
		if !shared { // The rounds are many and short, so the rows say more than the runs of one.
			status.ShowStage(PeakStage, progress)
		}
		results, err := execute(p, probes)
		return results, cmp.Or(err, ctx.Err())
	}, nil)
}
