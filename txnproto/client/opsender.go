package client

import (
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// issue sends a component's operation to shard.
func (a *attempt) issue(phase opPhase, shard txnproto.ShardID, op *txnproto.Op) {
	a.setOp(phase, op)
	a.send(a.s.remote.localCopy(shard))
}

// carry adds op to the next message.
func (a *attempt) carry(op *txnproto.Op) { a.carried = append(a.carried, *op) }

// issueCarried sends the carried operations to shard. REQUIRES: there is one.
func (a *attempt) issueCarried(phase opPhase, shard txnproto.ShardID) {
	a.issue(phase, shard, &a.carried[0])
}

// issueParallel is issueCarried for one of several messages in the same call.
// REQUIRES: shard has a leader.
func (a *attempt) issueParallel(phase opPhase, shard txnproto.ShardID) {
	a.setOp(phase, &a.carried[0])
	a.shard = shard
	a.s.router.addParallel()
	a.transmit()
}

// send sends the current operation to shard, as a new call.
func (a *attempt) send(shard txnproto.ShardID) {
	a.shard = shard
	a.s.router.nextCall()
	a.transmit()
}

// transmit sends the current operation to its shard's leader, or waits until there is one.
func (a *attempt) transmit() {
	s := a.s
	node, ok := s.router.route(a.shard, s.readsStale())
	if !ok {
		a.awaitLeader(a.phase)
		return
	}
	s.state = stateOp
	m := s.router.newMessage(wire.MsgOp, a.shard, node)
	m.Op = a.op
	if a.op.Kind == txnproto.Reconnoitre { // creates no branch
		s.router.call(m)
		return
	}
	if a.op.Kind == txnproto.Sequence {
		s.sequencer.attachClaims(m)
	}
	if a.op.Limit > 0 && s.buffer != nil {
		s.buffer.widenScan(m)
	}
	if len(a.carried) > 0 {
		m.Carry(a.carried)
		a.carried = a.carried[:0]
	}
	if s.lockPoint.reached {
		s.lockPoint.annotate(m)
	}
	if s.intercepts() {
		s.commit.driven.onRequest(m)
	}
	s.branches.callOp(m)
}

// awaitLeader postpones the operation of the given phase; resend continues it.
func (a *attempt) awaitLeader(phase opPhase) {
	a.phase, a.s.state = phase, stateOp
	a.s.router.pollLeader()
}

// resend retries what awaitLeader postponed.
func (a *attempt) resend() {
	switch {
	case a.phase == phaseBatch && len(a.carried) == 0:
		a.s.batch.sendParallel()
	case a.phase == phaseSubmitting:
		a.s.commit.restart()
	default:
		a.transmit()
	}
}

// onPartialReply handles a successful reply to parallel calls that is not the last. Only the
// last counts towards latency, since the others overlap with it.
func (a *attempt) onPartialReply(m *wire.Message) {
	a.s.branches.noteReply(m)
	a.s.reads.noteValidAt(m.ReadsAt)
	if a.phase == phaseBatch {
		a.s.batch.collect(m)
	}
}

// onReply passes the reply that ends the current call to the component that issued the operation.
func (a *attempt) onReply(m *wire.Message) {
	s := a.s
	a.chargeCall(m)
	if m.Reason != txnproto.NoReason && !m.Refused {
		a.onAborted(m)
		return
	}
	if a.phase != phaseReconnaissance && a.phase != phaseDryRun { // these create no branch
		s.branches.noteReply(m)
		s.reads.noteValidAt(m.ReadsAt)
		if m.Refused {
			a.onRefused(m)
			return
		}
	}
	if a.phase != phaseProgram {
		a.onComponentReply(m)
		return
	}
	row := &m.Result.Row
	if m.Op.SQL != 0 {
		s.reads.noteSQL(&m.Op, row, s.c.cluster)
	}
	s.reads.noteRead(&a.op, &m.Op, row)
	a.opsDone++
	if s.c.cfg.Protocol.Exposes() {
		s.lockPoint.afterOp(&a.op, row)
	}
	if !s.locker.retries(*row) {
		a.deliver(&m.Result)
	}
}

// onComponentReply handles a successful reply in any phase but phaseProgram.
func (a *attempt) onComponentReply(m *wire.Message) {
	switch s := a.s; a.phase {
	case phaseScan:
		a.onScanReply(m)
	case phaseBatch:
		s.batch.onReply(m)
	case phaseLocking:
		s.locks.onLockReply(m)
	case phaseFetching:
		s.locks.onFetchReply(m)
		a.setOp(phaseProgram, &a.act.Op)
		a.run()
	case phaseFlushing:
		a.phase = phaseProgram
		s.router.endParallel()
		s.commit.start()
	case phaseRollingBack:
		s.savepoints.rollBackNextBranch()
	case phaseDryRun:
		s.dryRun.onReply(m)
	case phaseReconnaissance:
		s.sequencer.onReconnaissanceReply(m)
	case phaseSequencing:
		s.tx.Place = txnproto.Place(m.Op.Value)
		a.advance(nil)
	default:
		panic("client: unknown phase of a session")
	}
}

// onAborted handles the reply of a shard that has aborted the attempt.
func (a *attempt) onAborted(m *wire.Message) {
	a.op = m.Op // in a batch, the operation that failed
	a.s.branches.remove(m.Shard)
	a.s.timestamps.catchUp(m)
	a.abort(m.Reason)
}

// onRefused tells the program that an operation failed without aborting the attempt. The row
// that caused a constraint violation counts as read.
func (a *attempt) onRefused(m *wire.Message) {
	s := a.s
	if a.phase == phaseBatch {
		s.batch.collect(m)
	}
	if m.Reason == txnproto.Constraint && !m.Op.SQL.Has(txnproto.FromSQL) { // see txnproto.LeftSnapshot
		s.reads.noteRead(&m.Op, &m.Op, &m.Result.Row)
	}
	a.complete(s.c.result(txnproto.Result{Row: m.Result.Row, Refused: m.Reason}))
}
