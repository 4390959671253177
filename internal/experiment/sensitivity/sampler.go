package sensitivity

import (
	"fmt"
	"strconv"

	"interleave/internal/analysis/rank"
	"interleave/internal/experiment/pool"
	"interleave/internal/render/sensreport"
	"interleave/reports"
	"interleave/sim/rng"
	"interleave/sim/spec"
)

const (
	freshSeeds     = 8
	screeningSeeds = 6
	// replayEvery is one in how many runs is replayed on hashicorp/raft. An analysis has about a thousand.
	replayEvery = 100
	// Each value of --seed has a block of seeds, with the fresh ones first.
	seedsPerBlock, screeningOffset = 1000, 100
)

// sample names the runs of one row under one alternative, on the first seeds of a stage.
type sample struct {
	run   *spec.Run // with the window of simulate run
	stage stage
	seeds int
}

// stage selects the seeds and the measurement window of a sample.
type stage struct {
	fresh         bool
	minimumWindow bool // an automatic window is replaced by its minimum
}

var (
	screening = stage{minimumWindow: true}
	fresh     = stage{fresh: true}
	// freshMinimum is enough to confirm a very large lead, whose runs of full length would be the slowest.
	freshMinimum = stage{fresh: true, minimumWindow: true}
)

// sampler executes samples, and each distinct run only once.
type sampler struct {
	spec    *spec.Spec
	by      rank.By
	block   rng.Seed
	execute Executor
	modes   pool.SearchModes

	results           map[string]*reports.Result // by identity
	executed, onModel int
	failures          []sensreport.Failure
}

func newSampler(s *spec.Spec, by rank.By, seed rng.Seed) *sampler {
	return &sampler{spec: s, by: by, block: seed * seedsPerBlock, modes: pool.SearchModes{Every: replayEvery}, results: map[string]*reports.Result{}}
}

// freshRange returns the fresh seeds as a value of --seed.
func (l *sampler) freshRange() string { return fmt.Sprintf("%d..%d", l.block+1, l.block+freshSeeds) }

// vary returns the run that simulate run would execute for a row with further flags, on the fresh seeds.
func (l *sampler) vary(base *spec.Run, changes []spec.Change) (spec.Run, error) {
	method := []spec.Change{{Setting: "seed", Value: l.freshRange()}}
	if l.by.Metric().Total && base.ExtendsRequests() { // totals are comparable only over equal lengths
		method = append(method, spec.Change{Setting: "requests", Value: strconv.Itoa(base.Requests)})
	}
	return l.spec.Vary(base, append(method, changes...)...)
}

func (l *sampler) runsOf(s sample) []spec.Run {
	r, first := s.run.Clone(), l.block+1
	if !s.stage.fresh {
		first += screeningOffset
	}
	if s.stage.minimumWindow && r.ExtendsRequests() {
		_ = r.Set("requests", strconv.Itoa(r.Requests)) // a valid count, which is then not extended
		_ = r.Set("run-length", "single")
	}
	runs := make([]spec.Run, s.seeds)
	for i := range runs {
		runs[i] = r.Clone()
		runs[i].Seed = first + rng.Seed(i)
	}
	return runs
}

// measure executes the runs of the samples that have no result yet.
func (l *sampler) measure(purpose string, samples []sample) error {
	var missing []spec.Run
	for _, s := range samples {
		for _, r := range l.runsOf(s) {
			id := r.Identity()
			if _, known := l.results[id]; !known {
				l.results[id], missing = nil, append(missing, r)
			}
		}
	}
	if missing == nil {
		return nil
	}
	jobs := pool.NewJobs(missing)
	if l.spec.Texts("replication") == nil {
		for i := range jobs {
			jobs[i].Mode = l.modes.Of(&missing[i])
		}
	}
	results, err := l.execute(purpose, jobs)
	if err != nil {
		return err
	}
	for i, r := range results {
		l.record(&missing[i], r)
	}
	return nil
}

func (l *sampler) record(run *spec.Run, r *reports.Result) {
	l.results[run.Identity()] = r
	l.executed++
	if r.RaftModel {
		l.onModel++
	}
	if pool.FailedCheck(r) {
		l.failures = append(l.failures, sensreport.Failure{Verdict: string(r.Verdict), Command: pool.FailureCommand(*run, r)})
	}
}

// variant returns the results of a sample. REQUIRES: it has been measured.
func (l *sampler) variant(name string, s sample) *rank.Variant {
	var results []*reports.Result
	for _, r := range l.runsOf(s) {
		results = append(results, l.results[r.Identity()])
	}
	return rank.NewVariant(name, l.by, results)
}
