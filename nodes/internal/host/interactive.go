package host

import (
	"fmt"
	"time"

	"interleave/nodes/internal/storage"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// executor runs the operations of attempts: it submits each to the controller, performs it once
// granted (rowaccess.go), and replies to the client.
type executor struct {
	h       *Host
	rowRead [1]txnproto.Row // scratch space of notifyObserver
}

// onArrival is called when an operation reaches the node, before it is served. Its branch must
// exist from then on, so that an abort can find it.
func (x *executor) onArrival(m *wire.Message) {
	if m.Op.Kind.Reads() {
		storage.Prefetch(x.h.machine.Store, m.Op.Key)
	}
	if m.Op.Kind == txnproto.Reconnoitre {
		return // not part of the attempt
	}
	if m.Slot < 0 {
		b := x.h.branches.open(&m.Tx)
		b.state, b.key = branchServing, m.Key
		m.Slot = int32(b.tx.Slot)
		return
	}
	if b := x.h.branches.find(m.Tx.ID, m.Slot); b != nil && b.state == branchIdle {
		b.state, b.key = branchServing, m.Key
	}
}

// onOp handles an operation that the CPU has served, and submits it to the controller if it is ready.
func (x *executor) onOp(m *wire.Message) {
	h := x.h
	if m.Op.Kind == txnproto.Reconnoitre {
		x.reconnoitre(m)
		return
	}
	b := h.branches.find(m.Tx.ID, m.Slot)
	switch {
	case b == nil || b.state != branchServing || b.restored || m.Granted:
		x.replyWithoutAccess(b, m)
		return
	case m.Op.Kind == txnproto.Sequence && h.replica != nil:
		replicaHost{h}.submit(b, m)
		return
	case m.Op.Kind == txnproto.Sequence:
		if !h.sequencer.admit(b, m) {
			return
		}
		b.tx.Claims = m.Batch.Claims
	case h.c.cfg.ClockCommit && h.clock.waitForClock(b, m), !h.branches.isOnly(b) && x.deferBehindOlder(m):
		return
	}
	if m.Op.Limit != 0 {
		storage.LimitScan(h.machine.Store, m)
	} else if m.Op.SQL.Has(txnproto.Backward) {
		storage.LimitBackward(h.machine.Store, m)
	}
	x.adopt(b, m)
	if m.Annotated {
		h.ops.Request(&b.handle, m.Payload)
		m.SetPayload(nil)
	}
	if (m.Op.Kind == txnproto.RollbackTo || m.Op.Kind == txnproto.Begin) && x.bypassAccess(b, m) {
		return
	}
	x.onAnswer(b, m, x.count(h.ctl.Access(&b.tx, &m.Op)))
	h.effects.drain()
}

// replyWithoutAccess answers an operation whose branch has ended, or that has already run.
func (x *executor) replyWithoutAccess(b *branch, m *wire.Message) {
	h := x.h
	h.cpu.chargeMessage(b, m)
	switch {
	case !b.alive():
		x.reject(m, h.branches.reap(b))
	case m.Granted: // under Config.ServeGranted, only the reply is left
		b.state, m.Kind = branchIdle, wire.MsgReply
		h.router.toClient(m)
	case b.restored: // its reads were lost with the leader that logged its writes
		x.reject(m, txnproto.LeaderChange)
	default:
		panic(fmt.Sprintf("nodes: at %v: %v: operation of %v out of turn", h.Now(), h.shard, m.Tx.ID))
	}
}

// count counts the controller's first answer to an operation if it is final, and returns it.
func (x *executor) count(v txnproto.Answer) txnproto.Answer {
	if !v.IsWaiting() {
		x.h.c.decided++
	}
	return v
}

// bypassAccess runs an operation that is not for Controller.Access, and reports whether m is one.
func (x *executor) bypassAccess(b *branch, m *wire.Message) bool {
	switch h := x.h; m.Op.Kind {
	case txnproto.RollbackTo:
		for i := 0; h.exposer != nil && i < len(b.tx.Puts); i++ {
			h.reportSuperseded(b, &b.tx.Puts[i])
		}
		b.rollbackTo(int(m.Op.Value))
		if s, ok := h.ctl.(txnproto.Savepointer); ok {
			s.RollbackTo(&b.tx, int(m.Op.Value))
		}
		x.onAnswer(b, m, txnproto.Granted)
		h.effects.drain()
		return true
	case txnproto.Begin:
		if c, ok := h.ctl.(txnproto.Beginner); ok {
			c.Begin(&b.tx)
		}
		if m.Op.Database == txnproto.DatabaseAsNeeded || !h.c.cfg.Protocol.LocksDatabase {
			x.onAnswer(b, m, txnproto.Granted)
			return true
		}
	default:
	}
	return false
}

// adopt makes m the current operation of b.
func (x *executor) adopt(b *branch, m *wire.Message) {
	b.state = branchIdle
	b.cpu += m.Bill()
	b.waitKey = m.Op.Key
	b.tx.Save = int(m.Save)
	b.tx.TS = max(b.tx.TS, m.Tx.TS) // the snapshot may follow a LOCK TABLE
	x.h.clock.observe(m.Tx.TS)
}

// block makes operation m wait until onUnblocked.
func (x *executor) block(b *branch, m *wire.Message) {
	x.h.cpu.chargeController(b)
	b.state, b.msg, b.waitSince = branchWaitingOp, m, x.h.Now()
}

// onAnswer acts on the controller's answer to operation m: it blocks, performs or fails the operation.
// It then replies, unless m has more operations or the commit protocol holds the reply.
func (x *executor) onAnswer(b *branch, m *wire.Message, v txnproto.Answer) {
	h := x.h
	switch {
	case v.IsWaiting():
		x.block(b, m)
		return
	case h.runner != nil:
		h.runner.onAnswer(b, m, v)
		return
	case !v.IsGranted() || !x.perform(b, m):
		if !x.fail(b, m, v) {
			return
		}
	default:
		if m.Op.SQL.Has(txnproto.Dirty) {
			x.readDirty(b, &m.Op, &m.Result)
		}
		b.recordOp(&m.Op)
		if m.Op.Limit != 0 && storage.ContinueScan(m) {
			b.state, m.Service = branchServing, 0
			h.lead.Redeliver(0, m) // see next
			return
		}
		if m.Several && m.Turn() {
			b.state, m.Service = branchServing, 0
			x.next(b, m)
			return
		}
	}
	if m.Kind != wire.MsgOp {
		h.buffered.finish(b, m, txnproto.NoReason)
		return
	}
	if m.LockPoint {
		h.exposer.Shrink(&b.tx, m.Ahead)
	}
	if h.ops != nil {
		if m.SetPayload(h.ops.Response(&b.handle)); b.replyHeld {
			x.block(b, m)
			return
		}
	}
	x.reply(b, m)
}

// next continues with a message that carries several operations, after the CPU time of the checks so far.
// That is a separate event, so that the controller's pending effects, which may abort b, come first.
func (x *executor) next(b *branch, m *wire.Message) {
	h, wait := x.h, time.Duration(0)
	h.c.BatchesHadChecks = h.c.BatchesHadChecks || *h.cpu.counted != *h.cpu.charged
	if !h.c.cfg.BackgroundChecks {
		h.cpu.chargeController(b)
		wait = h.node.BookSendDelay(&m.Parts, h.Now()).Sub(h.Now())
	}
	h.lead.Redeliver(wait, m)
}

// fail ends an operation that the controller has denied or, if v grants it, that violates a constraint.
// It aborts b, unless the program handles the failure, and reports whether b continues.
func (x *executor) fail(b *branch, m *wire.Message, v txnproto.Answer) bool {
	reason, refused := v.Refused()
	if refused {
		m.Result.Row = txnproto.Row{Key: m.Op.Key, Skipped: true} // the row was not read
	} else if v.IsGranted() {
		reason, refused = txnproto.Constraint, true
	}
	switch h := x.h; {
	case refused && m.Op.Try:
		b.recordOp(&m.Op)
		m.Refused, m.Reason = true, reason
		return true
	case m.Kind != wire.MsgOp:
		h.buffered.finish(b, m, reason)
	default:
		h.branches.end(b, txnproto.Aborted)
		x.reject(m, reason)
	}
	return false
}

// onUnblocked continues a blocked operation with the controller's answer.
func (x *executor) onUnblocked(b *branch, v txnproto.Answer) {
	d := x.endWait(b)
	m, held := b.msg, b.replyHeld
	b.state, b.msg, b.replyHeld = branchIdle, nil, false
	if !held {
		m.Parts[wire.PartLockWait] += d
	} else if m.Parts[wire.PartReplication] += d; v.IsGranted() {
		x.reply(b, m)
		return
	}
	x.onAnswer(b, m, v)
}

// endWait reports b's wait to the observer and returns its length. A wait for a place in the
// global order excludes the time spent logging the batch.
func (x *executor) endWait(b *branch) time.Duration {
	h := x.h
	h.c.decided++
	d := h.Now().Sub(b.waitSince)
	sequencing := b.msg != nil && b.msg.Op.Kind == txnproto.Sequence
	if sequencing {
		d = h.sequencer.bookLogWait(b, &b.msg.Parts, d)
	}
	switch waits := h.c.cfg.Waits; {
	case waits == nil, b.replyHeld:
	case sequencing:
		waits.WaitedForPlace(h.shard, b.tx.ID, b.waitSince, d)
	default:
		waits.Waited(h.shard, b.tx.ID, b.waitKey, d)
	}
	return d
}

// reply answers the operations of m, which have been performed.
func (x *executor) reply(b *branch, m *wire.Message) {
	h := x.h
	h.cpu.chargeController(b)
	departs := bookTurn(&m.Parts, h.node.BookSendDelay(&m.Parts, h.Now()), b.tx.Turn)
	m.Slot, m.ReadsAt = int32(b.tx.Slot), b.tx.ReadsAt
	if h.c.cfg.ServeGranted && !m.Refused {
		b.state, m.Granted = branchServing, true
		h.lead.ServeAt(departs, m)
		return
	}
	m.Kind = wire.MsgReply
	h.router.toClientAt(departs, m)
}

// reject replies to an operation that its attempt has aborted at this shard.
func (x *executor) reject(m *wire.Message, reason txnproto.AbortReason) {
	m.Kind, m.Reason, m.Refused, m.MaxSeenTS = wire.MsgReply, reason, false, x.h.clock.maxSeen
	x.h.router.toClient(m)
}

// abandon gives up an operation that is waiting when the leadership ends.
func (x *executor) abandon(m *wire.Message) {
	h := x.h
	if h.node.Down || m.Kind == wire.MsgRows { // an execution's step has no client to reply to
		h.c.pool.Free(m)
		return
	}
	if CarriesWrites(m) {
		h.lead.Redirect(m)
		return
	}
	h.node.Work.LostCPU += m.Bill()
	if h.runner != nil && m.Op.Kind == txnproto.Sequence {
		m.Kind, m.Outcome = wire.MsgOutcome, txnproto.Undecided // the input may be in the log
		h.router.toClient(m)
		return
	}
	x.reject(m, txnproto.LeaderChange)
}

// onAbort handles a client's abort.
func (x *executor) onAbort(m *wire.Message) {
	h := x.h
	b := h.branches.findForClient(m)
	if b == nil {
		if !h.c.cfg.Protocol.Sequenced {
			return // it has already ended, and the messages crossed
		}
		// The attempt may have claims here without having sent an operation. The controller
		// must release them, now or when they arrive.
		b = h.branches.open(&m.Tx)
	} else {
		b.cpu += m.Bill()
	}
	if b.restored { // its writes were logged before the commit, and only the role can end it
		return
	}
	b.rolledBack = m.Reason == txnproto.NoReason
	x.abort(b)
}

// onEnd ends a read-only branch whose client has committed. If the controller has killed it
// meanwhile, that was too late.
func (x *executor) onEnd(m *wire.Message) {
	x.h.branches.close(x.h.branches.find(m.Tx.ID, m.Slot), txnproto.Committed)
}

// onControl delivers another controller's message.
func (x *executor) onControl(m *wire.Message) {
	h := x.h
	h.node.Work.SharedCPU += m.Service
	if h.lead.IsStale(m) {
		return
	}
	if m.Control.Batch != nil {
		h.sessions.onClaims(m.Control.Batch)
	}
	if h.runner != nil {
		h.runner.onControl(m)
	} else {
		h.ctl.(txnproto.Messenger).Receive(m.From, &m.Control)
	}
	h.effects.drain()
}
