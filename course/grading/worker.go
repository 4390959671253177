package grading

import (
	"bytes"
	"context"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"interleave/course/assignment"
	"interleave/experiments/prototest"
	"interleave/internal/base/exit"
	"interleave/internal/base/layout"
	"interleave/internal/base/memlimit"
	"interleave/internal/base/userbug"
	"interleave/reports"
	"interleave/reports/render/suggest"
	"interleave/sim/pool"
	"interleave/sim/spec"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/external"
)

// WorkerFlag makes a worker process call Serve.
const WorkerFlag = "grade"

// maxMemory limits a submission. A protocol needs a few dozen megabytes.
const maxMemory = 1 * memlimit.GB

// request is what a worker grades. It travels as a gob, because a path need not be UTF-8.
type request struct {
	Assignment assignment.Source
	Search     property.Search
	Submission Submission
	File       external.Submission // unless it is registered
	Program    suggest.Program
	ForAuthor  bool // see Class
}

// message is a line from a worker, with one field set. The last one has Outcome or Error.
type message struct {
	Status  string            `json:",omitempty"`
	Result  *prototest.Result `json:",omitempty"`
	Outcome *outcome          `json:",omitempty"`
	Error   string            `json:",omitempty"` // why the submission cannot be graded here, which may be no fault of its own
}

// outcome is all that is learnt by executing a submission.
type outcome struct {
	Report *prototest.Report `json:"report"`
	// Reason names the first failure, if there is one.
	Reason string `json:"reason,omitempty"`
	// Conclusion is the text below the properties, with the marks of a layout.Styler.
	Conclusion string            `json:"conclusion"`
	Runs       []*reports.Result `json:"runs,omitempty"`
	// TimeLimit is set if the submission has exceeded it.
	TimeLimit time.Duration `json:"time_limit_ns,omitempty"`
}

var styler = layout.StylerFor(&layout.Styled{})

// reasonWidth limits the characters of a reason, which must fit a cell of a spreadsheet.
const reasonWidth = 10_000

func newOutcome(r *prototest.Report) *outcome {
	o := &outcome{Report: r, Conclusion: r.Conclusion(styler)}
	if !r.Passed {
		first := r.FirstFailure()
		o.Reason = first.Name + ": " + strings.TrimPrefix(first.Brief(reasonWidth), first.Name+": ")
	}
	return o
}

// notTested returns the outcome of a submission that has no results of its properties.
func notTested(s *Submission, name, why string) *outcome {
	return newOutcome(prototest.NotTested(s.ID, prototest.Result{Name: name, Detail: why}))
}

// Serve is the body of a worker process, which grades one submission. When in ends, it calls stop, which must end ctx.
func Serve(ctx context.Context, engine pool.Engine, in io.Reader, out io.Writer, stop func()) error {
	var r request
	var encoded []byte
	err := json.NewDecoder(in).Decode(&encoded)
	if err == nil {
		err = gob.NewDecoder(bytes.NewReader(encoded)).Decode(&r)
	}
	if err != nil {
		return exit.Badf("%s: %w", WorkerFlag, err)
	}
	go func() {
		_, _ = io.Copy(io.Discard, in) // An error ends the input too.
		stop()
	}()
	encoder := json.NewEncoder(out)
	o, err := r.grade(ctx, engine, func(m message) { _ = encoder.Encode(m) }) // The last write reports an error.
	switch {
	case ctx.Err() != nil:
		return exit.Interrupted("interrupted")
	case external.MachineFault() != nil && (err != nil || !o.Report.Passed):
		return encoder.Encode(message{Error: external.MachineFault().Error()})
	case err != nil:
		return encoder.Encode(message{Error: err.Error()})
	default:
		return encoder.Encode(message{Outcome: o})
	}
}

func (r *request) grade(ctx context.Context, engine pool.Engine, send func(message)) (*outcome, error) {
	a, err := r.Assignment.Parse()
	if err != nil {
		return nil, err
	}
	name := r.Submission.Path
	if !r.Submission.Registered {
		send(message{Status: "loading"})
		name, err = external.LoadSubmission(&r.File)
	}
	if bug, ok := errors.AsType[*userbug.Error](err); ok {
		return newOutcome(prototest.NotLoaded(r.Submission.Path, bug, r.Program)), nil
	} else if err != nil {
		return nil, err
	}
	t := &prototest.Test{
		Search: r.Search, Engine: engine, Program: r.Program,
		// Declarations matter only for performance.
		SuggestsDeclarations: r.ForAuthor && a.HasRuns(), StopsAtFailure: !r.ForAuthor,
		Progress: func(status string) { send(message{Status: status}) },
	}
	if t.Protocol, err = spec.ProtocolNamed(name); err != nil {
		return nil, err
	}
	simulation := a.Apply(ctx, t)
	report, err := t.Run(ctx, func(result prototest.Result) { send(message{Result: &result}) })
	if err != nil {
		return nil, err
	}
	o := newOutcome(report)
	if advice := a.Advice(report); advice != "" {
		var text layout.Text
		text.Wrap("", advice)
		o.Conclusion += "\n" + text.String()
	}
	o.Runs = simulation.Results
	return o, nil
}

// execute has a new worker grade the submission, and passes its other messages to progress. An error is not the
// submission's outcome, but a reason to try again. If the worker was interrupted, it is an exit.Interrupted.
func (r *request) execute(ctx context.Context, limit time.Duration, progress func(message)) (*outcome, error) {
	var encoded bytes.Buffer
	if err := gob.NewEncoder(&encoded).Encode(r); err != nil {
		return nil, err
	}
	text, _ := json.Marshal(encoded.Bytes()) // Bytes always have an encoding.
	p, err := pool.StartProcess(nil, "--"+WorkerFlag)
	if err != nil {
		return nil, err
	}
	clock := startClock(ctx, p, limit)
	p.Send(text)
	var last message
	status := "starting"
	for more := true; more && last.Outcome == nil && last.Error == ""; {
		if last, more = pool.Receive[message](p); last.Status != "" {
			status = last.Status
			clock.isFree.Store(status == prototest.StatusOfAdvice)
		}
		progress(last)
	}
	expired := clock.stop()
	exited := p.Wait()
	switch {
	case last.Outcome != nil:
		return last.Outcome, nil
	case last.Error != "":
		return nil, errors.New(last.Error)
	case ctx.Err() != nil:
		return nil, exit.Interrupted("interrupted")
	case errors.Is(expired, errOverloaded):
		return nil, fmt.Errorf("%w: repeat the command when it is less busy", expired)
	case errors.Is(expired, errTimeLimit):
		o := notTested(&r.Submission, "time-limit", fmt.Sprintf("it has taken more than %v, and was stopped while %s: --time-limit allows more", limit, status))
		o.TimeLimit = limit
		return o, nil
	default:
		return nil, fmt.Errorf("while %s: %w", status, p.Failure(exited))
	}
}
