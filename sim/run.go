package sim

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"time"

	"interleave/internal/footprint"
	"interleave/nodes/replication"
	"interleave/reports"
	"interleave/sim/spec"
	"interleave/sim/vtime"
)

// ErrInterrupted is returned with the part of a result that there is when the
// context of a run ended first.
var ErrInterrupted = errors.New("the run was interrupted")

// Run carries out one run and judges it. The result's verdict says what failed,
// if anything did; the error is for a run that could not be carried out, and
// ErrInterrupted for one that ctx ended: then the result covers what was done,
// unchecked, with the verdict cut-short. A run that cannot fit in the available
// memory fails before it starts (see docs/limits.md).
//
// Run may be called from several goroutines. Runs under quorum or none go side by
// side. A run on raft works in a bubble of virtual time and has the process to itself:
// it waits for the others, and they wait for it. When ctx ends while a run waits, there
// is no result, and the error wraps the cause.
//
// A run changes settings of the Go runtime that the whole program shares, and restores
// them at its end. Under quorum and none, the garbage collector's percentage is 40. On
// raft, GOMAXPROCS is 1, there is no memory limit, and garbage is collected between two
// steps of the run only. The rest of the program is slow meanwhile. What stays is a part of
// the heap of 64 MB that is never written to, and takes no memory.
//
// A broken invariant, of the simulator's or of a protocol's, panics. Goroutines of raft
// may then stay behind, blocked.
//
// REQUIRES: the caller is not in a bubble of testing/synctest.
func Run(ctx context.Context, s spec.Run, opt Options) (*reports.Result, error) {
	if err := s.Validate(); err != nil {
		return nil, err
	}
	if err := footprint.Of(&s).Check(); err != nil {
		return nil, err
	}
	leave, err := shared.enter(ctx, s.Replication == "raft")
	if err != nil {
		return nil, err
	}
	defer leave()
	began := time.Now()
	r := &run{ctx: ctx, spec: s, opt: opt}
	if err := r.measureUncontended(); err != nil {
		return nil, err
	}
	if opt.Trace != nil {
		r.trace = bufio.NewWriter(opt.Trace)
	}
	if err := r.playInItsTime(); err != nil {
		return nil, cmp.Or(err, r.removeData())
	}
	r.result.ValueDigest = r.values.sum()
	if r.trace != nil {
		if err := r.trace.Flush(); err != nil {
			return nil, cmp.Or(fmt.Errorf("writing the trace: %w", err), r.removeData())
		}
	}
	if r.verdict() == reports.VerdictCutShort {
		return r.result, cmp.Or(r.removeData(), ErrInterrupted)
	}
	checkBegan := time.Now()
	if err := r.judge(); err != nil {
		return nil, cmp.Or(err, r.removeData())
	}
	if opt.Wall {
		r.result.Wall = r.wall(time.Since(began), time.Since(checkBegan))
	}
	return r.result, nil
}

// playInItsTime plays the run, on raft in a bubble.
func (r *run) playInItsTime() error {
	if r.spec.Replication != "raft" {
		return r.play()
	}
	if r.opt.Progress != nil {
		tell, stop := fromOutside(r.opt.Progress)
		defer stop()
		r.opt.Progress = tell
	}
	return vtime.Run(func(b *vtime.Bubble) error {
		r.bubble = b
		return r.play()
	})
}

// fromOutside returns what has progress called outside a bubble, and what ends
// that. Within one the clock is virtual, and who shows progress goes by the real
// one. While progress is at work, news is dropped.
func fromOutside(progress func(done, total int64)) (tell func(done, total int64), stop func()) {
	news, ended := make(chan [2]int64, 1), make(chan struct{})
	go func() {
		defer close(ended)
		for n := range news {
			progress(n[0], n[1])
		}
	}()
	tell = func(done, total int64) {
		select {
		case news <- [2]int64{done, total}:
		default:
		}
	}
	return tell, func() { close(news); <-ended }
}

// removeData removes the data files of a run that was cut short or has failed: they are
// of no use, and in the way of the next run.
func (r *run) removeData() error {
	if !r.madeData {
		return nil
	}
	return replication.RemoveRaftFiles(r.spec.DataDir, r.spec.Shards, r.spec.Replicas, r.spec.Machines)
}

// wall describes the cost of the run on this machine.
func (r *run) wall(elapsed, check time.Duration) *reports.Wall {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return &reports.Wall{
		ElapsedNS:  elapsed.Nanoseconds(),
		RequestsPS: float64(r.clients.Ended()) / elapsed.Seconds(),
		EntriesPS:  float64(r.entries) / elapsed.Seconds(),
		Events:     r.loop.Processed(),
		CheckNS:    check.Nanoseconds(),
		HeapBytes:  m.HeapSys - uint64(len(shared.ballast)),
	}
}

// describe fills in which run the result is of.
func (r *run) describe() error {
	text, err := json.Marshal(r.spec)
	if err != nil {
		return fmt.Errorf("spec: %w", err)
	}
	r.result.Spec = text
	r.result.Command = r.spec.Command()
	r.result.Version = Version
	return nil
}
