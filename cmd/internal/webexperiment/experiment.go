package webexperiment

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"slices"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/live"
	"interleave/internal/base/message"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/search"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// plan is a validated experiment of any kind.
type plan struct {
	maxRuns int // 0 if the number of runs is not known in advance
	notes   []string
	run     func(search.Executor) (*outcome, error)
	// preview shows an incomplete batch, in which missing results are nil. It is optional, and may return nil.
	preview func([]*reports.Result) *outcome
}

var planners = map[string]func(*spec.Spec, weblink.Experiment) (*plan, error){
	"run": planSweep, "tune": planTuning, "sensitivity": planSensitivity,
}

// step is the coordinator's answer to start and record.
type step struct {
	Jobs    []job         `json:"jobs,omitempty"` // a new batch, in the order in which to execute it
	MaxRuns int           `json:"maxRuns"`
	View    *view         `json:"view,omitempty"`
	Done    bool          `json:"done"`
	Link    string        `json:"link"` // it has a digest once Done is set
	Command string        `json:"command"`
	Version string        `json:"version"`
	Same    live.Sameness `json:"same"` // how the results compare with those of the link that was opened
}

type job struct {
	Index int    `json:"index"` // in its batch
	Job   string `json:"job"`   // a pool.Job; the page caches results by this text, so it depends only on the run
}

// experiment executes a plan as a coroutine, which is suspended while the page executes a batch.
type experiment struct {
	plan    *plan
	kind    weblink.Experiment
	opened  live.Link // as the page gave it
	link    live.Link // in canonical form
	next    func() ([]pool.Job, bool)
	stop    func()
	notes   []message.Message // on the settings
	batch   []*reports.Result // nil for a job that has not finished
	digests []*reports.Result // of the earlier batches; they have no other field
	outcome *outcome
	err     error
}

func newExperiment(address string) (*experiment, error) {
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
	e.link, e.notes = live.LinkTo(s), s.NoteMessages()
	e.next, e.stop = iter.Pull(func(yield func([]pool.Job) bool) {
		e.outcome, e.err = e.plan.run(func(_ string, jobs []pool.Job) ([]*reports.Result, error) {
			if e.batch = make([]*reports.Result, len(jobs)); len(jobs) > 0 && !yield(jobs) {
				return nil, errors.New("stopped")
			}
			for _, r := range e.batch {
				e.digests = append(e.digests, &reports.Result{Digest: r.Digest})
			}
			return e.batch, nil
		})
	})
	return e, nil
}

// advance resumes the plan until it has another batch, or an outcome.
func (e *experiment) advance() (*step, error) {
	jobs, more := e.next()
	if e.err != nil {
		return nil, e.err
	}
	if !more {
		e.link, e.batch = e.link.Ran(e.digests), nil
		s := e.step(e.outcome)
		s.Done, s.Same = true, e.opened.Verdict(e.digests)
		return s, nil
	}
	s := e.step(nil)
	for _, i := range bySeed(jobs) {
		jobs[i].Part = "" // It differs between coordinators, and a browser writes no files.
		text, err := json.Marshal(jobs[i])
		if err != nil {
			return nil, err
		}
		s.Jobs = append(s.Jobs, job{i, string(text)})
	}
	return s, nil
}

// record stores results of the current batch.
func (e *experiment) record(results map[int]string) (*step, error) {
	for i, text := range results { // order: each has its own slot
		if i < 0 || i >= len(e.batch) {
			return nil, fmt.Errorf("results: %d is not allowed: want the index of one of the %d jobs", i, len(e.batch))
		}
		var err error
		if e.batch[i], err = decodeResult(text); err != nil {
			return nil, err
		}
	}
	switch {
	case !slices.Contains(e.batch, nil):
		return e.advance()
	case e.plan.preview != nil:
		return e.step(e.plan.preview(e.batch)), nil
	default:
		return e.step(nil), nil
	}
}

// step describes the experiment, with a view of o unless that is nil.
func (e *experiment) step(o *outcome) *step {
	var settings []weblink.Field
	for _, s := range e.link.Settings {
		settings = append(settings, weblink.Field(s))
	}
	s := &step{
		MaxRuns: e.plan.maxRuns, Version: sim.Version,
		Link:    weblink.Format(e.kind.Fields()) + "&" + e.link.String(),
		Command: weblink.Command(e.kind.Command, append(settings, e.kind.Flags...)),
	}
	if o != nil {
		s.View = o.view()
		s.View.Add(e.notes...)
		s.View.AddText(e.plan.notes...)
		s.View.AddText(o.notes...)
		s.View.AddResults(o.results)
	}
	return s
}

// file is the answer to download.
type file struct {
	Data []byte `json:"data"`
}

func (e *experiment) download(ctx context.Context, name string) (*file, error) {
	if e.outcome == nil {
		return nil, errors.New("the experiment has not finished")
	}
	data, err := e.outcome.file(ctx, name)
	return &file{data}, err
}
