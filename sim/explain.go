package sim

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"interleave/internal/base/process"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/vtime"
	"interleave/nodes"
	"interleave/nodes/causality"
	"interleave/reports/render/sequence"
	"interleave/sim/internal/footprint"
	"interleave/sim/spec"
	"interleave/txnproto/engine/client"
)

const (
	// The cluster is idle before and after the request. Each idle period is idleTime plus idleRoundTrips times the
	// longest round trip. That is long enough for the messages of the elections, and for unforced log writes, to
	// finish.
	idleTime, idleRoundTrips = 500 * time.Millisecond, 10
	// startSpread is the upper bound of a random delay before the request, which keeps the request from being
	// aligned with periodic timers.
	startSpread = 100 * time.Millisecond
	// maxExplainedEvents limits the number of events, and thus the memory needed to record them.
	maxExplainedEvents = 1_000_000
)

// ExplainCounts summarizes one transaction. It has the latency, the numbers of round trips, log writes and waits on
// the critical path, and the time for which the transaction holds locks.
type ExplainCounts = sequence.Counts

// Explain runs the first request of s.Uncontended() on an idle cluster, and returns its counts.
// The network, CPUs and disks take their mean times, so that one sample is enough to compare
// protocols. The run is not checked. See spec.Examples for a short request.
//
// If the run uses hashicorp/raft, Explain has the same requirements of its caller as Run.
func Explain(ctx context.Context, s spec.Run) (ExplainCounts, error) {
	chart, err := sequenceChart(ctx, s)
	if err != nil {
		return ExplainCounts{}, err
	}
	return chart.Counts(), nil
}

func sequenceChart(ctx context.Context, s spec.Run) (*sequence.Chart, error) {
	s = spec.Uncontended(&s)
	s.PerClient, s.Check = 1, false
	for _, d := range []*rng.Dist{&s.CPUOp, &s.CPUCommit, &s.Fsync, &s.PageIO, &s.OracleService} {
		*d = rng.Constant(min(d.Mean(), rng.LongestParam))
	}
	if err := cmp.Or(s.ApplyFixedSettings(), s.Validate(), CheckTimestamps(&s)); err != nil {
		return nil, err
	}
	estimate := footprint.Of(&s)
	if err := estimate.Check(); err != nil {
		return nil, err
	}
	defer process.BeginRun(estimate.Bytes)()
	e := &explanation{run: &run{ctx: ctx, spec: s, library: s.Log().RunsRaft}}
	var err error
	if e.run.library {
		err = vtime.Run(func(b *vtime.Bubble) error {
			e.run.bubble = b
			return e.execute()
		})
	} else {
		err = e.execute()
	}
	return e.chart, err
}

// ExplainAll is like Explain for several runs, and serves the command "simulate explain". It returns each run's
// sequence chart, with a distinct title.
func ExplainAll(ctx context.Context, runs []spec.Run) ([]*sequence.Chart, error) {
	charts := make([]*sequence.Chart, len(runs))
	for i, title := range spec.Titles(runs) {
		chart, err := sequenceChart(ctx, runs[i])
		if err != nil {
			return nil, fmt.Errorf("%s: %w", title, err)
		}
		chart.Title, charts[i] = title, chart
	}
	return charts, nil
}

// An explanation executes a run that has a single request, and records the request's sequence chart.
type explanation struct {
	run      *run
	recorder *causality.Recorder
	request  *client.RequestRecord // nil until the request has ended
	chart    *sequence.Chart
}

func (e *explanation) execute() (err error) {
	r := e.run
	if err := r.assemble(); err != nil {
		return err
	}
	defer r.workloads.Close()
	r.net.RemoveJitter()
	r.stats.Observer, r.clients.OnRequestEnd = e, nil
	// The method connect sizes window.byClass from the results of the pilot run. Explain has no pilot run, so allocate
	// the slice here.
	r.window.byClass = make([]uint64, len(r.workload.Classes()))
	if err := r.repl.Start(); err != nil {
		return err
	}
	defer func() { err = cmp.Or(err, r.repl.Close()) }()
	if err := e.runUntil(r.cluster.Led, "a shard elected no leader"); err != nil {
		return err
	}
	network := r.net.Config()
	idle := idleTime + idleRoundTrips*network.LongestRoundTrip()
	recorder, lane := nodes.Trace(r.cluster)
	e.recorder = recorder
	hStart := r.loop.Handle("run.explain", func(uint64) {
		recorder.Start(lane)
		r.clients.StartClient(0)
	})
	r.loop.After(idle+time.Duration(r.spec.Seed.Key("explain")%uint64(startSpread)), hStart, 0)
	if err := e.runUntil(func() bool { return e.request != nil }, "the transaction did not finish"); err != nil {
		return err
	}
	if err := e.runFor(idle + e.request.End.Sub(e.request.Arrival)); err != nil {
		return err
	}
	e.chart = sequence.New(recorder.Trace(), network, e.request, r.workload.Classes())
	e.chart.Title = r.spec.Protocol
	return nil
}

// runUntil runs events until done returns true. If that never happens, it returns an error, with the given failure
// text as the prefix of its message.
func (e *explanation) runUntil(done func() bool, failure string) error {
	r := e.run
	full := func() bool { return r.loop.Processed() >= maxExplainedEvents }
	r.driver.drive(func() bool { return done() || full() }, 1, 0)
	switch {
	case r.driver.stop == stopInterrupted:
		return ErrInterrupted
	case done():
		return nil
	case full():
		return fmt.Errorf("%s within %d events", failure, maxExplainedEvents)
	default:
		return errors.New(failure)
	}
}

func (e *explanation) runFor(d time.Duration) error {
	over, loop := false, e.run.loop
	loop.After(d, loop.Handle("run.idle", func(uint64) { over = true }), 0)
	return e.runUntil(func() bool { return over }, "the idle period did not end")
}

// AttemptEnded implements client.Observer.
func (e *explanation) AttemptEnded(*client.AttemptRecord) {}

// RequestEnded implements client.Observer.
func (e *explanation) RequestEnded(r *client.RequestRecord) {
	request := *r
	e.request = &request
	e.recorder.Reply()
}
