package pool

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"strings"

	"interleave/internal/base/exit"
	"interleave/reports"
)

var errNoResult = errors.New("no result")

// worker is a process that carries out one job after another. It is started for the first
// one, and again after one that it did not survive.
type worker struct {
	process *Process // nil: there is none
}

// Execute implements Executor. The end of ctx stops the process.
func (w *worker) Execute(ctx context.Context, j Job, progress func(done, total int64)) (*reports.Result, error) {
	input, err := json.Marshal(j)
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	if w.process == nil {
		if w.process, err = StartProcess(nil); err != nil {
			return nil, err
		}
	}
	p := w.process
	p.Send(input)
	detach := context.AfterFunc(ctx, p.Stop)
	defer detach()
	last := w.lastReport(progress)
	result := last.Result
	if result != nil && result.Verdict != reports.VerdictCutShort && detach() {
		return result, nil
	}
	if last.Hung {
		p.Stop() // The abandoned run might keep the process from exiting.
	}
	err = w.end()
	j.removeParts() // of a worker that was killed
	said, code := p.lastWords, p.cmd.ProcessState.ExitCode()
	switch shortage := workerShortage(said); {
	case result != nil:
		return result, nil
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case last.Hung:
		return nil, ErrHang
	case shortage != nil:
		return nil, withCommand(exit.Bad(shortage), j.Spec.Command())
	case code == exit.BadInput && strings.HasPrefix(said, "simulate: "): // a panic also exits with 2
		return nil, exit.Bad(errors.New(firstLines(said)))
	case code == exit.Failed && strings.HasPrefix(said, "simulate: "): // on Windows, a killed process also exits with 1
		// An error of the run's, with its command: no break-down.
		text := firstLines(said)
		return nil, &JobError{cmp.Or(last.Cause, text), errors.New(text)}
	}
	return nil, withCommand(p.Failure(err), j.Spec.Command())
}

// lastReport reads reports up to the one with the job's result or the cause of its failure. It returns the zero report
// if the worker exits without either.
func (w *worker) lastReport(progress func(done, total int64)) report {
	for {
		r, ok := Receive[report](w.process)
		if !ok || r.Result != nil || r.Cause != "" || r.Hung {
			return r
		}
		if progress != nil {
			progress(r.Done, r.Total)
		}
	}
}

// end ends the process, if there is one, and returns how it ended.
func (w *worker) end() error {
	p := w.process
	if p == nil {
		return nil
	}
	w.process = nil
	return p.Wait()
}

// Close implements Executor.
func (w *worker) Close() { _ = w.end() }
