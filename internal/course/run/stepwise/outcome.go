package stepwise

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/course/schedule"
	"interleave/internal/course/trace"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/history"
)

// Installed implements nodes.InstallRecorder.
func (r *execution) Installed(shard txnproto.ShardID, _ uint64, txn txnproto.TxnID, puts []txnproto.Put) {
	for i := range puts {
		k, v := puts[i].Key, puts[i].Version
		r.writers[client.ReadVersion{Key: k, Version: v}] = txn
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

// Committed implements txnproto.Recorder.
func (r *execution) Committed(c *client.CommitRecord) {
	r.commit = *c
	r.commit.Txn = r.historyTxn(c.Txn)
	r.recorder.Committed(&r.commit)
}

// historyTxn is an attempt's number in the history: that of its transaction in the
// schedule. An attempt whose writes are taken back has one of its own, since its
// transaction may be tried again, and commit.
func (r *execution) historyTxn(t txnproto.TxnID) txnproto.TxnID {
	if _, ok := r.takenBack[t]; ok {
		return schedule.MaxTxn + 1 + t
	}
	if n := r.owner[t].txn; n > 0 {
		return txnproto.TxnID(n)
	}
	return schedule.MaxTxn + 1 // 0 names no transaction there
}

// historyTxnName is what a transaction of the history is called: as in the schedule, an
// attempt that was not the last with its number.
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

// AttemptEnded implements txnproto.Observer.
func (r *execution) AttemptEnded(a *client.AttemptRecord) {
	p := r.programs[a.Client]
	t := &r.out.Transactions[p.client]
	t.committed = a.Outcome == txnproto.Committed
	switch {
	case t.committed:
		t.Outcome, t.Reason = "committed", ""
		r.end(p, a.Txn, Step{Event: StepCommitted, Skipped: r.skipped[a.Txn]})
	case a.Reason == txnproto.NoReason:
		t.Outcome = "rolled back"
		r.end(p, a.Txn, Step{Event: StepRolledBack})
	default:
		t.Outcome, t.Reason = "aborted", a.Reason.String()
		r.end(p, a.Txn, abortStep(a.Reason))
	}
}

// RequestEnded implements txnproto.Observer.
func (r *execution) RequestEnded(*client.RequestRecord) { r.ended++ }

// judge fills in what is known at the end.
func (r *execution) judge() {
	for _, p := range r.programs {
		t := &r.out.Transactions[p.client]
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
			r.out.Final = append(r.out.Final, r.workload.value(view.Get(txnproto.Key(k)), it))
		}
	}
	if r.out.Stuck {
		r.recorder.MarkUnfinished()
		for _, w := range r.outlived {
			if !slices.ContainsFunc(r.waiting, func(live schedule.WaitEdge) bool { return live.From == w.From }) {
				r.out.unwoken = append(r.out.unwoken, w)
			}
		}
	}
	res := r.recorder.Check()
	r.out.Found, r.out.Kept = res.Found.String(), res.OK
	for i := range res.Anomalies {
		r.out.Anomalies = append(r.out.Anomalies, strings.Split(strings.TrimRight(res.Anomalies[i].Explain(), "\n"), "\n"))
		r.out.AnomalyNames = append(r.out.AnomalyNames, res.Anomalies[i].Title())
	}
	r.execute(view)
}

// notRun lists the operations of p in the input that its last attempt did not reach.
func (r *execution) notRun(p *program) []schedule.Op {
	var out []schedule.Op
	for _, i := range p.ops {
		came := r.s.Ops[i].Kind == schedule.Begin && p.attempt > 0
		for j := range r.out.Steps {
			s := &r.out.Steps[j]
			came = came || s.attempt == p.id && s.op == i
		}
		if !came && i < r.written {
			out = append(out, r.s.Ops[i])
		}
	}
	return out
}
