package client

import (
	"time"

	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// opPhase says which component has issued the current operation, and so receives its reply.
type opPhase uint8

const (
	phaseProgram        opPhase = iota // a single-row operation of the program
	phaseScan                          // a scan, one shard at a time
	phaseBatch                         // independent operations of the program
	phaseLocking                       // acquiring predeclared locks
	phaseFetching                      // reading a row that was locked without its value
	phaseFlushing                      // sending buffered writes before the commit
	phaseRollingBack                   // rolling back to a savepoint, one branch at a time
	phaseDryRun                        // discovering the program's read and write set
	phaseReconnaissance                // discovering the rows in declared ranges
	phaseSequencing                    // obtaining a position in the global order
	phaseSubmitting                    // waiting for a leader to send the commit request to
)

// attempt executes the program once, up to its commit or abort. It sends the operations, both
// the program's and those of the components in session, and hands out the replies.
type attempt struct {
	s *session

	begin   event.Time
	parts   wire.Parts // latency so far
	opsDone int

	phase   opPhase
	step    txnproto.Step    // of act; only for Config.Programs
	act     txnproto.Action  // the program's latest step
	op      txnproto.Op      // the current operation
	shard   txnproto.ShardID // of op
	carried []txnproto.Op    // operations of the next message, if it carries several

	scanRows []txnproto.Row // of the shards that the current scan has visited
}

// start begins the attempt that session.tx describes.
func (a *attempt) start() {
	s := a.s
	a.begin, a.parts, a.opsDone = s.now(), wire.Parts{}, 0
	a.phase, a.carried = phaseProgram, a.carried[:0]
	s.router.reset()
	s.commit.reset()
	s.branches.clear()
	s.reads.reset()
	s.batch.reset()
	s.savepoints.reset()
	s.lockPoint.reset()
	s.dryRun.reset()
	if s.buffer != nil {
		s.buffer.reset()
	}
	a.startProgram()
	s.tx.ReadOnly = (s.c.cfg.Protocol.TellReadOnly || s.c.cfg.Staleness > 0) && a.declaresReadOnly()
	s.tx.Place = 0
	if s.timestamps.stampAttempt() {
		a.execute()
	}
}

// startProgram rewinds the program.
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

// execute runs the program, after whatever the protocol must do with its read and write set.
// REQUIRES: the attempt has its timestamp.
func (a *attempt) execute() {
	s := a.s
	protocol := s.c.cfg.Protocol
	if s.intercepts() {
		s.commit.driven.begin()
		return
	}
	if !protocol.Declares && !protocol.Sequenced {
		a.advance(nil)
		return
	}
	declared := s.dryRun.ops
	if p, ok := s.request.prog.(txnproto.Declarer); ok {
		declared = s.c.declare(p)
	} else if !s.dryRun.done {
		s.dryRun.start() // calls execute again
		return
	}
	if protocol.Declares {
		s.locks.acquire(declared)
		return
	}
	s.sequencer.start(declared)
}

// nextStep asks the program for its next step, whose arguments it leaves in act.
func (a *attempt) nextStep(last *txnproto.Result) txnproto.Step {
	s, o := a.s, a.s.c.cfg.Programs
	if o == nil || s.dryRun.active {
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

// advance performs the program's next step.
func (a *attempt) advance(last *txnproto.Result) {
	s := a.s
	a.phase = phaseProgram
	switch a.nextStep(last) {
	case txnproto.StepOp:
		a.beginOp()
	case txnproto.StepOps:
		if s.buffer != nil && !anyTry(a.act.Ops) {
			s.buffer.startBatch(a.act.Ops)
			return
		}
		s.batch.start(a.act.Ops)
	case txnproto.StepThink:
		if s.dryRun.active {
			a.advance(nil)
			return
		}
		s.state = stateThink
		a.parts[wire.PartThink] += a.act.Think
		s.router.setTimer(a.act.Think, s.c.hThought)
	case txnproto.StepCommit:
		switch {
		case s.dryRun.active:
			s.dryRun.finish()
		case s.readsStale():
			s.branches.clear()
			s.commit.startWith(localCommit{})
		case s.cache.dirty():
			s.locks.flushWrites()
		default:
			s.commit.start()
		}
	case txnproto.StepRollback:
		if s.dryRun.active {
			s.dryRun.finish()
			return
		}
		s.branches.abortAll(txnproto.NoReason)
		s.request.onFinished(EndRolledBack)
	case txnproto.StepSavepoint:
		s.savepoints.set(a.act.Savepoint)
		a.advance(nil)
	case txnproto.StepRollbackTo:
		s.savepoints.rollBackTo(a.act.Savepoint)
	case txnproto.StepTalk:
		s.timestamps.endStatement()
		if s.remote.active() && !s.dryRun.active {
			s.remote.sendStatementResult()
			return
		}
		a.advance(nil)
	default:
		panic("client: unknown step")
	}
}

// beginOp begins the program's operation, act.Op.
func (a *attempt) beginOp() {
	s := a.s
	a.op = a.act.Op
	if s.dryRun.active {
		s.dryRun.run(&a.act.Op)
		return
	}
	if s.buffer != nil && s.buffer.runLocally(&a.op) {
		return
	}
	if s.c.cfg.Protocol.Exposes() {
		s.lockPoint.beforeOp(&a.op)
	}
	if !s.timestamps.setsSnapshots() || s.timestamps.setSnapshot(&a.op) {
		a.run()
	}
}

// beginSingle begins an operation of a batch as if the program had issued it alone.
func (a *attempt) beginSingle(op *txnproto.Op) {
	a.act.Op = *op
	a.beginOp()
}

// runAt runs the current operation on the given snapshot.
func (a *attempt) runAt(snapshot txnproto.Version) {
	a.op.Snapshot = snapshot
	a.run()
}

// run runs the current operation, at the client if its row is cached.
func (a *attempt) run() {
	switch s := a.s; {
	case s.cache.active() && s.locks.runLocally(&a.op):
	case a.op.Kind == txnproto.Scan:
		a.startScan()
	default:
		a.send(s.c.cluster.ShardOf(a.op.Key))
	}
}

// complete passes the result of an operation to the program, or to the batch that it is part of.
func (a *attempt) complete(r *txnproto.Result) {
	a.phase = phaseProgram
	if a.s.batch.active() {
		a.s.batch.onResult(r)
		return
	}
	a.advance(r)
}

// setOp replaces the current operation.
func (a *attempt) setOp(phase opPhase, op *txnproto.Op) { a.phase, a.op = phase, *op }

// countOps counts completed operations of the program.
func (a *attempt) countOps(n int) { a.opsDone += n }

// deliver completes the program's single operation with what its shard has returned.
func (a *attempt) deliver(r *txnproto.Result) {
	if w := a.s.buffer; w != nil && a.act.Op.Kind.Writes() {
		w.complete(&a.act.Op, r.Row)
		return
	}
	a.complete(r)
}

// onKilled handles the notice that a shard's controller has aborted the attempt.
func (a *attempt) onKilled(reason txnproto.AbortReason) {
	s := a.s
	if !s.state.inAttempt() || s.state == stateCommit {
		return // it has ended, or the commit's outcome will report the abort
	}
	if s.state == stateStatement {
		s.remote.detach() // the notice reaches the client
	}
	s.router.cancelTimer()
	s.request.chargeLostWait(s.router.pending()) // no reply accounts for a victim's wait
	a.abort(reason)
}

// abort ends the attempt at all its branches.
func (a *attempt) abort(reason txnproto.AbortReason) {
	a.s.branches.abortAll(reason)
	a.s.request.onAborted(reason)
}

// abortOp aborts the attempt because the current operation has failed at the client.
func (a *attempt) abortOp(reason txnproto.AbortReason) {
	a.s.state = stateOp
	a.abort(reason)
}

// charge adds d to one part of the attempt's latency.
func (a *attempt) charge(p wire.Part, d time.Duration) { a.parts[p] += d }

// chargeCall adds the latency of the call that m answers.
func (a *attempt) chargeCall(m *wire.Message) { a.s.router.addLatency(&a.parts, m) }

// chargeRemainder makes the parts of a finished attempt sum to its duration. They already do
// without faults; time lost on a crashed node counts as replication.
func (a *attempt) chargeRemainder() {
	a.parts[wire.PartReplication] += a.s.now().Sub(a.begin) - a.parts.Sum()
}

// report passes the ended attempt to the observer. more says that its request continues with
// another transaction.
func (a *attempt) report(o txnproto.Outcome, reason txnproto.AbortReason, more bool) {
	s := a.s
	if p := s.c.cfg.Programs; p != nil {
		p.Ended(&s.tx, o, more)
	}
	if s.c.closing && o != txnproto.Committed {
		return // cancelled by the end of the run, not aborted
	}
	rec := &s.c.attemptRecord
	*rec = AttemptRecord{
		Txn: s.tx.ID, Request: s.tx.Request, Client: s.id, Class: s.tx.Class, Attempt: s.tx.Attempt,
		Begin: a.begin, End: s.now(), Outcome: o, Reason: reason, GoesOn: more, Ops: a.opsDone,
	}
	onRow := a.phase == phaseProgram || a.phase == phaseLocking || a.phase == phaseBatch
	if o == txnproto.Aborted && reason != txnproto.NoReason && s.state == stateOp && onRow {
		rec.Key, rec.KeyKnown = a.op.Key, true
	}
	s.c.cfg.Observer.AttemptEnded(rec)
}
