package sim

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"interleave/internal/base/process"
	"interleave/internal/base/protofile"
	"interleave/internal/kernel/vtime"
	"interleave/nodes/replication"
	"interleave/nodes/runevent"
	"interleave/reports"
	"interleave/reports/analysis/gate"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim/internal/diagnosis"
	"interleave/sim/internal/footprint"
	"interleave/sim/spec"
)

// ErrInterrupted is returned, with a partial result, when a run's context is cancelled.
var ErrInterrupted = errors.New("the run was interrupted")

// TuneProcess lets later runs adjust the Go runtime of the whole process, as runs do in the simulate command. Their
// results do not change. Runs on hashicorp/raft then take little more than half the CPU time, and other runs become
// a few percent faster. TuneProcess suits a program that does little besides simulating. It cannot be undone.
//
// While any run is in progress, GOGC is 40. While the only run in progress uses hashicorp/raft, GOMAXPROCS is 1, the
// memory limit is off, and garbage is collected only between simulation steps. The previous settings are restored
// when the last run ends. A heap ballast of 64 MB and a reservation of huge pages remain, but take only address
// space.
func TuneProcess() { process.Tune() }

// Run simulates s and checks the outcome. A failed check, stall or livelock is reported in
// the result's Verdict, not as an error. An error means that the simulation could not be
// completed, for example because s is invalid or would not fit in memory (see
// docs/reference/output.md). If ctx is cancelled mid-run, Run returns ErrInterrupted and an unchecked
// partial result with the verdict cut-short.
//
// Run is safe for concurrent use, and leaves the settings of the Go runtime unchanged; see
// [TuneProcess]. The package comment lists what a run on hashicorp/raft requires of its caller.
//
// Run panics if an internal invariant of the simulator or a protocol is violated. Raft
// goroutines may then leak.
func Run(ctx context.Context, s spec.Run, opt Options) (*reports.Result, error) {
	if err := cmp.Or(s.ApplyFixedSettings(), s.Validate(), CheckTimestamps(&s)); err != nil {
		return nil, err
	}
	if s.Peak {
		return nil, errPeakUnresolved
	}
	estimate := footprint.Of(&s)
	if err := estimate.Check(); err != nil {
		return nil, err
	}
	defer process.BeginRun(estimate.Bytes)()
	if s.AddsClients() {
		return runAddingClients(ctx, s, opt)
	}
	return runUnder(ctx, s, opt, load{clients: s.Clients})
}

// runUnder executes a validated spec under a load, on the quorum model if that is allowed and exact.
func runUnder(ctx context.Context, s spec.Run, opt Options, l load) (*reports.Result, error) {
	result, err := runOn(ctx, s, opt, l, needsLibrary(&s, &opt))
	if errors.Is(err, errInexactModel) && opt.canRepeat() {
		if result, err = runOn(ctx, s, opt, l, true); result != nil && s.Replication != "raft" {
			result.AddNotes(finding.Note(finding.ModelInexact, note.Args{}))
		}
	}
	return result, err
}

// runOn simulates and checks a validated spec. If library is set, hashicorp/raft replicates the logs.
func runOn(ctx context.Context, s spec.Run, opt Options, l load, library bool) (*reports.Result, error) {
	began, asked := time.Now(), s
	s.RaiseClients(l.clients)
	r := &run{ctx: ctx, spec: s.Timetable().Start, timetable: newTimetable(s), opt: opt, library: library, events: runevent.FromContext(ctx)}
	r.asked, r.mayAddClients = &asked, l.mayGrow
	if err := r.measureUncontended(); err != nil {
		return nil, err
	}
	if opt.Trace != nil {
		r.trace = bufio.NewWriter(opt.Trace)
	}
	if err := r.simulate(); err != nil {
		return nil, cmp.Or(err, r.removeData())
	}
	r.result.ValueDigest, r.result.RaftModel = r.values.sum(), s.Log().RunsRaft && !library
	if r.trace != nil {
		if err := r.trace.Flush(); err != nil {
			return nil, cmp.Or(fmt.Errorf("writing the trace: %w", err), r.removeData())
		}
	}
	if r.verdict() == reports.VerdictCutShort {
		return r.result, cmp.Or(r.removeData(), ErrInterrupted)
	}
	var heap uint64
	if opt.Wall {
		heap = process.HeapBytes() // measured now, because checkIsolation releases the cluster's memory
	}
	checkBegan := time.Now()
	r.checks.checkMeasurements()
	if err := r.checkIsolation(); errors.Is(err, ErrInterrupted) {
		r.result.Verdict, r.result.Why = reports.VerdictCutShort, "interrupted during the isolation check"
		return r.result, cmp.Or(r.removeData(), err)
	} else if err != nil {
		return nil, cmp.Or(err, r.removeData())
	}
	diagnosis.ExplainClock(r.result, r.observeClock())
	r.checks.list(r.liveness.skipped)
	gate.MarkResponses(r.result)
	if opt.Wall {
		r.result.Wall = r.wall(time.Since(began), time.Since(checkBegan), max(heap, process.HeapBytes()))
	}
	return r.result, nil
}

