// Package webexperiment runs the web UI's experiments: sweeps, searches for peak load, tuning and sensitivity analyses.
// It uses the planning, analysis and chart code of the command line, so both give the same numbers and files.
//
// The page starts one worker as the coordinator, and several that execute runs. It passes jobs and results between
// them without reading either:
//
//	page ─ start {link} ───────► coordinator ─► step {jobs}
//	page ─ execute {job} ──────► any worker ──► {result}
//	page ─ record {results} ───► coordinator ─► step {view, and the next jobs once all have results}
//	page ─ download {file} ────► coordinator ─► {data}
//	page ─ request {victim} ───► any worker ──► the attempts of a starved request
package webexperiment

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webresult"
	"interleave/sim"
	"interleave/sim/pool"
)

// StartData is what the view shows before the simulator has loaded.
type StartData struct {
	Link  string `json:"link"`  // of the default experiment
	First step   `json:"first"` // its first step, without the jobs; on the static site, its last
}

// Start computes the StartData.
func Start(ctx context.Context) (*StartData, error) {
	var c coordinator
	first, err := c.start(ctx, startParams{Link: weblink.DefaultExperiment}, nil)
	if err != nil {
		return nil, err
	}
	c.experiment.stop()
	first.Jobs = nil
	return &StartData{weblink.DefaultExperiment, *first}, nil
}

// StaticStart is Start for the static site. It executes the default experiment, which takes a browser half a minute.
func StaticStart(ctx context.Context) (*StartData, error) {
	var c coordinator
	s, err := c.start(ctx, startParams{Link: weblink.DefaultExperiment}, nil)
	for err == nil && !s.Done {
		var finished []finishedJob
		for _, j := range s.Jobs {
			e, err := execute(ctx, executeParams{j.Job}, nil)
			if err := cmp.Or(ctx.Err(), err); err != nil {
				c.experiment.stop()
				return nil, err
			}
			finished = append(finished, finishedJob{j.Index, e.Result})
		}
		s, err = c.experiment.record(finished)
	}
	if err != nil {
		return nil, err
	}
	return &StartData{weblink.DefaultExperiment, *s}, nil
}

// Methods returns the methods that the view calls.
func Methods() []webapi.Method {
	var c coordinator
	return []webapi.Method{
		webapi.NewMethod("experiment.start", c.start),
		webapi.NewMethod("experiment.execute", execute),
		webapi.NewMethod("experiment.record", c.record),
		webapi.NewMethod("experiment.download", c.download),
		webapi.NewMethod("experiment.request", describeVictim),
	}
}

// coordinator holds the last experiment that was started on a worker.
type coordinator struct{ experiment *experiment }

type startParams struct {
	Link string `json:"link"`
	Why  bool   `json:"why,omitempty"` // a sweep goes on to explain its leads
}

func (c *coordinator) start(_ context.Context, p startParams, _ webapi.Progress) (*step, error) {
	if c.experiment != nil {
		c.experiment.stop()
	}
	var err error
	if c.experiment, err = newExperiment(p.Link, p.Why); err != nil {
		return nil, err
	}
	return c.experiment.advance()
}

type recordParams struct {
	Results []finishedJob `json:"results"`
}

type finishedJob struct {
	Index  int    `json:"index"`  // in its batch
	Result string `json:"result"` // see package webresult
}

func (c *coordinator) record(_ context.Context, p recordParams, _ webapi.Progress) (*step, error) {
	if c.experiment == nil {
		return nil, errors.New("no experiment has been started")
	}
	return c.experiment.record(p.Results)
}

type downloadParams struct {
	File string `json:"file"`
}

type fileContent struct {
	Data []byte `json:"data"`
}

func (c *coordinator) download(ctx context.Context, p downloadParams, _ webapi.Progress) (*fileContent, error) {
	if c.experiment == nil || c.experiment.outcome == nil {
		return nil, errors.New("there is no finished experiment: run it again")
	}
	data, err := c.experiment.outcome.file(ctx, p.File)
	return &fileContent{data}, err
}

type executeParams struct {
	Job string `json:"job"`
}

type execution struct {
	Result string `json:"result"` // see package webresult
}

func execute(ctx context.Context, p executeParams, _ webapi.Progress) (*execution, error) {
	var job pool.Job
	if err := json.Unmarshal([]byte(p.Job), &job); err != nil {
		return nil, err
	}
	job = pool.Job{Spec: job.Spec, Mode: job.Mode, Peak: job.Peak, Request: job.Request} // The other fields name the command line's files.
	result, err := pool.Engine(sim.Run).Execute(ctx, job, func(_, _ int64) {})
	if err != nil {
		return nil, err
	}
	encoded, err := webresult.Encode(result)
	return &execution{encoded}, err
}
