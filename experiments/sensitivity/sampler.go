package sensitivity

import (
	"cmp"
	"fmt"
	"strconv"
	"time"

	"interleave/experiments/search"
	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

const (
	freshSeeds     = 8
	screeningSeeds = 6
	// replayEvery is one in how many runs is replayed on hashicorp/raft. An analysis has about a thousand.
	replayEvery = 100
	// Each value of --seed has a block of seeds, with the fresh ones first.
	seedsPerBlock, screeningOffset = 1000, 100

	// A short window has shortRequests requests, or shortRequestsPerClient for each client if that is more. Its
	// warm-up starts from shortWarmup, and is extended by the usual rules.
	shortRequests, shortRequestsPerClient = 2000, 10
	shortWarmup                           = 100 * time.Millisecond
)

// sample names the runs of one row under one alternative, on the first seeds of a stage.
type sample struct {
	run   *spec.Run // with the window of simulate run
	stage stage
	seeds int
}

// series identifies the samples that differ only in their number of seeds.
type series struct {
	run   *spec.Run
	stage stage
}

func (s sample) series() series { return series{s.run, s.stage} }

// stage selects the seeds and the measurement window of a sample.
type stage struct {
	fresh bool
	short bool // an automatic window is replaced by a short one
}

var (
	screening = stage{short: true}
	fresh     = stage{fresh: true}
	// freshShort is enough to confirm a large lead, whose runs of full length would be the slowest.
	freshShort = stage{fresh: true, short: true}
)

// sampler executes samples, and each distinct run only once.
type sampler struct {
	spec    *spec.Spec
	by      rank.By
	block   rng.Seed
	runs    search.Sampler
	results map[series][]*reports.Result // in the order of the seeds
	peaks   map[string]*result.Peak      // by the identity of a sample's run that asks for its peak

	executed, onModel int
	failures          []sensreport.Failure
}

func newSampler(s *spec.Spec, by rank.By, seed rng.Seed) *sampler {
	return &sampler{spec: s, by: by, block: seed * seedsPerBlock}
}

// reset prepares for the next question. No run belongs to two questions.
func (l *sampler) reset(execute search.Executor) {
	l.runs = search.Sampler{Execute: execute, Modes: pool.SearchModes{Every: replayEvery}}
	l.results, l.peaks = map[series][]*reports.Result{}, map[string]*result.Peak{}
}

// freshRange returns the fresh seeds as a value of --seed.
func (l *sampler) freshRange() string { return fmt.Sprintf("%d..%d", l.block+1, l.block+freshSeeds) }

// vary returns the run that simulate run would execute for a row with further flags, on the fresh seeds.
func (l *sampler) vary(base *spec.Run, changes []spec.Change) (spec.Run, error) {
	method := []spec.Change{{Setting: "seed", Value: l.freshRange()}}
	if l.by.Metric().Total && base.Length().ExtendsRequests() { // totals are comparable only over equal lengths
		method = append(method, spec.Change{Setting: "requests", Value: strconv.Itoa(base.Requests)})
	}
	varied, err := l.spec.Vary(base, append(method, changes...)...)
	return varied, cmp.Or(err, sim.CheckTimestamps(&varied))
}

// missingRuns returns the runs of a sample whose results its series lacks. REQUIRES: if it asks for its peak, findPeaks
// has found it.
func (l *sampler) missingRuns(s sample) (runs []spec.Run) {
	r, first := s.run.Clone(), l.block+1
	if r.Peak {
		r = spec.AtLoad(&r, l.peaks[r.Identity()].Clients)
	}
	if !s.stage.fresh {
		first += screeningOffset
	}
	if s.stage.short && r.Length().ExtendsRequests() {
		shorten(&r)
	}
	for i := len(l.results[s.series()]); i < s.seeds; i++ {
		r.Seed = first + rng.Seed(i)
		runs = append(runs, r.Clone())
	}
	return runs
}

// shorten replaces the automatic window of a run by a short one. All the values that it sets are valid.
func shorten(r *spec.Run) {
	requests, extend := shortRequests, "none"
	if r.Rate == 0 {
		requests = max(requests, shortRequestsPerClient*r.Clients)
	}
	if r.Length().ExtendsWarmup() {
		r.Warmup, extend = min(r.Warmup, shortWarmup), "warmup"
	}
	r.Requests = min(r.Requests, requests)
	_ = r.Set("extend", extend)
	_ = r.Set("run-length", "single")
}

// measure executes the runs of the samples that have no result yet.
func (l *sampler) measure(purpose string, samples []sample) error {
	if err := l.findPeaks(purpose, samples); err != nil {
		return err
	}
	for _, s := range samples {
		l.runs.Add(l.spec, l.missingRuns(s)...)
	}
	if err := l.execute(purpose); err != nil {
		return err
	}
	for _, s := range samples {
		for _, r := range l.runs.Results(l.missingRuns(s)...) {
			if s.run.Peak {
				r = r.AtPeak(*l.peaks[s.run.Identity()]).AskedFor(spec.RequestOf(s.run))
			}
			l.results[s.series()] = append(l.results[s.series()], r)
		}
	}
	return nil
}

// findPeaks executes each run that asks for its peak once, which makes the executor search for it. The samples then
// have that number of clients, so that later batches do not repeat the search, and their windows suit the load.
func (l *sampler) findPeaks(purpose string, samples []sample) error {
	var runs []spec.Run
	for _, s := range samples {
		if s.run.Peak {
			runs = append(runs, *s.run)
		}
	}
	l.runs.Add(l.spec, runs...)
	if err := l.execute(purpose + " (peak load)"); err != nil {
		return err
	}
	for i, r := range l.runs.Results(runs...) {
		l.peaks[runs[i].Identity()] = r.Peak
	}
	return nil
}

// execute executes the runs that have been added to l.runs.
func (l *sampler) execute(purpose string) error {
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
	return rank.NewVariant(name, l.by, l.results[s.series()][:s.seeds:s.seeds])
}
