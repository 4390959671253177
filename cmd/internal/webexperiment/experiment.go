package webexperiment

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"slices"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webresult"
	"interleave/experiments/search"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/render/prose"
	"interleave/sim/pool"
	"interleave/sim/pool/loadsearch"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// plan is a validated experiment of any kind.
type plan struct {
	maxRuns int // 0 if the number of runs is not known in advance
	run     func(search.Executor) (*outcome, error)
	preview func(progress) *view // returns what to show until run returns
	// explain is nil unless the plan is a sweep. It may follow run, and returns an outcome that also has the causes of the leads,
	// and the results with their controls.
	explain func(search.Executor) (*outcome, []*reports.Result, error)
}

// progress is how far the jobs that a plan waits for have got.
type progress struct {
	// results has nil for an unfinished job. It is empty until the searches for peak load have ended.
	results []*reports.Result
	// searches has nil for a job that does not ask for its peak load.
	searches []*loadsearch.Peak
}

var planners = map[string]func(*spec.Spec, weblink.Experiment) (*plan, error){
	"run": planSweep, "tune": planTuning, "sensitivity": planSensitivity,
}

// step is the coordinator's answer to start and record.
type step struct {
	Jobs  []job  `json:"jobs"` // a new batch, in the order in which to execute it
	Done  bool   `json:"done"`
	View  view   `json:"view"`
	Stage string `json:"stage"` // what the batch is for
	Count string `json:"count"` // says how many runs have finished
	// Fraction is the share of the runs that have finished, or 0 if their number is unknown. A run in progress does not
	// count, because it may extend itself or be repeated on hashicorp/raft.
	Fraction float64 `json:"fraction"`

	Link         string  `json:"link"` // in canonical form; it has a digest once Done is set
	Command      string  `json:"command"`
	Reproduction *remark `json:"reproduction,omitzero"` // compares the results with the digest of the link that was opened
}

type job struct {
	Index int    `json:"index"` // in its batch
	Job   string `json:"job"`   // a pool.Job; the page caches results by this text, so it depends only on the run
}

// batch is a list of jobs that the plan waits for.
type batch struct {
	stage   string
	jobs    []pool.Job
	results []*reports.Result // nil for a job that has not finished
	purpose purpose
}

// purpose says what the runs of a batch are for.
type purpose int

const (
	forResults  purpose = iota
	forPeaks            // They search for peak load.
	forControls         // They explain the results, and do not count for the digest of the link.
)

// experiment executes a plan as a coroutine, which is suspended while the page executes a batch.
type experiment struct {
	plan   *plan
	kind   weblink.Experiment
	opened live.Link         // as the page gave it
	link   live.Link         // in canonical form
	notes  []message.Message // on the settings

	next     func() (batch, bool)
	stop     func()
	batch    batch
	searches []*loadsearch.Peak // of the jobs that the plan waits for
	finished int                // the runs of the earlier batches
	digests  []*reports.Result  // of those runs, except for probes and controls; they have no other field
	archive  *archive
	outcome  *outcome
	err      error
}

func newExperiment(address string, explains bool) (*experiment, error) {
	e := &experiment{}
	var err error
	if e.opened, err = live.ParseLink(address); err != nil {
		return nil, err
	}
	fields, _ := weblink.Parse(address) // ParseLink has validated the fields.
	e.kind, _ = weblink.ExperimentOf(fields)
	s, err := e.opened.Spec()
	if err != nil {
		return nil, err
	}
	if e.plan, err = planners[e.kind.Command](s, e.kind); err != nil {
		return nil, err
	}
	if e.kind.Command == "run" {
		e.kind.Flags = nil // The metric of a sweep only selects a map, and the page can select another.
	}
	e.link, e.notes = e.canonicalLink(s), s.Provenance().Notes
	e.archive = newArchive(e.opened)
	e.next, e.stop = iter.Pull(func(yield func(batch) bool) {
		follow := func(searches []*loadsearch.Peak) { e.searches = searches }
		probe := e.archive.keeping(store.ProbesDir, e.executor(yield, forPeaks))
		execute := search.WithPeaks(e.executor(yield, forResults), probe, follow)
		e.outcome, e.err = e.plan.run(e.archive.keeping(".", execute))
		if e.err == nil && explains && e.plan.explain != nil {
			var followed []*reports.Result
			e.outcome, followed, e.err = e.plan.explain(e.executor(yield, forControls))
			e.archive.update(followed)
		}
	})
	return e, nil
}

// canonicalLink returns the shortest link that repeats the experiment. A search does not vary a setting that is given,
// so its link keeps even those that have their default value.
func (e *experiment) canonicalLink(s *spec.Spec) live.Link {
	link := live.LinkTo(s)
	if e.kind.Command == "run" {
		return link
	}
	for _, given := range e.opened.Settings {
		listed := slices.ContainsFunc(link.Settings, func(other live.Setting) bool { return other.Name == given.Name })
		if !listed && s.AtDefault(given.Name) {
			link.Settings = append(link.Settings, given)
		}
	}
	return link
}