// simulate calls execute, inside a testing/synctest bubble if the run uses hashicorp/raft.
func (r *run) simulate() error {
	if !r.library {
		return r.execute()
	}
	if r.opt.Progress != nil {
		forward, stop := forwardProgress(r.opt.Progress)
		defer stop()
		defer func(original func(done, total int64)) { r.opt.Progress = original }(r.opt.Progress)
		r.opt.Progress = forward
	}
	return vtime.Run(func(b *vtime.Bubble) error {
		r.bubble = b
		return r.execute()
	})
}

// forwardProgress moves calls of the progress callback to a goroutine outside the testing/synctest bubble, so that the
// callback sees the real clock. The returned forward function sends an update to that goroutine. Updates may be
// dropped while the callback is running. The returned stop function ends the goroutine.
func forwardProgress(progress func(done, total int64)) (forward func(done, total int64), stop func()) {
	updates, ended := make(chan [2]int64, 1), make(chan struct{})
	go func() {
		defer close(ended)
		for n := range updates {
			progress(n[0], n[1])
		}
	}()
	forward = func(done, total int64) {
		select {
		case updates <- [2]int64{done, total}:
		default:
		}
	}
	return forward, func() { close(updates); <-ended }
}

// removeData removes the data files of a run that was interrupted or returned an error. The files are incomplete,
// and would prevent the next run from using the directory.
func (r *run) removeData() error {
	if !r.createdFiles {
		return nil
	}
	return replication.RemoveRaftFiles(r.spec.DataDir, r.spec.Shards, r.spec.Replicas, r.spec.Machines)
}

// wall returns the real time and memory that the run took.
func (r *run) wall(elapsed, check time.Duration, heap uint64) *result.Wall {
	// A short run can end within one tick of a coarse clock, and JSON cannot hold an infinite rate.
	elapsed = max(elapsed, 1)
	return &result.Wall{
		ElapsedNS:  elapsed.Nanoseconds(),
		RequestsPS: float64(r.clients.Ended()) / elapsed.Seconds(),
		EntriesPS:  float64(r.result.Resources.LogEntries) / elapsed.Seconds(),
		Events:     r.loop.Processed(),
		CheckNS:    check.Nanoseconds(),
		HeapBytes:  heap,
	}
}

// describe stores the spec and its record, the command line, the fixed settings, the version and the execution mode.
func (r *run) describe() error {
	given := cmp.Or(r.asked, &r.timetable.given)
	if used := r.timetable.given.Clients; used > given.Clients {
		r.result.ClientsUsed = used
	}
	text, err := json.Marshal(given)
	if err != nil {
		return fmt.Errorf("spec: %w", err)
	}
	r.result.Spec = text
	r.result.Record = new(spec.RecordOf(given))
	r.result.Command = given.Command()
	r.result.FixedSettings = r.spec.Design().FixedSettings()
	r.result.Version = Version
	if f := protofile.Named(r.spec.Protocol); f != nil {
		r.result.ProtocolFile = &result.ProtocolFile{Name: f.Base(), SHA256: f.Hash}
	}
	r.result.Execution = r.execution(r.result.Record)
	return nil
}

// errPeakUnresolved is the error for a run that must have a number of clients, but has Peak set.
var errPeakUnresolved = errors.New("clients: peak needs a search over several runs, which only simulate run and the web UI's Experiment view do: want a number")
