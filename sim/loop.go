package sim

import (
	"cmp"
	"math"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/kernel/netsim"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim/internal/diagnosis"
	"interleave/sim/spec"
	"interleave/txnproto"
)

const (
	// drainTimeout is the minimum time that in-flight commits are given to finish after the measurement.
	// drain allows more in a run with slow requests, slow links or faults.
	drainTimeout = time.Minute
	// drainBatch is the number of events between checks for the end of the drain. Checks are spaced out because each
	// one visits every client.
	drainBatch = 64
)

// execute simulates the run: election, warm-up, measurement window and drain.
func (r *run) execute() (err error) {
	if err := r.assemble(); err != nil {
		return err
	}
	if r.opt.plantBug != nil {
		r.opt.plantBug(r)
	}
	defer r.workloads.Close() // Its coroutines must not outlive the run's testing/synctest bubble.
	defer explainPanic(r.ledger)
	if err := r.repl.Start(); err != nil {
		return err
	}
	defer func() {
		if cerr := r.repl.Close(); err == nil && cerr != nil {
			err = cerr
		}
	}()
	if !r.driver.drive(r.cluster.Led, 1, spec.ElectionBound) {
		r.driver.end(stopNoLeader) // no effect if the run was interrupted
		return r.finish()
	}
	from := r.loop.Now()
	r.driver.began, r.window.from = from, from
	if r.events.On() {
		r.events.Start()
	}
	r.collector.StartPhases(from)
	r.length.planWarmup()
	if r.spec.Duration > 0 {
		hEnd := r.loop.Handle("run.end", func(uint64) { r.driver.end(stopDone) })
		r.loop.At(from.Add(r.spec.Duration), hEnd, 0)
	}
	hBound := r.loop.Handle("run.bound", func(uint64) { r.driver.end(stopTimeLimit) })
	r.loop.Schedule(from.Add(r.spec.MaxVirtualTime), hBound, 0)
	r.progress.start(r.liveness.checkPeriod)
	if err := r.faults.start(r.clients); err != nil {
		return err
	}
	if r.opt.Timeline != nil {
		r.opt.Timeline.Start(from)
		defer r.opt.Timeline.Close()
	}
	r.clients.Start()
	r.driver.drive(r.driver.ended, pollEvery, 0)
	return r.finish()
}

// drain runs events after the measurement until done returns true or a timeout expires. It reports whether
// done returned true.
func (r *run) drain(done func() bool, batch int) bool {
	return r.driver.drive(done, batch, r.drainBound())
}

// drainBound returns a time within which a correct cluster finishes its work in progress.
func (r *run) drainBound() time.Duration {
	network := r.net.Config()
	slowest := max(time.Duration(max(r.result.Latency.MaxNS, r.result.OldestNS)), r.net.LongestRetransmission(), tailLatency(network))
	// A distant follower that is behind receives only a few entries per round trip, so it needs many round
	// trips to catch up.
	const catchUpRoundTrips = 1000
	roundTrip := min(network.LongestRoundTrip(), time.Hour)
	// Behind a limited pipeline, it can have fallen behind throughout the run. It then gets at least one batch for each
	// no-op that the leader commits while it waits.
	batches := time.Duration(r.repl.Stats().Waits.MostUnsent) / time.Duration(cmp.Or(r.spec.LogBatch, 1))
	backlog := batches * timeoutFactor * (roundTrip + logDisk(&r.spec).WriteTime() + 10*time.Millisecond)
	// The messages of abandoned requests can be queued for far longer than any request has lasted, and a program that a
	// shard executes can be in a longer think time.
	for d := time.Second; d < 1000*time.Hour && r.cluster.Delayed(d); d *= 2 {
		slowest = max(slowest, 2*d)
	}
	return max(drainTimeout, timeoutFactor*slowest, catchUpRoundTrips*roundTrip) + backlog + r.faults.healingTime()
}

// tailLatency returns a latency that one message in a million exceeds. Such a message also holds up those behind it on
// its connection.
func tailLatency(network *netsim.Config) (longest time.Duration) {
	const tail = math.MaxUint64 / 1_000_000
	for _, from := range network.Latency {
		for _, latency := range from {
			longest = max(longest, latency.At(tail), latency.At(math.MaxUint64-tail))
		}
	}
	return min(longest, 1000*time.Hour)
}

// interrupted calls Options.Progress and reports whether the run must stop.
func (r *run) interrupted() bool {
	if r.opt.Progress != nil {
		if r.spec.Duration > 0 {
			r.opt.Progress(min(int64(r.loop.Now()), int64(r.spec.Duration)), int64(r.spec.Duration))
		} else {
			done := int64(0)
			if r.window.open {
				done = int64(r.clients.Ended() - r.window.endedBefore)
			}
			r.opt.Progress(done, max(int64(r.spec.Requests), int64(r.length.step.Requests)))
		}
	}
	return r.ctx.Err() != nil || r.replayFailed() || r.opt.Timeline != nil && r.opt.Timeline.Enough(r.loop.Now())
}

