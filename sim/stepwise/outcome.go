package stepwise

import (
	"fmt"
	"slices"
	"strings"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/history"
	"interleave/txnproto/schedule"
)

// installedWrite is a committed attempt's write of a key.
type installedWrite struct {
	txn txnproto.TxnID
	key txnproto.Key
}

// Installed implements nodes.InstallRecorder.
func (r *execution) Installed(shard txnproto.ShardID, _ uint64, txn txnproto.TxnID, puts []txnproto.Put) {
	for i := range puts {
		k, v := puts[i].Key, puts[i].Version
		r.writers[client.ReadVersion{Key: k, Version: v}] = txn
		r.versions[installedWrite{txn, k}] = v
		if r.protocol.Versioning == txnproto.VersionByAge && v < r.newest[k] {
			r.skipped[txn] = append(r.skipped[txn], r.workload.items[k])
			r.stamps.compareItem(txn, k, txnproto.Timestamp(r.newest[k]), trace.WTS)
			continue
		}
		r.newest[k] = v
		r.states.installed(txn, &puts[i])
		r.installs[txn] = append(r.installs[txn], k)
	}
	r.recorder.Installed(shard, r.historyTxn(txn), puts)
}

// TakenBack implements nodes.InstallRecorder.
func (r *execution) TakenBack(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put) {
	r.takenBack[txn] = r.owner[txn].attempt
	r.recorder.TakenBack(shard, r.historyTxn(txn), puts)
}

// Committed implements client.Recorder.
func (r *execution) Committed(c *client.CommitRecord) {
	r.commit = *c
	r.commit.Txn = r.historyTxn(c.Txn)
	r.recorder.Committed(&r.commit)
}

// historyTxn returns an attempt's ID in the history, which is the number of its transaction in the schedule. An
// attempt whose writes are taken back has an ID of its own, because a later attempt of its transaction may commit.
func (r *execution) historyTxn(t txnproto.TxnID) txnproto.TxnID {
	if _, ok := r.takenBack[t]; ok {
		return schedule.MaxTxn + 1 + t
	}
	if n := r.owner[t].txn; n > 0 {
		return txnproto.TxnID(n)
	}
	return schedule.MaxTxn + 1 // the history has no transaction 0
}

// historyTxnName names a transaction of the history as the schedule does. It adds the number of an attempt that was
// not the last.
func (r *execution) historyTxnName(t history.TxnID) string {
	if t <= schedule.MaxTxn {
		return t.String()
	}
	id := txnproto.TxnID(t - schedule.MaxTxn - 1)
	if id == 0 {
		return schedule.Txn(0).String()
	}
	p := r.owner[id]
	if id == p.id {
		return p.txn.String()
	}
	return fmt.Sprintf("%v (attempt %d)", p.txn, r.takenBack[id])
}

// AttemptEnded implements client.Observer.
func (r *execution) AttemptEnded(a *client.AttemptRecord) {
	p := r.programs[a.Client]
	t := &r.result.Transactions[p.client]
	t.committed = a.Outcome == txnproto.Committed
	switch {
	case t.committed:
		t.Outcome, t.Reason = "committed", ""
		r.recordEnd(p, a.Txn, Step{Event: StepCommitted, Skipped: r.skipped[a.Txn]})
	case a.Reason == txnproto.NoReason:
		t.Outcome = "rolled back"
		r.recordEnd(p, a.Txn, Step{Event: StepRolledBack})
	default:
		t.Outcome, t.Reason = "aborted", a.Reason.String()
		r.recordEnd(p, a.Txn, abortStep(a.Reason))
	}
}

// RequestEnded implements client.Observer.
func (r *execution) RequestEnded(*client.RequestRecord) { r.finishedTxns++ }

// conclude adds the outcomes, the final values and the verdict of the history checker to the result.
func (r *execution) conclude() {
	for _, p := range r.programs {
		t := &r.result.Transactions[p.client]
		t.Txn, t.Attempts = p.txn, p.attempt
		if t.committed {
			continue
		}
		for _, op := range r.notRun(p) {
			t.NotRun = append(t.NotRun, op.String())
			t.skipsAssignment = t.skipsAssignment || op.Variable != ""
		}
	}
	view := r.Cluster.View()
	for k, it := range r.workload.items {
		if !slices.Contains(r.workload.placeholders, it) {
			r.result.Final = append(r.result.Final, r.workload.value(view.Get(txnproto.Key(k)), it))
		}
	}
	if r.result.Stuck {
		r.recorder.MarkUnfinished()
		r.result.unwoken = r.waits.unwoken()
	}
	verdict := r.recorder.Check()
	r.result.Found, r.result.Kept = verdict.Found.String(), verdict.OK
	for i := range verdict.Anomalies {
		r.result.Anomalies = append(r.result.Anomalies, strings.Split(strings.TrimRight(verdict.Anomalies[i].Explain(), "\n"), "\n"))
		r.result.AnomalyNames = append(r.result.AnomalyNames, verdict.Anomalies[i].Title())
	}
	r.deriveExecuted(view)
	if r.writesInPlace() {
		r.result.judgeAsWritten()
	}
}

// notRun lists the operations of p in the input that its last attempt did not reach.
func (r *execution) notRun(p *program) []schedule.Op {
	var out []schedule.Op
	for _, i := range p.ops {
		reached := r.input.Ops[i].Kind == schedule.Begin && p.attempt > 0
		for j := range r.result.Steps {
			s := &r.result.Steps[j]
			reached = reached || s.attempt == p.id && s.op == i
		}
		if !reached && i < r.inputOps {
			out = append(out, r.input.Ops[i])
		}
	}
	return out
}
