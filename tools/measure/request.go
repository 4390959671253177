package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"interleave/internal/realcluster/machine"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// terminal is one closed-loop client, with the simulator's generator and retry policy.
type terminal struct {
	id        txnproto.ClientID
	session   session
	generator txnproto.Generator
	retry     client.Retry
	random    *rng.Stream // for backoff and think times
	journal   *journal
	timer     *machine.Timers
	measuring context.Context // once it is done, no attempt continues
}

// newTerminal connects a client. Its session lasts until ctx is done, and so must outlast measuring.
func newTerminal(ctx, measuring context.Context, d *deployment, id txnproto.ClientID, j *journal) (*terminal, error) {
	session, err := d.connect(ctx, id)
	if err != nil {
		return nil, err
	}
	timer, err := machine.NewTimers(measuring)
	if err != nil {
		return nil, err
	}
	name := "client/" + strconv.Itoa(int(id)) // the simulator's name of its stream
	return &terminal{
		id: id, session: session, generator: d.workload.Generator(d.run.Seed, name, id), retry: d.run.RetryPolicy(),
		random: d.run.Seed.Stream("measured/" + name), journal: j, timer: timer, measuring: measuring,
	}, nil
}

// serveNext runs the next request to its end.
func (t *terminal) serveNext() error {
	r := &request{terminal: t}
	t.journal.openRequest(r)
	return t.session.serve(r)
}

// request is one logical transaction. A session drives it:
//
//	for nextAttempt() { runProgram(); commit or roll back; endAttempt() }
type request struct {
	*terminal
	program txnproto.Program
	record  client.RequestRecord // guarded by the journal
	ended   bool
	backoff time.Duration // before the next attempt

	// Of the current attempt:
	txn    txnproto.TxnID
	reads  []txnproto.Row
	writes []txnproto.Put
}

var (
	errRolledBack = errors.New("the program rolled back")
	errWindowOver = errors.New("the measurement is over")
)

// nextAttempt waits for the backoff, and begins an attempt unless the request or the run is over.
func (r *request) nextAttempt() bool {
	if r.ended {
		return false
	}
	if r.timer.Sleep(r.backoff); r.measuring.Err() != nil {
		return false
	}
	r.reads, r.writes = nil, nil
	r.journal.beginAttempt(r)
	return true
}

// runProgram executes the attempt's operations. It returns nil if the program wants to commit.
func (r *request) runProgram(tx transaction) error {
	var last *txnproto.Result
	var action txnproto.Action
	for r.measuring.Err() == nil {
		switch step := r.journal.nextStep(r.program, last, &action); step {
		case txnproto.StepCommit:
			return nil
		case txnproto.StepRollback:
			return errRolledBack
		case txnproto.StepThink:
			r.timer.Sleep(action.Think)
			last = nil
		case txnproto.StepOp, txnproto.StepOps:
			ops := action.Ops
			if step == txnproto.StepOp {
				ops = []txnproto.Op{action.Op}
			}
			rows, err := r.execute(tx, ops)
			if err != nil {
				return err
			}
			last = &txnproto.Result{Row: rows[0], Rows: rows}
		default:
			return errors.New("savepoints cannot be measured")
		}
	}
	return errWindowOver
}

func (r *request) execute(tx transaction, ops []txnproto.Op) ([]txnproto.Row, error) {
	for _, op := range ops {
		if op.Kind == txnproto.Modify || !measurable(op.Kind) {
			return nil, fmt.Errorf("the operation %v cannot be measured", op.Kind)
		}
	}
	rows, err := tx.execute(ops)
	if err != nil {
		return nil, err
	}
	for i, op := range ops {
		if op.Kind == txnproto.Write {
			r.writes = append(r.writes, txnproto.Put{Key: op.Key, Value: op.Value})
		} else {
			r.reads = append(r.reads, rows[i])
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
func (r *request) endAttempt(outcome error, version func(txnproto.Key) txnproto.Version) error {
	var aborted abortError
	switch {
	case outcome == nil:
		for i := range r.writes {
			r.writes[i].Version = version(r.writes[i].Key)
		}
		r.journal.endAttempt(r, txnproto.Committed, txnproto.NoReason)
	case outcome == errRolledBack:
		r.journal.endAttempt(r, txnproto.Aborted, txnproto.NoReason)
	case outcome == errWindowOver:
	case errors.As(outcome, &aborted):
		r.abort(txnproto.AbortReason(aborted))
	default:
		return outcome
	}
	return nil
}

func (r *request) abort(reason txnproto.AbortReason) {
	mean := r.journal.endAttempt(r, txnproto.Aborted, reason)
	r.backoff = r.retry.Delay(r.record.Attempts+1, mean, r.random.Uint64())
}

// ending returns how the request ends with an attempt's outcome, if it does.
func (r *request) ending(o txnproto.Outcome, reason txnproto.AbortReason) (client.Ending, bool) {
	switch {
	case o == txnproto.Committed:
		return client.EndCommitted, true
	case reason == txnproto.NoReason:
		return client.EndRolledBack, true
	default:
		return client.EndGivenUp, r.record.Attempts == r.retry.MaxAttempts
	}
}
