package host

import (
	"fmt"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/engine/wrapping"
)

// interactive is the mode in which a client sends its operations one by one. It submits each to the controller,
// executes it once it is granted, and replies. The package documentation follows an operation through it.
//
// A call through h.mode is a step that another mode may override. In an interactive run it reaches the method of
// the same name in this file.
type interactive struct{ h *Host }

// handle dispatches m by its kind.
func (x *interactive) handle(m *wire.Message) {
	switch h := x.h; m.Kind {
	case wire.MsgOp:
		x.onOp(m)
	case wire.MsgAbort:
		x.onAbort(m)
	case wire.MsgEnd:
		x.onEnd(m)
	case wire.MsgControl:
		x.onControl(m)
	case wire.MsgCommit:
		h.coordinations.onCommit(m)
	case wire.MsgStatus:
		h.coordinations.onStatus(m)
	case wire.MsgTimestampReply:
		h.coordinations.onTimestamp(m)
	case wire.MsgWound:
		h.coordinations.onWound(m)
	case wire.MsgRecover:
		answerHandover(h, m)
	case wire.MsgPending, wire.MsgRecovered:
		h.c.pool.Free(m) // the handover that asked for it is over
	default:
		h.env.receive(m)
	}
}

// onArrival is called when an operation reaches the node, before it waits for the CPU. Its branch must
// exist from then on, so that an abort can find it.
func (x *interactive) onArrival(m *wire.Message) {
	if m.Op.Kind.Reads() {
		storage.Prefetch(x.h.machine.Store, m.Op.Key)
	}
	if m.Op.Kind == txnproto.Reconnoitre {
		return // it needs no branch
	}
	if m.Slot < 0 {
		b := x.h.branches.open(&m.Tx)
		b.state, b.seed = branchServing, m.Key
		m.Slot = int32(b.tx.Slot)
		return
	}
	if b := x.h.branches.find(m.Tx.ID, m.Slot); b != nil && b.state == branchIdle {
		b.state, b.seed = branchServing, m.Key
	}
}

// onOp handles an operation that the CPU has served. An operation that is postponed here comes back later.
func (x *interactive) onOp(m *wire.Message) {
	h := x.h
	if m.Op.Kind == txnproto.Reconnoitre {
		h.rows.reconnoitre(m)
		return
	}
	b := h.branches.find(m.Tx.ID, m.Slot)
	if !b.awaitsAccess(m) {
		x.replyWithoutAccess(b, m)
		return
	}
	if h.c.cfg.ClockCommit && h.clock.waitForClock(b, m) {
		return
	}
	if !h.branches.isOnly(b) && h.branches.deferBehindOlder(m) {
		return
	}
	if m.Op.Limit != 0 {
		storage.LimitScan(h.machine.Store, &m.Op, m.Result.Rows)
	} else if m.Op.SQL.Has(txnproto.Backward) {
		storage.LimitBackward(h.machine.Store, &m.Op, &m.Result)
	}
	x.beginOp(b, m)
	h.mode.access(b, m)
}

// replyWithoutAccess answers an operation whose branch has ended, or that has already been executed.
func (x *interactive) replyWithoutAccess(b *branch, m *wire.Message) {
	h := x.h
	h.cpu.chargeMessage(b, m)
	switch {
	case !b.alive():
		x.replyAborted(m, h.branches.reap(b))
	case m.Granted: // under Config.ServeGranted, only the reply is left
		b.state, m.Kind = branchIdle, wire.MsgReply
		h.router.toClient(m)
	case b.restored: // its reads were lost with the leader that logged its writes
		x.replyAborted(m, txnproto.LeaderChange)
	default:
		panic(fmt.Sprintf("nodes: at %v: %v: operation of %v out of turn", h.Now(), h.shard, m.Tx.ID))
	}
}

// beginOp makes m the current operation of b, and charges its CPU time to b.
func (x *interactive) beginOp(b *branch, m *wire.Message) {
	b.state = branchIdle
	b.cpu += m.Bill()
	b.waitKey = m.Op.Key
	b.tx.Save = int(m.Save)
	b.tx.TS = max(b.tx.TS, m.Tx.TS) // the snapshot may be taken after a LOCK TABLE
	x.h.clock.observe(m.Tx.TS)
}

// access calls Controller.Access, acts on its answer, and then applies the effects on other branches.
func (x *interactive) access(b *branch, m *wire.Message) {
	if (m.Op.Kind == txnproto.RollbackTo || m.Op.Kind == txnproto.Begin) && x.bypassAccess(b, m) {
		return
	}
	answer := x.count(x.h.ctl.Access(&b.tx, &m.Op))
	if x.h.latches != nil {
		x.h.latches.onAccess(&m.Op)
	}
	x.onAnswer(b, m, answer)
	x.h.effects.drain()
}

