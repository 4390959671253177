package sim

import (
	"fmt"

	"interleave/internal/base/memlimit"
	"interleave/internal/base/message"
	"interleave/internal/base/process"
	"interleave/nodes"
	"interleave/reports"
	"interleave/reports/analysis/checklist"
	"interleave/sim/internal/footprint"
	"interleave/txnproto"
	"interleave/txnproto/engine/recording"
	"interleave/txnproto/history"
)

const (
	// historyBytesPerRequest converts --check-window to bytes of recorded history. It is the size of the history of
	// a request with ten operations.
	historyBytesPerRequest = 100
	// replayWindowFactor is how many times its retained transactions a replay records before it begins to check online.
	replayWindowFactor = 64
	// clientsPerCommit limits the cost of oldestBegin, whose search for the oldest attempt visits every client. The
	// search is repeated so rarely that it visits at most this many clients per commit, on average.
	clientsPerCommit = 16
	// largeRun is a threshold on a run's estimated memory. At or above it, the cluster's memory is returned to the
	// operating system before the isolation check.
	largeRun = 8 * memlimit.MB
)

// newRecorder returns the recorder of the run's history.
func (r *run) newRecorder(params txnproto.Params) (*recording.Recorder, error) {
	opt := history.Options{
		ShardOf: func(k history.Key) history.ShardID { return history.ShardID(r.placement.ShardOf(txnproto.Key(k))) },
		Present: func(k history.Key) bool { return txnproto.HoldsAtStart(r.workload, txnproto.Key(k)) },
	}
	if w, ok := r.workload.(txnproto.KeyNamer); ok {
		opt.KeyName = func(k history.Key) string { return w.KeyName(txnproto.Key(k)) }
	}
	if r.opt.History != nil {
		opt.WindowBytes = 1 << 50 // a history file needs every transaction, so discard none
	} else {
		opt.WindowBytes = int64(r.spec.CheckWindow) * historyBytesPerRequest
		if r.spec.CheckWindow == 0 {
			// A replay retains many transactions in any case, and the check of a whole history stores fewer of their edges.
			opt.WindowBytes = replayWindowFactor * int64(r.retain) * historyBytesPerRequest
		}
		opt.Online = &history.Online{Retain: max(r.spec.CheckWindow, r.retain), OldestBegin: r.oldestBegin()}
	}
	return recording.New(opt, r.checkedProtocol(), params)
}

// oldestBegin returns a function that gives a lower bound on the begin time of every attempt in progress. The function
// may return a cached result, which is still a lower bound because new attempts begin later. A follower read counts as
// beginning at the time of its snapshot, so the bound is lowered by the maximum staleness.
func (r *run) oldestBegin() func() history.Time {
	var oldest history.Time
	due := 0
	return func() history.Time {
		if commits := r.recorder.Commits(); commits >= due {
			oldest, due = history.Time(r.clients.OldestAttempt().Add(-r.spec.Design().MaxStaleness())), commits+r.spec.Clients/clientsPerCommit
		}
		return oldest
	}
}

// checkHistory returns the result of the isolation check. The check runs online, during the simulation, and discards
// old transactions. If it has discarded a transaction that it needed later, checkHistory simulates the run again and
// retains more transactions. The repeated run is called a replay.
func (r *run) checkHistory() (*history.Result, error) {
	res, online := r.recorder.Check(), history.Online{Retain: r.spec.CheckWindow}
	for online.Retry(res) {
		replay := &run{
			ctx: r.ctx, spec: r.spec, timetable: r.timetable, opt: Options{Progress: r.opt.Progress}, retain: online.Retain,
			uncontended: r.uncontended, slowestUncontended: r.slowestUncontended, thresholds: r.thresholds,
		}
		replay.spec.DataDir = ""
		if err := replay.simulate(); err != nil {
			return nil, err
		}
		if r.ctx.Err() != nil {
			return nil, ErrInterrupted
		}
		if !replay.recorder.Undecided() && replay.result.Digest != r.result.Digest {
			return nil, fmt.Errorf("isolation check: %s is not deterministic: a replay of the run has digest %s, not %s",
				r.spec.Protocol, replay.result.Digest, r.result.Digest)
		}
		res = replay.recorder.Check()
	}
	return res, nil
}

// replayFailed reports whether the run is a replay (see checkHistory) that still retains too few transactions to
// decide the isolation check.
func (r *run) replayFailed() bool { return r.retain > 0 && r.recorder.Undecided() }

// reportIsolation adds the checker's findings to the result.
func (r *run) reportIsolation(h *history.Result) {
	if r.opt.Checked != nil {
		r.opt.Checked(h)
	}
	iso := &r.result.Isolation
	iso.Found, iso.Exact, iso.Transactions = h.Found.String(), h.Exact, uint64(h.Transactions)
	var notes []message.Message
	note := func(format string, args ...any) { notes = append(notes, message.Sprintf(format, args...)) }
	if h.Note != "" {
		note("%s", h.Note)
	}
	if r.cluster.InsertedAmongPurged() {
		iso.Exact = false
		note("rows were inserted among long-deleted ones that scans omit, so the isolation check may miss a phantom there")
	}
	if r.cluster.WroteAcrossPurge() {
		iso.Exact = false
		note("beside a long transaction, scans omit rows that were deleted while a writer was running, so the isolation check may miss an anomaly")
	}
	if r.cluster.SearchedUnlocked() {
		note("%s", nodes.UnlockedSearchNote)
	}
	if n := r.spec.CheckWindow; n > 0 && iso.Exact {
		note("the isolation check covered the whole history; %v only sets how much it retains", message.SettingValue("check-window", fmt.Sprint(n)))
	}
	r.result.SetIsolationNote(message.Join(notes, "; "))
	iso.Anomalies = append(iso.Anomalies, checklist.Anomalies(h)...)
	if checklist.Inconsistent(h) {
		// An inconsistent history has lost writes, or versions that nobody wrote. A stronger isolation level would
		// not prevent either, so remove the advice on isolation levels that checkState added to a broken invariant.
		if r.verdict() == reports.VerdictInvariant {
			r.result.Why = r.checks.violation.Error() // the violation alone, without the advice
		}
		h.OK = false // an inconsistent history fails the run even if the protocol guarantees no isolation
	}
	if !h.OK {
		r.fail(reports.VerdictIsolation, "%s violated its isolation level (%v): %s", r.spec.Protocol, h.Broken(), h.Verdict())
	}
}

// checkIsolation checks the history, and writes it to Options.History.
func (r *run) checkIsolation() error {
	if r.recorder == nil {
		return nil
	}
	// Free the cluster's memory for the checker.
	r.cluster.Forget()
	r.repl, r.net, r.faults.logs = nil, nil, nil
	if footprint.Of(&r.spec).Bytes >= largeRun {
		// Return the freed pages to the operating system. They are too scattered to be reused for the checker's
		// arrays.
		process.ReleaseMemory()
	}
	if r.spec.Check {
		res, err := r.checkHistory()
		if err != nil {
			return err
		}
		r.reportIsolation(res)
	}
	if r.opt.History != nil {
		level, err := history.ParseLevel(r.guarantee)
		if err != nil {
			return err
		}
		return r.recorder.WriteFile(r.opt.History, history.Header{
			Protocol: r.spec.Protocol, Level: level, Seed: uint64(r.spec.Seed),
			BaseKeys: r.workload.InitialKeys(), Spec: string(r.result.Spec),
		})
	}
	return nil
}
