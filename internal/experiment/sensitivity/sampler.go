package sensitivity

import (
	"fmt"
	"strconv"

	"interleave/internal/analysis/rank"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/search"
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
	spec  *spec.Spec
	by    rank.By
	block rng.Seed
	runs  search.Sampler

	executed, onModel int
	failures          []sensreport.Failure
}

func newSampler(s *spec.Spec, by rank.By, seed rng.Seed) *sampler {
	return &sampler{spec: s, by: by, block: seed * seedsPerBlock}
}

// reset prepares for the next question. No run belongs to two questions.
func (l *sampler) reset(execute search.Executor) {
	l.runs = search.Sampler{Execute: execute, Modes: pool.SearchModes{Every: replayEvery}}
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
	for _, s := range samples {
		l.runs.Add(l.spec, l.runsOf(s)...)
	}
	jobs, err := l.runs.Measure(purpose)
	for _, j := range jobs {
		l.record(&j.Spec, l.runs.Results(j.Spec)[0])
	}
	return err
}

func (l *sampler) record(run *spec.Run, r *reports.Result) {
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
	return rank.NewVariant(name, l.by, l.runs.Results(l.runsOf(s)...))
}
