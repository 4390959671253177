// Package webexperiment runs the web UI's experiments: sweeps, tuning and sensitivity analyses. It uses the planning,
// analysis and chart code of the command line, so both give the same numbers. Only the full build of the web UI's
// simulator includes it.
//
// The page starts one worker as the coordinator, and several that execute runs. It passes jobs and results between
// them without reading either:
//
//	page ─ start {link} ───────► coordinator ─► step {jobs}
//	page ─ execute {job} ──────► any worker ──► {result}
//	page ─ record {results} ───► coordinator ─► step {view, and the next jobs once all have results}
//	page ─ download {file} ────► coordinator ─► {data}
package webexperiment

import (
	"context"
	"encoding/json"
	"errors"

	"interleave/cmd/internal/webtext"
	"interleave/internal/base/message"
	"interleave/internal/experiment/pool"
	"interleave/reports"
	"interleave/sim"
)

// question is a request of the page. Ask determines which of the other fields apply.
type question struct {
	Ask     string         `json:"ask"`
	Link    string         `json:"link"`    // start
	Job     string         `json:"job"`     // execute
	Results map[int]string `json:"results"` // record: by the job's index in its batch
	File    string         `json:"file"`    // download
}

// Worker answers the questions that one web worker receives. The zero value is ready to use.
type Worker struct{ experiment *experiment }

// Answer answers a question in JSON with JSON: the answer, or an object with the field error. It returns false if
// the question is not about experiments. progress may be nil.
func (w *Worker) Answer(ctx context.Context, text string, progress func(done, total float64)) (string, bool) {
	var q question
	if json.Unmarshal([]byte(text), &q) != nil {
		return "", false
	}
	var answer any
	var err error
	switch {
	case q.Ask == "start":
		answer, err = w.start(q.Link)
	case q.Ask == "execute":
		answer, err = execute(ctx, q.Job, progress)
	case q.Ask != "record" && q.Ask != "download":
		return "", false
	case w.experiment == nil:
		err = errors.New("no experiment has been started")
	case q.Ask == "record":
		answer, err = w.experiment.record(q.Results)
	default:
		answer, err = w.experiment.download(ctx, q.File)
	}
	if err != nil {
		answer = map[string]string{"error": webtext.Error(err)}
	}
	encoded, err := json.Marshal(answer)
	if err != nil {
		panic("webexperiment: " + err.Error()) // All answers are plain data.
	}
	return string(encoded), true
}

func (w *Worker) start(link string) (*step, error) {
	if w.experiment != nil {
		w.experiment.stop()
	}
	var err error
	if w.experiment, err = newExperiment(link); err != nil {
		return nil, err
	}
	return w.experiment.advance()
}

// execution is the answer to execute. The result is a string, because JavaScript would round its 64-bit integers.
type execution struct {
	Result string `json:"result"`
}

func execute(ctx context.Context, text string, progress func(done, total float64)) (*execution, error) {
	var job pool.Job
	if err := json.Unmarshal([]byte(text), &job); err != nil {
		return nil, err
	}
	result, err := pool.Engine(sim.Run).Execute(ctx, job, func(done, total int64) {
		if progress != nil {
			progress(float64(done), float64(total))
		}
	})
	if err != nil {
		return nil, err
	}
	encoded, err := json.Marshal(executed{result, *result.Messages()})
	return &execution{string(encoded)}, err
}

// executed is a result on its way from a worker to the coordinator. The JSON of a result has only the command line's
// text, so its references to settings travel with it.
type executed struct {
	Result   *reports.Result `json:"result"`
	Messages message.Catalog `json:"messages,omitempty"`
}

func decodeResult(text string) (*reports.Result, error) {
	var e executed
	if err := json.Unmarshal([]byte(text), &e); err != nil {
		return nil, err
	}
	if e.Result == nil {
		return nil, errors.New("results: one has no result: want the answer to execute")
	}
	*e.Result.Messages() = e.Messages
	return e.Result, nil
}
