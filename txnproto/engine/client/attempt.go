package client

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/policies"
	"interleave/txnproto/engine/wire"
)

// attempt runs the request's program once, up to its commit or abort. It is a loop that is driven by events. The
// advance method asks the program for its next step, and passes the step to session.execution. The step's result
// leads to the next call of advance. The package comment follows one attempt from start to end.
//
// Invariant: at most one step of the program is in progress, and the attempt ends exactly once, in request.onFinished
// or in attempt.abort, unless session.close cancels it at the end of the run.
type attempt struct {
	s *session

	begin   event.Time
	parts   wire.Parts // latency so far, by component
	opsDone int        // operations of the program that have completed
	// unaccounted is the time that parts has only as a remainder; see RequestRecord.Unaccounted.
	unaccounted time.Duration

	step txnproto.Step   // the program's latest step; maintained only for Config.Programs
	act  txnproto.Action // the arguments of the program's latest step

	// op is the current operation. It comes from the program, unless session.execution has issued an operation of
	// its own, such as a rollback to a savepoint.
	op    txnproto.Op
	blame blame
	// mustFinish keeps a deadline, a timeout and the end of the run from cancelling the attempt. It is set once other
	// transactions may have read the attempt's writes.
	mustFinish bool
	timeout    event.Timer // see deadline.go
}

// blame says whether the report of contended keys attributes an abort to the key of the current operation.
type blame bool

const (
	blameKey  blame = true
	blameNone blame = false
)

// start begins the attempt that session.tx describes.
func (a *attempt) start() {
	s := a.s
	a.begin, a.parts, a.opsDone = s.now(), wire.Parts{}, 0
	a.unaccounted = 0
	a.blame, a.mustFinish = blameKey, false
	if d := &s.c.deadlines; d.attemptTimeout > 0 {
		a.timeout = s.c.loop.Schedule(s.now().Add(d.attemptTimeout), d.hAttempt, uint64(s.id))
	}
	if s.c.OnAttemptBegin != nil {
		s.c.OnAttemptBegin(&s.tx)
	}
	s.router.reset()
	s.commit.reset()
	s.branches.clear()
	s.reads.reset()
	s.serial.reset()
	s.savepoints.reset()
	s.execution.reset()
	a.startProgram()
	s.tx.ReadOnly = (s.c.cfg.Protocol.TellReadOnly || s.c.cfg.Staleness > 0) && a.declaresReadOnly()
	if !s.timestamps.stampAttempt() {
		s.timestamps.askOracle(a)
		return
	}
	s.execution.begin()
}

// onTimestamp receives the timestamp that attempt.start requested from the oracle, and begins to execute the attempt.
func (a *attempt) onTimestamp(ts txnproto.Timestamp) {
	a.s.timestamps.assign(ts)
	a.s.execution.begin()
}

// startProgram rewinds the program to its first step.
func (a *attempt) startProgram() {
	s := a.s
	s.request.prog.Start(s.tx.Attempt, s.c.cfg.Retry.FreshKeys && s.tx.Attempt > 1)
	if c := s.request.conductor; c != nil {
		s.tx.Level = c.Level()
	}
	if o := s.c.cfg.Programs; o != nil {
		o.Started(&s.tx)
	}
}

// declaresReadOnly reports whether the program declares that it writes nothing.
func (a *attempt) declaresReadOnly() bool {
	prog := a.s.request.prog
	p, ok := prog.(txnproto.Declarer)
	if !ok {
		r, ok := prog.(txnproto.Reader)
		return ok && r.OnlyReads()
	}
	ops := a.s.c.declare(p)
	for i := range ops {
		if k := ops[i].Kind; k != txnproto.Read && k != txnproto.Scan {
			return false
		}
	}
	return true
}

// advance performs the program's next step. The parameter last is the result of the previous step, or nil if the
// previous step was not an operation.
func (a *attempt) advance(last *txnproto.Result) {
	s := a.s
	a.blame = blameKey
	switch a.nextStep(last) {
	case txnproto.StepOp:
		s.c.noteWaitClause(&a.act.Op)
		a.run(&a.act.Op, a)
	case txnproto.StepOps:
		for i := range a.act.Ops {
			s.c.noteWaitClause(&a.act.Ops[i])
		}
		s.execution.runBatch(a.act.Ops, a)
	case txnproto.StepThink:
		s.state = stateThink
		a.charge(wire.PartThink, a.act.Think)
		s.router.setTimer(a.act.Think, s.c.hThought)
	case txnproto.StepCommit:
		s.execution.commit()
	case txnproto.StepRollback:
		s.branches.abortAll(txnproto.NoReason)
		s.request.onFinished(EndRolledBack)
	case txnproto.StepSavepoint:
		s.savepoints.set(a.act.Savepoint)
		a.advance(nil)
	case txnproto.StepRollbackTo:
		s.execution.rollBackTo(s.savepoints.rewind(a.act.Savepoint))
	case txnproto.StepTalk:
		s.timestamps.endStatement()
		if s.remote.active() {
			s.remote.sendStatementResult()
			return
		}
		a.advance(nil)
	default:
		panic("client: unknown step")
	}
}

func (c *Clients) noteWaitClause(op *txnproto.Op) {
	switch {
	case op.Wait == txnproto.WaitSkip:
		c.waitClause = "SKIP LOCKED"
	case op.Wait == txnproto.WaitNot:
		c.waitClause = "NOWAIT"
	case op.Timeout > 0:
		c.waitClause = "a lock timeout"
	}
}

// WaitClause names the clause with which an operation has last limited its wait for a lock, or returns "" if none has.
func (c *Clients) WaitClause() string { return c.waitClause }