// finish closes the window, drains in-flight commits and checks the final state.
func (r *run) finish() error {
	if err := checkModel(r.repl); err != nil {
		return err
	}
	if r.driver.stop == stopFewClients {
		return errFewClients
	}
	now, open := r.loop.Now(), r.clients.Open()
	if r.opt.Timeline != nil {
		r.opt.Timeline.Unfinished(open, now)
		r.opt.Timeline.Stop(now)
	}
	if r.events.On() {
		r.events.Stop()
	}
	waiting := r.cluster.Waiting()
	control := r.cluster.Control()
	r.measure(now, open, waiting, &control)
	if len(r.faults.plan) > 0 {
		r.result.SetAvailability(r.faults.availability(now, r.progress.lockTimer))
	}
	if err := r.describe(); err != nil {
		return err
	}
	r.progress.explainStop(open, waiting)
	diagnosis.Diagnose(r.result, r.observe(open, &control))
	cannotDrain := r.driver.stop == stopZeroTimeLoop || r.driver.stop == stopOnlyAbandoned
	if cannotDrain && r.recorder != nil {
		r.recorder.MarkUnfinished()
	}
	if r.driver.stop == stopInterrupted || r.driver.stop == stopNoLeader || cannotDrain {
		return nil // the run is cancelled, never started, or cannot advance: skip the drain
	}
	r.liveness.checkAndHeal()
	r.liveness.checkWaiters(r.drainBound() + 2*r.progress.lockTimer)
	if r.driver.stop == stopInterrupted {
		return nil
	}
	r.clients.Close()
	if !r.drain(func() bool { return !r.clients.Busy() && r.cluster.Quiet() }, drainBatch) {
		if r.driver.stop == stopInterrupted {
			return nil
		}
		r.fail(r.liveness.drainVerdict(), "%s", "in-flight commits did not finish after the run: "+r.cluster.Unrest())
		if r.recorder != nil {
			r.recorder.MarkUnfinished()
		}
		return nil
	}
	r.liveness.checkLocksReleased(r.drainBound())
	if !r.awaitReplicas() {
		if r.driver.stop != stopInterrupted {
			r.fail(r.liveness.drainVerdict(), "the replicas did not converge after the run")
			// Mark the history as unfinished, because a leader may have served writes that its log never committed.
			if r.recorder != nil {
				r.recorder.MarkUnfinished()
			}
		}
		return nil
	}
	if err := checkModel(r.repl); err != nil {
		return err
	}
	if err := r.checks.checkState(); err != nil {
		return err
	}
	if r.ledger != nil {
		r.result.Costs = r.costBounds()
	}
	r.reportFinalState()
	return nil
}

// awaitReplicas runs events until all replicas have applied their logs and every shard has a leader. The leaders are
// needed because the final state is read from them. awaitReplicas reports whether it succeeded. It tries several
// times, because a lossy network can depose a leader during the wait, even without a fault.
func (r *run) awaitReplicas() bool {
	const attempts = 20
	for range attempts {
		settled := false
		r.repl.Settle(func() { settled = true })
		if !r.drain(func() bool { return settled }, 1) {
			return false
		}
		if r.cluster.Led() {
			return true
		}
		if !r.drain(r.cluster.Quiet, drainBatch) {
			return false
		}
	}
	return false
}

// reportFinalState passes the final state to Options.Final. It adds the workload's notes, the SQL access
// paths and the digest to the result.
func (r *run) reportFinalState() {
	if r.opt.Final != nil {
		r.opt.Final(r.workload, r.cluster.View())
	}
	r.noteWorkload()
	if w, ok := r.workload.(sqlWorkload); ok {
		for _, a := range w.AccessPaths() {
			r.result.AccessPaths = append(r.result.AccessPaths, result.AccessPath(a))
		}
	}
	// The digest also covers the attempts and the writes that completed during the drain.
	r.result.Digest = r.collector.Digest()
}

// noteWorkload adds the workload's notes on the final state.
func (r *run) noteWorkload() {
	var notes []note.Note
	if w, ok := r.workload.(interface {
		Failures() (count uint64, first string)
		Unmodelled() []message.Message
	}); ok {
		if count, first := w.Failures(); count > 0 {
			notes = append(notes, finding.Note(finding.Errors, note.Args{Count: count, Detail: first}))
		}
		for _, m := range w.Unmodelled() {
			notes = append(notes, finding.Note(finding.Unmodelled, note.Args{DetailMessage: m}))
		}
	}
	if w, ok := r.workload.(interface {
		PendingJobs(final txnproto.View) (open, total uint64)
	}); ok {
		if open, total := w.PendingJobs(r.cluster.View()); open > 0 {
			notes = append(notes, finding.Note(finding.JobsPending, note.Args{Count: open, Total: total}))
		}
	}
	r.result.AddNotes(notes...)
	if drifts(r.workload, r.spec.Rate > 0) {
		r.result.AddNotes(finding.Note(finding.WorkloadDrifts, note.Args{}))
	}
}