// executor returns the executor that suspends the plan until the page has executed the jobs.
func (e *experiment) executor(yield func(batch) bool, p purpose) search.Executor {
	return func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		results := make([]*reports.Result, len(jobs))
		if len(jobs) > 0 && !yield(batch{stage, jobs, results, p}) {
			return nil, errors.New("stopped")
		}
		if e.finished += len(jobs); p == forResults {
			for _, r := range results {
				e.digests = append(e.digests, &reports.Result{Digest: r.Digest})
			}
		}
		return results, nil
	}
}

// advance resumes the plan until it has another batch, or an outcome.
func (e *experiment) advance() (*step, error) {
	var more bool
	if e.batch, more = e.next(); e.err != nil {
		return nil, e.err
	}
	if !more {
		e.link = e.link.Ran(e.digests)
		e.archive.offerIn(e.outcome, e.link.Digest)
		e.outcome.Add(e.notes...)
		s := e.step(&e.outcome.view)
		s.Done, s.Reproduction = true, e.reproduction()
		return s, nil
	}
	s := e.preview()
	for _, i := range executionOrder(e.batch.jobs) {
		j := e.batch.jobs[i]
		j.Part = "" // It differs between coordinators, and a browser writes no files.
		text, err := json.Marshal(j)
		if err != nil {
			return nil, err
		}
		s.Jobs = append(s.Jobs, job{i, string(text)})
	}
	return s, nil
}

// executionOrder returns the indexes of jobs, ordered by seed, so that a chart has all its points early. The two ends
// of a sweep come first, because they tend to determine its axes. A replay on hashicorp/raft takes several times as long
// as another run, so it must not come last.
func executionOrder(jobs []pool.Job) []int {
	order := make([]int, len(jobs))
	for i := range order {
		order[i] = i
	}
	pass := func(i int) uint64 {
		switch {
		case i == 0, i == len(jobs)-1:
			return 0
		case jobs[i].Mode == pool.OnBoth:
			return uint64(jobs[0].Spec.Seed) + 1
		default:
			return uint64(jobs[i].Spec.Seed) + 1
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(pass(a), pass(b)) })
	return order
}

// record stores results of the current batch.
func (e *experiment) record(finished []finishedJob) (*step, error) {
	results := e.batch.results
	for _, f := range finished {
		if f.Index < 0 || f.Index >= len(results) {
			return nil, fmt.Errorf("results: %d is not allowed: want the index of one of the %d jobs", f.Index, len(results))
		}
		var err error
		if results[f.Index], err = webresult.Decode(f.Result); err != nil {
			return nil, err
		}
	}
	if slices.Contains(results, nil) {
		return e.preview(), nil
	}
	return e.advance()
}

// preview returns the step of an incomplete batch.
func (e *experiment) preview() *step {
	p := progress{searches: e.searches}
	if e.batch.purpose == forResults {
		p.results = e.batch.results
	}
	var s *step
	if e.batch.purpose == forControls {
		s = e.step(&e.outcome.view)
	} else {
		s = e.step(e.plan.preview(p))
	}
	s.Stage = prose.Capitalized(cmp.Or(e.batch.stage, "simulating"))
	if e.batch.purpose == forPeaks {
		s.Stage = "Searching for peak load"
	}
	done := e.finished
	for _, r := range e.batch.results {
		if r != nil {
			done++
		}
	}
	total := e.plan.maxRuns
	if total == 0 || total < e.finished+len(e.batch.jobs) { // Further seeds and controls are not in the plan.
		s.Count = units.Plural(done, "run") + " finished"
		return s
	}
	bound := ""
	if total > e.finished+len(e.batch.jobs) {
		bound = "at most "
	}
	s.Count = fmt.Sprintf("%d of %s%s finished", done, bound, units.Plural(total, "run"))
	s.Fraction = float64(done) / float64(total)
	return s
}

func (e *experiment) step(v *view) *step {
	var settings []weblink.Field
	for _, s := range e.link.Settings {
		settings = append(settings, weblink.Field(s))
	}
	return &step{
		View:    *v,
		Link:    weblink.Format(e.kind.Fields()) + "&" + e.link.String(),
		Command: weblink.Command(e.kind.Command, append(settings, e.kind.Flags...)),
	}
}

// reproduction returns nil if the link that was opened has no digest.
func (e *experiment) reproduction() *remark {
	switch e.opened.Verdict(e.digests) {
	case live.Same:
		return &remark{"The results match the link exactly.", toneGood}
	case live.OtherVersion, live.Different:
		return &remark{e.opened.Difference(e.digests), toneBad}
	default:
		return nil
	}
}