// nextStep asks the program for its next step, and stores the step's arguments in a.act.
func (a *attempt) nextStep(last *txnproto.Result) txnproto.Step {
	s, o := a.s, a.s.c.cfg.Programs
	if o == nil {
		return s.request.prog.Next(last, &a.act)
	}
	if last != nil {
		o.Returned(&s.tx, a.step, &a.act, last)
	}
	if a.step = s.request.prog.Next(last, &a.act); a.step != txnproto.StepOp && a.step != txnproto.StepOps {
		o.Stepped(&s.tx, a.step, &a.act)
	}
	return a.step
}

// run records the program's operation op as the current operation, and passes it to session.execution.
func (a *attempt) run(op *txnproto.Op, then resultHandler) {
	a.setOp(op, blameKey)
	a.s.execution.run(&a.op, then)
}

// onResult continues the program with the result of its step.
func (a *attempt) onResult(r *txnproto.Result) { a.advance(r) }

// setOp replaces the current operation.
func (a *attempt) setOp(op *txnproto.Op, b blame) { a.op, a.blame = *op, b }

// setBlame sets whether an abort during the current operation is attributed to that operation's key.
func (a *attempt) setBlame(b blame) { a.blame = b }

// setMustFinish keeps a deadline and the end of the run from cancelling the attempt.
func (a *attempt) setMustFinish() { a.mustFinish = true }

// countOps adds to the number of completed operations.
func (a *attempt) countOps(n int) { a.opsDone += n }

// onAbortReply handles the reply of a shard that has aborted the attempt instead of performing an
// operation. That shard has already ended its branch.
func (a *attempt) onAbortReply(m *wire.Message) {
	a.op = m.Op // if the message had several operations, this is the one that failed
	a.s.branches.remove(m.Shard)
	a.s.timestamps.catchUp(m)
	a.showConflict(m.Reason)
	a.abort(m.Reason)
}

// onKilled handles an abort that is not the reply to an operation. For example, an older
// transaction has wounded the attempt at a shard where it holds a lock.
func (a *attempt) onKilled(reason txnproto.AbortReason) {
	s := a.s
	if !s.state.inAttempt() || s.state == stateCommit {
		return // the attempt has ended, or the outcome of its commit will report the abort
	}
	// If a call is pending, count its duration as lock wait. The aborted attempt gets no reply that would report the
	// wait.
	a.interrupt(reason, s.router.pending())
}

// interrupt aborts the attempt in the middle of a step, which has waited for a lock for the given time.
func (a *attempt) interrupt(reason txnproto.AbortReason, blocked time.Duration) {
	s := a.s
	if s.state == stateStatement {
		// Between two statements, control is at the client. The client therefore handles the abort, and the request
		// leaves the node that was executing it.
		s.remote.detach()
	}
	s.router.cancelTimer()
	s.request.chargeLostWait(blocked)
	a.abort(reason)
}

// abortOp aborts the attempt because the current operation has failed at the client.
func (a *attempt) abortOp(reason txnproto.AbortReason) {
	a.s.state = stateOp
	a.showConflict(reason)
	a.abort(reason)
}

// showConflict tells the policies that the current operation has caused the abort, if it is to blame.
func (a *attempt) showConflict(reason txnproto.AbortReason) {
	if a.blame == blameKey && policies.ArisesAtOperation(reason) {
		a.s.c.policies.Conflicted(a.s.tx.ID, a.op.Key)
	}
}

// abort ends the attempt at all its branches. The request then retries or gives up.
func (a *attempt) abort(reason txnproto.AbortReason) {
	a.s.branches.abortAll(reason)
	a.s.request.onAborted(reason)
}

// charge adds d to one component of the attempt's latency.
func (a *attempt) charge(p wire.Part, d time.Duration) { a.parts[p] += d }

// chargeCall charges the attempt with the latency of the call that m answers.
func (a *attempt) chargeCall(m *wire.Message) { a.unaccounted += a.s.router.addLatency(&a.parts, m) }

// chargeRemainder makes the latency components of a finished attempt sum to the attempt's duration. Without faults,
// a remainder fails the run. With faults, it is time lost in a failover, which is charged to wire.PartReplication.
func (a *attempt) chargeRemainder() {
	remainder := a.s.now().Sub(a.begin) - a.parts.Sum()
	a.parts[wire.PartReplication] += remainder
	a.unaccounted += remainder.Abs()
}

// report passes the ended attempt to the observers. The parameter more is true if the request continues with another
// transaction, as a SQL script can.
func (a *attempt) report(o txnproto.Outcome, reason txnproto.AbortReason, more bool) {
	s := a.s
	s.c.loop.Cancel(a.timeout)
	s.request.showOutcome(o, reason)
	if p := s.c.cfg.Programs; p != nil {
		p.Ended(&s.tx, o, more)
	}
	if s.c.closing && o != txnproto.Committed {
		return // the end of the run has cancelled the attempt, which does not count as an abort
	}
	rec := &s.c.attemptRecord
	*rec = AttemptRecord{
		Txn: s.tx.ID, Request: s.tx.Request, Client: s.id, Class: s.tx.Class, Attempt: s.tx.Attempt,
		Begin: a.begin, End: s.now(), Outcome: o, Reason: reason, GoesOn: more, Ops: a.opsDone, Arrival: s.request.arrival,
	}
	if o == txnproto.Aborted && reason != txnproto.NoReason && s.state == stateOp && a.blame == blameKey {
		rec.Key, rec.KeyKnown = a.op.Key, true
	}
	s.c.cfg.Observer.AttemptEnded(rec)
}