// bypassAccess executes a RollbackTo or a Begin, and reports false if Controller.Access must still see it.
func (x *interactive) bypassAccess(b *branch, m *wire.Message) bool {
	h := x.h
	if m.Op.Kind == txnproto.RollbackTo {
		h.rows.rollbackTo(b, int(m.Op.Value))
		if s, ok := txnproto.As[txnproto.Savepointer](h.ctl); ok {
			s.RollbackTo(&b.tx, int(m.Op.Value))
		}
		x.onAnswer(b, m, txnproto.Granted)
		h.effects.drain()
		return true
	}
	if c, ok := txnproto.As[txnproto.Beginner](h.ctl); ok {
		c.Begin(&b.tx)
	}
	if m.Op.Database != txnproto.DatabaseAsNeeded && h.c.cfg.Protocol.LocksDatabase {
		return false
	}
	x.onAnswer(b, m, txnproto.Granted)
	return true
}

// count returns the result of Controller.Access, and counts it unless it is Waiting; see Shared.Decided.
func (x *interactive) count(v txnproto.Answer) txnproto.Answer {
	if !v.IsWaiting() {
		x.h.c.decided++
	}
	return v
}

// onAnswer acts on the controller's answer to the current operation of m: it blocks, fails or executes it.
func (x *interactive) onAnswer(b *branch, m *wire.Message, v txnproto.Answer) {
	switch h := x.h; {
	case v.IsWaiting():
		x.block(b, m)
	case !v.IsGranted():
		reason, refused := v.Refused()
		if refused {
			m.Result.Row = txnproto.Row{Key: m.Op.Key, Skipped: true} // the row was not read
		}
		x.onError(b, m, reason, refused)
	case !h.rows.execute(b, m):
		x.onError(b, m, txnproto.Constraint, true)
	default:
		b.recordOp(&m.Op)
		switch {
		case m.Op.Limit != 0 && storage.ContinueScan(&m.Op, m.Result.Rows):
			b.state, m.Service = branchServing, 0
			h.lead.Redeliver(0, m) // in a separate event, for the same reason as in continueLater
		case m.Several && m.Turn():
			b.state, m.Service = branchServing, 0
			x.continueLater(b, m)
		default:
			h.mode.complete(b, m)
		}
	}
}

// continueLater redelivers m for its next operation, after the CPU time of the controller's checks so far. That
// is a separate event, so that the controller's pending effects, which may abort b, are applied first.
func (x *interactive) continueLater(b *branch, m *wire.Message) {
	h, wait := x.h, time.Duration(0)
	// Work that has already been charged in this event is part of the send delay.
	h.c.BatchesHadChecks = h.c.BatchesHadChecks || *h.cpu.counted != *h.cpu.charged || h.node.SendDelay() > 0
	if !h.c.cfg.BackgroundChecks {
		h.cpu.chargeController(b)
		wait = h.node.BookSendDelay(&m.Parts, h.Now()).Sub(h.Now())
	}
	h.lead.Redeliver(wait, m)
}

// complete sends the results of m to the client. They leave when the CPU has done the controller's work.
func (x *interactive) complete(b *branch, m *wire.Message) {
	h := x.h
	h.cpu.chargeController(b)
	departs := bookTurn(&m.Parts, h.node.BookSendDelay(&m.Parts, h.Now()), b.tx.Turn)
	m.Slot, m.ReadsAt = int32(b.tx.Slot), b.tx.ReadsAt
	m.ReadsFinal = b.tx.ReadsFinal
	if h.c.cfg.ServeGranted && !m.Refused {
		b.state, m.Granted = branchServing, true
		h.lead.ServeAt(departs, m)
		return
	}
	m.Kind = wire.MsgReply
	h.router.toClientAt(departs, m)
}

// block keeps operation m in its branch until the controller calls Host.Resolve.
func (x *interactive) block(b *branch, m *wire.Message) {
	x.h.cpu.chargeController(b)
	b.state, b.msg, b.waitSince = branchWaitingOp, m, x.h.Now()
	if x.h.traced() {
		x.h.tracer.onWait(b)
	}
}

// onUnblocked continues a blocked operation as if Controller.Access had just returned v.
func (x *interactive) onUnblocked(b *branch, v txnproto.Answer) { x.onAnswer(b, x.unblock(b), v) }

// unblock ends the wait of b, and returns its operation.
func (x *interactive) unblock(b *branch) *wire.Message {
	x.h.mode.endWait(b)
	m := b.msg
	b.state, b.msg = branchIdle, nil
	return m
}

