package pool

import (
	"context"
	"io"
	"testing"

	"interleave/reports"
)

// countingWorker stands in for a worker process.
type countingWorker struct{ jobs, closed int }

func (w *countingWorker) Execute(context.Context, Job, func(done, total int64)) (*reports.Result, error) {
	w.jobs++
	return &reports.Result{}, nil
}

func (w *countingWorker) Close() { w.closed++ }

func TestWorkersAreKeptBetweenLists(t *testing.T) {
	var a, b countingWorker
	p := Pool{Parallel: 2, Log: io.Discard, Idle: &IdleWorkers{workers: []Executor{&a, &b}}}
	for range 3 {
		if _, err := p.Run(t.Context(), NewJobs(runsOf(t, "protocol=2pl,to distribution=uniform"))); err != nil {
			t.Fatal(err)
		}
	}
	if a.jobs+b.jobs != 6 || a.closed+b.closed != 0 {
		t.Errorf("after three lists of two jobs, the workers are %+v and %+v", a, b)
	}
	p.Idle.Close()
	if a.closed != 1 || b.closed != 1 {
		t.Errorf("after Close, the workers are %+v and %+v", a, b)
	}
}

func TestIdleWorkersEndIfMemoryIsShort(t *testing.T) {
	var w countingWorker
	p := Pool{Parallel: 1_000_000, Log: io.Discard, Idle: &IdleWorkers{workers: []Executor{&w}}}
	if _, err := p.fitInMemory(NewJobs(runsOf(t, "protocol=2pl distribution=uniform"))); err != nil || w.closed != 1 {
		t.Errorf("the worker is %+v, and the error %v", w, err)
	}
}
