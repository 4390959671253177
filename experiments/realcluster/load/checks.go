package load

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"interleave/experiments/realcluster/transport"
	"interleave/reports/analysis/checklist"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto"
	"interleave/txnproto/audit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/history"
	"interleave/workloads"
)

// checks feeds the simulator's checkers with what the clients observe and the shards report.
type checks struct {
	db      *transport.Database
	level   history.Level // guaranteed by the protocol
	ledger  *audit.Ledger
	history *historyFile
}

func newChecks(l *Load) (*checks, error) {
	db := l.db
	level, err := history.ParseLevel(db.Protocol.Promised(db.Params))
	if err != nil {
		return nil, err
	}
	c := &checks{db: db, level: level}
	config := audit.Config{
		Workload: db.Workload, Clients: db.Plan.Clients, ShardOf: db.ShardOf, Now: l.now, KeyName: c.keyName,
		ValueName: func(_ txnproto.Key, v txnproto.Value) string { return fmt.Sprint("value ", v) },
	}
	config.DirtyReads[txnproto.DefaultLevel] = level <= history.ReadUncommitted
	if db.Protocol.FreshReads {
		config.MaxStaleness = func(*txnproto.Info) (time.Duration, bool) { return 0, true }
	}
	c.ledger = audit.NewLedger(config)
	c.history, err = newHistoryFile(l, history.Header{
		Protocol: db.Plan.Protocol, Level: level, Seed: uint64(db.Plan.Seed), BaseKeys: db.Workload.InitialKeys(), Spec: l.Spec,
	})
	return c, err
}

func (c *checks) keyName(k txnproto.Key) string {
	if w, ok := c.db.Workload.(txnproto.KeyNamer); ok {
		return w.KeyName(k)
	}
	return fmt.Sprint("key ", k)
}

func (c *checks) attemptEnded(a *attempt, r *client.AttemptRecord) {
	c.ledger.Ended(&a.tx, r.Outcome, false)
	if r.Outcome == txnproto.Committed {
		c.history.Commit(&history.Commit{
			Txn: history.TxnID(r.Txn), Request: history.RequestID(r.Request), Client: uint32(r.Client), Class: uint16(r.Class),
			Begin: history.Time(r.Begin), End: history.Time(r.End), Writes: a.wrote, Reads: a.reads.rows, Scans: a.reads.scans,
		})
	}
}

// onWrites records a shard's report of writes that have become visible.
func (c *checks) onWrites(m *transport.Message) {
	if m.Kind == transport.Installed {
		c.ledger.Installed(m.From, m.Tx.ID, m.Puts)
		c.history.addWrites(m)
		if w, ok := c.db.Workload.(interface{ Committed([]txnproto.Put) }); ok {
			w.Committed(m.Puts)
		}
		return
	}
	c.ledger.TakenBack(m.Tx.ID, m.Puts)
	if m.Kind == transport.TakenBack {
		c.history.addWrites(m)
		c.history.Abort(history.TxnID(m.Tx.ID))
	}
}

// Result checks the run against its final state, and returns the statistics of its slices so far, with the verdict.
// REQUIRES: Run has returned without a failure.
func (l *Load) Result(final FinalState) (*result.Result, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	c, r := l.checks, l.result
	if err := c.checkIsolation(r, l.Progress); err != nil {
		return nil, err
	}
	rows := final.view(l.db)
	for _, check := range checklist.Data(c.ledger.Close(slices.Values(rows.written))) {
		if check.Name != checklist.StalenessCheck || l.db.Protocol.FreshReads {
			r.Checks = append(r.Checks, check)
		}
	}
	if n := c.ledger.Unverified(); n > 0 {
		r.AddNotes(finding.Note(finding.UnverifiedReads, note.Args{Count: uint64(n)}))
	}
	if replicas := l.db.Plan.Replicas; len(replicas[0]) > 1 {
		r.Checks = append(r.Checks, checklist.Outcome(result.ReplicasCheck, result.VerdictReplicasDiffer, final.difference(replicas, c.keyName)))
	}
	if checklist.HasInvariant(l.db.Workload) {
		r.Checks = append(r.Checks, c.checkInvariant(rows))
	}
	if i := slices.IndexFunc(r.Checks, func(k result.Check) bool { return k.Status == result.CheckFailed }); i >= 0 {
		r.Verdict, r.Why = r.Checks[i].Verdict, r.Checks[i].Detail
	}
	if l.History == nil {
		return r, nil
	}
	_, err := io.Copy(l.History, c.history.contents())
	return r, err
}

func (c *checks) checkIsolation(r *result.Result, p *Progress) error {
	h, err := c.history.check(history.Options{
		Promised: c.level,
		ShardOf:  func(k history.Key) history.ShardID { return history.ShardID(c.db.ShardOf(txnproto.Key(k))) },
		Present:  func(k history.Key) bool { return txnproto.HoldsAtStart(c.db.Workload, txnproto.Key(k)) },
		KeyName:  func(k history.Key) string { return c.keyName(txnproto.Key(k)) },
	})
	if err != nil {
		return err
	}
	r.Isolation = p.addIsolation(result.Isolation{
		Promised: c.db.Protocol.Promised(c.db.Params), Found: h.Found.String(), Exact: h.Exact, Transactions: uint64(h.Transactions),
		Note: h.Note, Anomalies: append([]result.Anomaly{}, checklist.Anomalies(h)...),
	}, h.Found)
	violation := ""
	h.OK = h.OK && !checklist.Inconsistent(h)
	if !h.OK {
		violation = fmt.Sprintf("%s violated its isolation level (%v): %s", c.db.Plan.Protocol, h.Broken(), h.Verdict())
	}
	r.Checks = append(r.Checks, checklist.Outcome(result.IsolationCheck, result.VerdictIsolation, violation))
	return nil
}

func (c *checks) checkInvariant(final txnproto.View) result.Check {
	switch err := c.db.Workload.Check(final); {
	case err == nil:
		return checklist.Outcome(result.InvariantCheck, result.VerdictInvariant, "")
	case c.level == history.NoLevel && !errors.Is(err, workloads.ErrProgram):
		detail := "violated, but " + c.db.Plan.Protocol + " guarantees no isolation"
		return result.Check{Name: result.InvariantCheck, Status: result.CheckSkipped, Reason: result.SkipNoIsolation, Detail: detail}
	default:
		return checklist.Outcome(result.InvariantCheck, result.VerdictInvariant, err.Error())
	}
}
