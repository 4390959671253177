package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"interleave/reports"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
)

// job is one run with where its files go, as it is given to a worker process.
type job struct {
	Spec    spec.Run `json:"spec"`
	DataDir string   `json:"data-dir,omitempty"`
	History string   `json:"history,omitempty"`
	Trace   string   `json:"trace,omitempty"`  // what the digest covers, in lines
	Events  string   `json:"events,omitempty"` // who did what when; see timeline.Trace
	Part    string   `json:"part"`             // see partName
	Wall    bool     `json:"wall,omitempty"`
	Kept    string   `json:"kept,omitempty"`  // file that keeps the result, with the build that made it
	Build   string   `json:"build,omitempty"` // see thisBuild
}

func newJob(r spec.Run) job {
	return job{Spec: r, DataDir: r.DataDir, History: r.History, Part: ownPart}
}

// perform carries out a job in this process.
func (a *app) perform(ctx context.Context, j job, progress func(done, total int64)) (r *reports.Result, err error) {
	broken := unbroken(func() error {
		r, err = a.attempt(ctx, j, progress)
		return nil
	})
	if broken != nil {
		return nil, fmt.Errorf("%s: %w", j.Spec.Command(), broken)
	}
	return r, err
}

func (a *app) attempt(ctx context.Context, j job, progress func(done, total int64)) (*reports.Result, error) {
	j.Spec.DataDir, j.Spec.History = j.DataDir, j.History
	opt := sim.Options{Progress: progress, Wall: j.Wall}
	var files []*newFile
	for _, wanted := range []struct {
		name string
		to   *io.Writer
	}{{j.History, &opt.History}, {j.Trace, &opt.Trace}} {
		if wanted.name == "" {
			continue
		}
		f, err := createFile(wanted.name, j.Part)
		if err != nil {
			return nil, err
		}
		defer f.discard()
		*wanted.to = f.w
		files = append(files, f)
	}
	var events *timeline.Trace
	if j.Events != "" {
		f, err := createFile(j.Events, j.Part)
		if err != nil {
			return nil, err
		}
		defer f.discard()
		events = timeline.NewTrace(f.w)
		opt.Timeline = timeline.New(events)
		files = append(files, f)
	}
	r, err := a.run(ctx, j.Spec, opt)
	switch {
	case errors.Is(err, sim.ErrInterrupted):
		return r, nil
	case err != nil:
		return nil, runError(err, j.Spec.Command())
	}
	if events != nil {
		if err := events.Close(); err != nil {
			return nil, err
		}
	}
	for _, f := range files {
		if err := f.commit(); err != nil {
			return nil, err
		}
	}
	if j.Kept != "" {
		if err := j.keep(r); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// removeParts removes what a worker process that was killed has left of its files.
func (j *job) removeParts() {
	for _, name := range []string{j.History, j.Trace, j.Events, j.Kept} {
		if name != "" {
			_ = os.Remove(partName(name, j.Part)) // mostly, there is none
		}
	}
}