// endWait counts the wait as a lock wait.
func (x *interactive) endWait(b *branch) {
	b.msg.Parts[wire.PartLockWait] += x.h.branches.recordLockWait(b)
}

// onError handles an operation that has failed. After a statement error, the attempt continues if its program
// handles the error. Any other failure aborts it.
func (x *interactive) onError(b *branch, m *wire.Message, reason txnproto.AbortReason, statementError bool) {
	if !statementError || !m.Op.Try {
		x.h.mode.fail(b, m, reason)
		return
	}
	b.recordOp(&m.Op)
	m.Refused, m.Reason = true, reason
	x.h.mode.complete(b, m)
}

// fail ends the branch, which releases its locks, and tells the client.
func (x *interactive) fail(b *branch, m *wire.Message, reason txnproto.AbortReason) {
	x.h.branches.end(b, txnproto.Aborted)
	x.replyAborted(m, reason)
}

// replyAborted turns operation m into the reply that its attempt has aborted at this shard, and sends it.
func (x *interactive) replyAborted(m *wire.Message, reason txnproto.AbortReason) {
	m.Kind, m.Reason, m.Refused, m.MaxSeenTS = wire.MsgReply, reason, false, x.h.clock.maxSeen
	x.h.router.toClient(m)
}

// finish calls Controller.Finish.
func (x *interactive) finish(b *branch, o txnproto.Outcome) {
	if x.h.latches != nil {
		x.h.latches.onFinish(b, o)
	}
	if purges := &x.h.c.Purges; o == txnproto.Committed && len(b.tx.Puts) > 0 && txnproto.Version(b.tx.TS) < purges.Early {
		purges.Outlived = true
	}
	x.h.ctl.Finish(&b.tx, o)
	x.h.cpu.chargeController(b)
}

// onAbort handles a client's abort. The branch may have ended while the message was in flight. A restored
// branch has logged its writes, so only the commit protocol can end it.
func (x *interactive) onAbort(m *wire.Message) {
	h := x.h
	if b := h.branches.findForClient(m); b != nil {
		b.cpu += m.Bill()
		if !b.restored {
			b.rolledBack = m.Reason == txnproto.NoReason
			h.branches.abort(b)
		}
	}
	h.c.pool.Free(m)
}

// onEnd ends a read-only branch whose client has committed, even if the controller has killed it since.
func (x *interactive) onEnd(m *wire.Message) {
	x.h.branches.close(x.h.branches.find(m.Tx.ID, m.Slot), txnproto.Committed)
	x.h.c.pool.Free(m)
}

// onControl handles the message of another shard's controller.
func (x *interactive) onControl(m *wire.Message) {
	h := x.h
	h.node.Work.SharedCPU += m.Service
	if !h.lead.IsStale(m) {
		h.mode.receiveControl(m)
		h.effects.drain()
	}
	h.c.pool.Free(m)
}

func (x *interactive) receiveControl(m *wire.Message) {
	receiver, ok := txnproto.As[txnproto.Messenger](x.h.ctl)
	if !ok {
		panic(x.h.breach("a controller has called Host.Send, but lacks the method Receive or PeerReset" + wrapping.Hint[txnproto.Messenger](x.h.ctl)))
	}
	receiver.Receive(m.From, &m.Control)
}

func (x *interactive) sendControl(to txnproto.ShardID, m *wire.Message) {
	h := x.h
	m.Shard, m.From = to, h.shard
	h.c.controlSeq++
	m.Key = rng.Hash(h.c.controlKey, h.c.controlSeq)
	h.lead.ToShard(m)
}

// onApplied passes a record to the commit protocol, and a batch of Host.Log to the controller.
func (x *interactive) onApplied(a shardlog.Applied) {
	switch a.Entry.Kind {
	case shardlog.EntryCommit, shardlog.EntryCommitAll, shardlog.EntryPrepare, shardlog.EntryFinish, shardlog.EntryInstall, shardlog.EntryKeep:
		x.h.env.onApplied(&a)
	case shardlog.EntryBatch:
		x.h.batches.onLogged(&a)
	default:
		panic("nodes: unknown entry kind")
	}
}

func (x *interactive) onKeepalive(m *wire.Message) (busy bool) { return x.h.sessions.onKeepalive(m) }

func (x *interactive) tick() { x.h.sessions.expireSilent() }

func (x *interactive) needsTicks() bool { return false }

func (x *interactive) onPeerServing(txnproto.ShardID) {}

// abandon aborts the attempt of m.
func (x *interactive) abandon(m *wire.Message) {
	x.h.node.Work.LostCPU += m.Bill()
	x.replyAborted(m, txnproto.LeaderChange)
}
