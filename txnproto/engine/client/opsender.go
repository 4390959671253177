package client

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// replyHandler receives a shard's reply to an operation, unless the shard has aborted the attempt. The message is
// valid only until onReply returns.
type replyHandler interface {
	onReply(m *wire.Message)
}

// parallelHandler receives the replies to parallel calls. The last reply goes to onReply, and the earlier replies
// to onPartialReply.
type parallelHandler interface {
	replyHandler
	onPartialReply(m *wire.Message)
}

// opSender sends the attempt's operations to the shard leaders. For each reply, it records the latency, updates the
// branch and handles an abort. Unless the attempt has aborted, it then passes the reply to the replyHandler that was
// given with the operation.
type opSender struct {
	s       *session
	handler replyHandler
	shard   txnproto.ShardID // the destination of the latest message
	// The field several holds the operations of the latest message, or is nil if the message carries only
	// attempt.op. The caller must not change these operations until the reply arrives.
	several []txnproto.Op
	// inBranch is false for a read that bypasses concurrency control. The shard opens no branch for such a read.
	inBranch bool
}

// send sends the attempt's current operation to a shard.
func (o *opSender) send(shard txnproto.ShardID, h replyHandler) {
	o.shard, o.handler, o.several, o.inBranch = shard, h, nil, true
	o.s.router.nextCall()
	o.transmit()
}

// sendWithoutBranch is like opSender.send, but opens no branch. It is for a read that bypasses concurrency control.
func (o *opSender) sendWithoutBranch(shard txnproto.ShardID, h replyHandler) {
	o.shard, o.handler, o.several, o.inBranch = shard, h, nil, false
	o.s.router.nextCall()
	o.transmit()
}

// sendSeveral sends operations to a shard in one message. The first becomes the current operation.
func (o *opSender) sendSeveral(shard txnproto.ShardID, ops []txnproto.Op, b blame, h replyHandler) {
	o.shard, o.handler, o.several, o.inBranch = shard, h, ops, true
	o.s.attempt.setOp(&ops[0], b)
	o.s.router.nextCall()
	o.transmit()
}

// sendParallel is like sendSeveral, but sends one of several parallel messages that share a sequence number. The
// message is built before sendParallel returns, so the caller may reuse ops. REQUIRES: router.nextCall has assigned
// the sequence number, and shard has a leader.
func (o *opSender) sendParallel(shard txnproto.ShardID, ops []txnproto.Op, b blame, h parallelHandler) {
	o.shard, o.handler, o.several, o.inBranch = shard, h, ops, true
	o.s.attempt.setOp(&ops[0], b)
	o.s.router.addParallel()
	o.transmit()
}

// transmit builds the message and sends it to the shard's leader. If the shard has no leader, transmit arranges to
// be called again later.
func (o *opSender) transmit() {
	s := o.s
	node, ok := s.router.route(o.shard, s.readsStale())
	if !ok {
		s.router.awaitLeader(o.transmit)
		return
	}
	s.state = stateOp
	m := s.router.newMessage(wire.MsgOp, o.shard, node)
	m.Op, m.Repeated = s.attempt.op, s.attempt.opsDone < s.request.furthest
	if o.several != nil {
		m.Carry(o.several)
	}
	s.hooks.beforeSend(m)
	if o.inBranch {
		s.branches.callOp(m)
	} else {
		s.router.call(m)
	}
}

// onReply handles a reply to the current call. Parallel calls overlap, so only their last reply is charged to the
// attempt's latency.
func (o *opSender) onReply(m *wire.Message) {
	s := o.s
	if m.Reason != txnproto.NoReason && !m.Refused {
		s.router.stopWaiting()
		s.attempt.chargeCall(m)
		s.attempt.onAbortReply(m)
		return
	}
	s.hooks.afterReceive(m)
	if o.inBranch {
		s.branches.noteReply(m)
		s.reads.noteValidAt(m.ReadsAt)
	}
	if s.router.awaitsOtherReplies() {
		s.router.countReply()
		o.handler.(parallelHandler).onPartialReply(m)
		return
	}
	s.router.stopWaiting()
	s.attempt.chargeCall(m)
	o.handler.onReply(m)
}

// refusal returns the result of an operation that has failed without aborting the attempt; see
// txnproto.Op.Try. The row that caused a constraint violation counts as read.
func (o *opSender) refusal(m *wire.Message) *txnproto.Result {
	s := o.s
	// Record the row that caused a constraint violation as read, except for a SQL statement under the protocol
	// postgres. See txnproto.LeftSnapshot for how that protocol treats duplicate keys.
	if m.Reason == txnproto.Constraint && !m.Op.SQL.Has(txnproto.FromSQL) {
		s.reads.noteRead(&m.Op, &m.Op, &m.Result.Row)
	}
	return s.c.result(txnproto.Result{Row: m.Result.Row, Refused: m.Reason})
}
