package pool

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/outdir"
	"interleave/internal/base/protofile"
	"interleave/internal/base/userbug"
	"interleave/reports"
	"interleave/reports/analysis/settings"
	"interleave/reports/render/suggest"
	"interleave/reports/result"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// Job is one run with where its files go, as it is given to a worker process.
type Job struct {
	Spec    spec.Run `json:"spec"`
	Mode    Mode     `json:"mode,omitempty"`
	DataDir string   `json:"data-dir,omitempty"`
	History string   `json:"history,omitempty"`
	Trace   string   `json:"trace,omitempty"`  // what the digest covers, in lines
	Events  string   `json:"events,omitempty"` // who did what when; see timeline.Trace
	Part    string   `json:"part"`             // see atomicfile.PartName
	Wall    bool     `json:"wall,omitempty"`
	Kept    string   `json:"kept,omitempty"`  // file that keeps the result, with the build that made it
	Build   string   `json:"build,omitempty"` // the build that Kept names
	// Limit, unless it is 0, is how long the run may compute or be blocked before it fails with ErrHang. Time in which it
	// waits for a CPU does not count.
	Limit time.Duration `json:"limit,omitempty"`
	// Peak is attached to the result. The pool sets it once it has found the load of a run that asks for its peak.
	Peak *result.Peak `json:"peak,omitempty"`
	// Request, if it is set, becomes that of the result. Spec alone would lose it: its JSON does not say which settings
	// were given, and a search for the peak replaces it by the run at one load.
	Request *settings.Request `json:"request,omitempty"`
}

// NewJob returns the job of r, with the files that r names.
func NewJob(r spec.Run) Job {
	return Job{Spec: r, Request: new(spec.RequestOf(&r)), DataDir: r.DataDir, History: r.History, Part: atomicfile.OwnPart}
}

// NewJobs returns the job of each run.
func NewJobs(runs []spec.Run) []Job {
	jobs := make([]Job, len(runs))
	for i, r := range runs {
		jobs[i] = NewJob(r)
	}
	return jobs
}

// Engine executes one run: sim.Run, or a substitute in tests. As an Executor it runs jobs in this
// process.
type Engine func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error)

// Close implements Executor.
func (Engine) Close() {}

// JobError is the error of a job that produced no result. Its text includes the command of the run.
type JobError struct {
	Cause string // what went wrong, without the command; after a panic, it ends with the stack trace
	err   error
}

// Error implements error.
func (e *JobError) Error() string { return e.err.Error() }

// Unwrap returns the error with the command.
func (e *JobError) Unwrap() error { return e.err }

// withCommand returns the JobError for an error of the run that command repeats.
func withCommand(err error, command string) *JobError {
	if bug, ok := errors.AsType[*userbug.Error](err); ok {
		return &JobError{bug.Text, fmt.Errorf("%w\nTo repeat the run:\n  %s", bug, typed(command))}
	}
	return &JobError{err.Error(), fmt.Errorf("%w (%s)", err, typed(command))}
}

// typed returns a stored command as the user types it.
func typed(command string) string { return suggest.Program{GivenPaths: true}.Command(command) }

// Execute implements Executor. A panic becomes an error.
func (e Engine) Execute(ctx context.Context, j Job, progress func(done, total int64)) (*reports.Result, error) {
	if j.Limit > 0 {
		return e.executeLimited(ctx, j, progress)
	}
	return e.executeCatching(ctx, j, progress)
}

func (e Engine) executeCatching(ctx context.Context, j Job, progress func(done, total int64)) (r *reports.Result, err error) {
	broken := CatchPanic(func() error {
		r, err = e.attempt(ctx, j, progress)
		return nil
	})
	if p, ok := errors.AsType[panicError](broken); ok {
		return nil, &JobError{string(p), fmt.Errorf("%s: %w", typed(j.Spec.Command()), p)}
	}
	if broken != nil {
		return nil, withCommand(broken, j.Spec.Command())
	}
	return r, err
}

func (e Engine) attempt(ctx context.Context, j Job, progress func(done, total int64)) (*reports.Result, error) {
	j.Spec.DataDir, j.Spec.History = j.DataDir, j.History
	opt := sim.Options{Progress: progress, Wall: j.Wall}
	if err := atomicfile.CheckClosed("", j.History, j.Events); err != nil {
		return nil, err
	}
	var files []*outdir.File
	for _, wanted := range []struct {
		name string
		to   *io.Writer
	}{{j.History, &opt.History}, {j.Trace, &opt.Trace}} {
		if wanted.name == "" {
			continue
		}
		f, err := outdir.Create(wanted.name, j.Part)
		if err != nil {
			return nil, err
		}
		defer f.Discard()
		*wanted.to = f.Writer()
		files = append(files, f)
	}
	var events *timeline.Trace
	if j.Events != "" {
		f, err := outdir.Create(j.Events, j.Part)
		if err != nil {
			return nil, err
		}
		defer f.Discard()
		events = timeline.NewTrace(f.Writer())
		opt.Timeline = timeline.New(events)
		files = append(files, f)
	}
	r, err := e.execute(ctx, j.Spec, opt, j.Mode)
	switch {
	case errors.Is(err, sim.ErrInterrupted):
		return r, nil
	case err != nil:
		return nil, RunError(err, j.Spec.Command())
	}
	if events != nil {
		if err := events.Close(); err != nil {
			return nil, err
		}
	}
	for _, f := range files {
		if err := f.Commit(nil); err != nil { // The command has announced any file that this moves.
			return nil, err
		}
	}
	if j.Peak != nil {
		r = r.AtPeak(*j.Peak)
	}
	if j.Request != nil {
		r = r.AskedFor(*j.Request)
	}
	if j.Kept != "" {
		if r.ProtocolFile != nil {
			r.ProtocolFile.Unhashed = protofile.Unhashed(j.Spec.Protocol)
		}
		if err := store.Save(j.Kept, j.Build, j.Part, r); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// removeParts removes what a worker process that was killed has left of its files.
func (j *Job) removeParts() {
	for _, name := range []string{j.History, j.Trace, j.Events, j.Kept} {
		if name != "" {
			_ = atomicfile.Remove(atomicfile.PartName(name, j.Part)) // mostly, there is none
		}
	}
}
