package main

import (
	"errors"
	"fmt"

	"interleave/experiments/realcluster/load"
	"interleave/txnproto"
)

// terminal is one client of the loop that simulate measure uses. Its session drives each request:
//
//	for nextAttempt() { runProgram(); commit or roll back; endAttempt() }
//
// A session runs without the mutex of the loop, which these methods take when they need it.
type terminal struct {
	*load.Client
	trial   *trial
	session session

	// Of the current attempt:
	reads  []txnproto.Row
	writes []txnproto.Put
}

// serveNext runs the next request of a probe to its end.
func (t *terminal) serveNext() error {
	t.trial.loop.Locked(t.Issue)
	return t.session.serve(t)
}

// nextAttempt waits for the backoff, and begins an attempt unless the request or the run is over.
func (t *terminal) nextAttempt() (begun bool) {
	t.reads, t.writes = nil, nil
	t.trial.loop.Locked(func() {
		begun = t.NextAttempt()
		if begun {
			t.Program.Start(t.Tx.Attempt, t.trial.run.FreshKeys)
		}
	})
	return begun
}

// runProgram executes the attempt's operations. It returns nil if the program wants to commit.
func (t *terminal) runProgram(tx transaction) (err error) {
	t.trial.loop.Locked(func() { err = t.runSteps(tx) })
	return err
}

func (t *terminal) runSteps(tx transaction) error {
	var last *txnproto.Result
	var action txnproto.Action
	for !t.trial.loop.Over() {
		switch step := t.Program.Next(last, &action); step {
		case txnproto.StepCommit:
			return nil
		case txnproto.StepRollback:
			return load.ErrRolledBack
		case txnproto.StepThink:
			t.Pause(action.Think)
			last = nil
		case txnproto.StepOp, txnproto.StepOps:
			ops := action.Ops
			if step == txnproto.StepOp {
				ops = []txnproto.Op{action.Op}
			}
			rows, err := t.execute(tx, ops)
			if err != nil {
				return err
			}
			last = &txnproto.Result{Row: rows[0], Rows: rows}
		default:
			return errors.New("savepoints cannot be measured")
		}
	}
	return load.ErrOver
}

func (t *terminal) execute(tx transaction, ops []txnproto.Op) (rows []txnproto.Row, err error) {
	for _, op := range ops {
		if op.Kind == txnproto.Modify || !measurable(op.Kind) {
			return nil, fmt.Errorf("the operation %v cannot be measured", op.Kind)
		}
	}
	t.trial.loop.Unlocked(func() { rows, err = tx.execute(ops) })
	if err != nil {
		return nil, err
	}
	for i, op := range ops {
		if op.Kind == txnproto.Write {
			t.writes = append(t.writes, txnproto.Put{Key: op.Key, Value: op.Value})
		} else {
			t.reads = append(t.reads, rows[i])
		}
	}
	return rows, nil
}

// measurable reports whether a program may declare an operation. It executes Modify as a read and a write.
func measurable(k txnproto.OpKind) bool {
	return k == txnproto.Read || k == txnproto.ReadForUpdate || k == txnproto.Write || k == txnproto.Modify
}

// endAttempt records the outcome of runProgram and the commit. It returns those that are failures of
// the measurement. version gives the versions that a commit installed.
func (t *terminal) endAttempt(outcome error, version func(txnproto.Key) txnproto.Version) (failure error) {
	if reason, aborted := errors.AsType[abortError](outcome); aborted {
		outcome = &load.AbortError{Reason: txnproto.AbortReason(reason)}
	}
	t.trial.loop.Locked(func() {
		record, err := t.EndAttempt(outcome, len(t.reads)+len(t.writes))
		failure = err
		if outcome == nil {
			for i := range t.writes {
				t.writes[i].Version = version(t.writes[i].Key)
			}
			t.trial.commits = append(t.trial.commits, commit{*record, t.reads, t.writes})
		}
	})
	return failure
}

// retryAtOnce records an abort, and begins the next attempt if no backoff precedes it.
func (t *terminal) retryAtOnce(reason txnproto.AbortReason) (atOnce bool) {
	_ = t.endAttempt(abortError(reason), nil) // An abort is not a failure.
	t.trial.loop.Locked(func() { atOnce = t.RetriesAtOnce() })
	return atOnce && t.nextAttempt()
}
