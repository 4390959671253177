package client

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// router is a session's only connection to the network. It looks up leaders, sends every message, discards stale
// replies, passes the other replies to the session's components, and owns the timers. Under failure detection, the
// router gets leaders and deadlines from the session's detector.
//
// A call is a message that expects a reply. A session has one call in flight, or several parallel calls that share a
// sequence number.
type router struct {
	s *session

	opSeq int32 // sequence number of the current call; restarts with each attempt
	// minValidOpSeq is the lowest sequence number for which a MsgOutcome is accepted. Calls with lower numbers
	// were made by an executing node that has since been lost; see abandonCalls.
	minValidOpSeq int32
	waitNode      txnproto.NodeID // the node whose reply is outstanding, or noNode
	sentAt        event.Time      // when the current call was sent
	outstanding   int             // replies still due from parallel calls; 0 for a single call
	timer         event.Timer     // the latest think, backoff or leader-poll timer
	// oracle is the destination of the next timestamp request: the machine of the timestamp oracle that replied
	// last. While a reply is outstanding, it is topology.EveryMember, so that a repeated request goes to all of the
	// oracle's machines.
	oracle    txnproto.NodeID
	postponed func() // sends the message that awaitLeader has postponed; nil if no message is postponed
}

// reset restarts the sequence numbers, for a new request or attempt.
func (r *router) reset() {
	r.opSeq, r.minValidOpSeq, r.outstanding, r.postponed = 0, 0, 0, nil
	r.s.detector.cancelCalls()
}

// Routing.

// leader returns the node that leads shard, or false if none is known.
func (r *router) leader(shard txnproto.ShardID) (txnproto.NodeID, bool) { return r.route(shard, false) }

// route returns the node for an operation on shard, or false if none is known.
func (r *router) route(shard txnproto.ShardID, followerRead bool) (txnproto.NodeID, bool) {
	return r.s.c.routing.route(r, shard, followerRead)
}

// lastLeader returns the node that was last known to lead shard. Unlike leader, it never starts a search.
func (r *router) lastLeader(shard txnproto.ShardID) txnproto.NodeID {
	if d := r.s.detector; d != nil {
		return d.leaders.entries[shard].Node
	}
	node, _ := r.s.c.cluster.Leader(shard)
	return node
}

// nearestLeader returns the first i below n for which the leader of shard(i) is nearest to where the request executes.
// It skips each i whose shard is noShard. REQUIRES: there is another.
func (r *router) nearestLeader(n int, shard func(i int) txnproto.ShardID) int {
	c := r.s.c
	c.candidates = c.candidates[:0]
	for i := range n {
		if shard(i) != noShard {
			c.candidates = append(c.candidates, r.lastLeader(shard(i)))
		}
	}
	nearest := c.cluster.Nearest(r.s.id, c.candidates)[0]
	i := 0
	for shard(i) == noShard || r.lastLeader(shard(i)) != nearest {
		i++
	}
	return i
}

// moveTo makes the given node send and receive the session's messages. If the argument is noNode, the client sends
// and receives them.
func (r *router) moveTo(node txnproto.NodeID) { r.s.c.cluster.Place(r.s.id, node) }

// Sending.

// nextCall starts a new call. Replies to earlier calls are stale from now on.
func (r *router) nextCall() {
	r.opSeq++
	r.s.detector.cancelCalls()
}

// newMessage returns a message of the current attempt and call.
func (r *router) newMessage(k wire.MsgKind, shard txnproto.ShardID, node txnproto.NodeID) *wire.Message {
	s := r.s
	m := s.c.pool.New(k)
	m.Tx = s.tx
	m.Shard = shard
	m.Node = node
	m.OpSeq = r.opSeq
	m.Save = int32(s.savepoints.latest)
	m.Slot = -1
	m.Key = rng.Hash(s.request.key(), uint64(s.request.attempts)<<32|uint64(r.opSeq)<<8|uint64(shard)&0xff)
	return m
}

// call sends m, which expects a reply, and returns the time at which m will arrive.
func (r *router) call(m *wire.Message) event.Time {
	s := r.s
	r.waitNode, r.sentAt = m.Node, s.now()
	if s.detector != nil {
		s.detector.expectReplyTo(m)
	}
	if s.c.cfg.Watcher != nil {
		return r.sendWatched(m)
	}
	return r.send(m)
}

// send sends m without waiting for a reply, and returns the time at which m will arrive. The cluster owns m
// afterwards.
func (r *router) send(m *wire.Message) event.Time {
	s := r.s
	if s.detector != nil && !s.detector.address(m) {
		return event.Never
	}
	return s.c.cluster.FromClient(s.id, m)
}

// sendWatched sends m and reports a copy of it to Config.Watcher. It is separate from router.call because the copy
// escapes to the heap.
func (r *router) sendWatched(m *wire.Message) event.Time {
	sent := *m
	at := r.send(m)
	r.s.c.cfg.Watcher.Sent(&sent, r.sentAt, at)
	return at
}

// sendAfter sends m so that it cannot overtake an earlier message. The argument arrival is the time at which the
// earlier message reaches its node, and m is delayed until then.
func (r *router) sendAfter(arrival event.Time, m *wire.Message) {
	if c := r.s.c; c.loop.Now() < arrival && arrival != event.Never {
		c.loop.At(arrival, c.hSendLate, m.Index())
		return
	}
	r.send(m)
}

// callOracle requests a timestamp. If the oracle does not reply, the request is repeated after each RPC timeout.
// The exception is a request by a commit.Driver, which times out instead.
func (r *router) callOracle() {
	if r.s.c.cfg.Stamping.OracleMayFail {
		r.nextCall() // so that a second reply to the previous request is discarded as stale
	}
	r.waitNode, r.sentAt = noNode, r.s.now()
	r.sendToOracle()
}

func (r *router) sendToOracle() {
	c := r.s.c
	m := r.newMessage(wire.MsgTimestamp, -1, r.oracle)
	r.oracle = topology.EveryMember
	if c.cfg.Stamping.OracleMayFail {
		m.Series = rng.Hash(uint64(r.s.tx.ID), uint64(r.opSeq)) // so that a busy oracle does not also serve the repetitions
		c.loop.After(c.cfg.RPCTimeout, c.hOracle, r.timeoutToken())
		if w := c.cfg.Watcher; w != nil {
			w.Sent(m, r.s.now(), event.Never)
		}
	}
	c.cluster.AskOracle(r.s.id, m)
}

// repeatToOracle resends the timestamp request that the token identifies, if the attempt is still waiting for the
// reply.
func (r *router) repeatToOracle(token uint64) {
	if r.s.state == stateTimestamp && token == r.timeoutToken() {
		r.sendToOracle()
	}
}

// sendToClient sends a result from the executing node to the client.
func (r *router) sendToClient(from txnproto.NodeID) {
	r.nextCall()
	r.waitNode, r.sentAt = noNode, r.s.now()
	if d := r.s.detector; d != nil {
		d.expect(noShard, from)
	}
	r.sendResult(from)
}

func (r *router) sendResult(from txnproto.NodeID) {
	r.s.c.cluster.ToClient(r.s.id, r.newMessage(wire.MsgResult, 0, from))
}

// Waiting for replies.

// addParallel counts the next message as one of several parallel calls.
func (r *router) addParallel() { r.outstanding++ }

// awaitsOtherReplies reports whether parallel calls have further replies outstanding, besides the reply that has
// just arrived.
func (r *router) awaitsOtherReplies() bool { return r.outstanding > 1 }

// countReply counts one reply to parallel operations. It is not called for the last reply.
func (r *router) countReply() { r.outstanding-- }

// countParallel counts a shard's reply to parallel commit requests. The argument next is a node whose reply is still
// outstanding, and the router now waits for that node.
func (r *router) countParallel(shard txnproto.ShardID, next txnproto.NodeID) {
	if d := r.s.detector; d != nil {
		d.answered(shard)
	}
	r.outstanding--
	r.waitNode = next
}

// endParallel stops counting the replies to the current parallel calls.
func (r *router) endParallel() { r.outstanding = 0 }

// stopWaiting ends the current call, which then cannot time out.
func (r *router) stopWaiting() {
	r.waitNode = noNode
	r.s.detector.cancelCalls()
}

// waiting reports whether a reply from a node is outstanding.
func (r *router) waiting() bool { return r.waitNode >= 0 }

// waitsFor reports whether a reply from node may be outstanding.
func (r *router) waitsFor(node txnproto.NodeID) bool {
	return r.waitNode == node || r.outstanding > 0 && r.s.branches.anyAt(node)
}

// elapsed returns the time since the current call was sent.
func (r *router) elapsed() time.Duration { return r.s.now().Sub(r.sentAt) }

// pending returns how long the current operation or commit has waited for its reply, or 0 if there is none.
func (r *router) pending() time.Duration {
	if !r.waiting() || r.s.state != stateOp && r.s.state != stateCommit {
		return 0
	}
	return r.elapsed()
}

// addLatency adds the current call's latency to the given latency components. The reply m reports the components of
// the time spent at the node. It returns by how much these and the time on the network miss the round trip. A fault
// can cause such a difference, as when it delays a retransmission, so the difference counts as network time.
func (r *router) addLatency(parts *wire.Parts, m *wire.Message) (unaccounted time.Duration) {
	// The loop over the components is unrolled by hand, because this code runs for every reply and the compiler
	// does not unroll loops. The conversion to an array pointer fails to compile if wire.NumParts changes.
	from := (*[13]time.Duration)(&m.Parts)
	add := func(p wire.Part) time.Duration {
		d := from[p]
		parts[p] += d
		return d
	}
	reported := add(0) + add(1) + add(2) + add(3) + add(4) + add(5) + add(6) +
		add(7) + add(8) + add(9) + add(10) + add(11) + add(12)
	remainder := r.elapsed() - reported - m.Flight
	parts[wire.PartNetwork] += m.Flight + remainder
	return max(remainder, -remainder)
}

// Receiving.

// receive passes m to the component that is waiting for it, or ignores m if it is stale. The caller keeps
// ownership of m.
func (r *router) receive(m *wire.Message) {
	switch s := r.s; {
	case s.detector != nil && !s.detector.accept(m):
	case m.Kind != wire.MsgReply:
		r.receiveOther(m)
	case !r.isCurrent(m):
	case s.detector != nil && !s.detector.answered(m.Shard):
	case s.state == stateOp && m.Redirect && s.readsStale() && r.redirectRead(m):
	case s.state == stateOp:
		r.watch(m)
		s.ops.onReply(m)
	case s.state == stateCommit:
		s.commit.onOpReply(m)
	}
}

// receiveOther dispatches a message that is not the reply to an operation.
func (r *router) receiveOther(m *wire.Message) {
	switch s := r.s; m.Kind {
	case wire.MsgOutcome:
		// The reply to an earlier call of this attempt is accepted too, because an attempt has only one outcome.
		if s.state == stateCommit && m.Tx.ID == s.tx.ID && m.OpSeq >= r.minValidOpSeq {
			r.watch(m)
			s.commit.onReply(m)
		}
	case wire.MsgKilled:
		if m.Tx.ID == s.tx.ID {
			s.attempt.onKilled(m.Reason)
		}
	case wire.MsgTimestampReply:
		if r.isCurrent(m) {
			r.oracle = m.Node
		}
		if s.state == stateTimestamp && r.isCurrent(m) {
			s.timestamps.onReply(m.Tx.TS)
		} else if s.driver != nil {
			s.driver.receive(m)
		}
	case wire.MsgRequest, wire.MsgResult:
		r.receiveRemote(m)
	default:
		if s.driver == nil {
			panic("client: message to a client of kind " + m.Kind.String())
		}
		s.driver.receive(m)
	}
}

// receiveRemote dispatches a message between the client and the node that executes its request.
func (r *router) receiveRemote(m *wire.Message) {
	s := r.s
	switch {
	case s.state == stateStatement && r.isCurrent(m):
		if m.Kind == wire.MsgResult {
			s.remote.onStatementResult(m)
			return
		}
		r.stopWaiting()
		s.remote.onStatement(m)
	case s.state != stateInTransit || !r.isCurrent(m) || m.Tx.Request != s.tx.Request:
		// m is stale. Tx.Request is compared too, because Tx.ID is 0 in every request before its first attempt.
	case m.Kind == wire.MsgResult:
		if s.remote.returning() {
			r.stopWaiting()
			s.remote.onResult(m)
		}
	case s.remote.returning(): // the result was lost, and the client asks again
		r.sendResult(m.Node)
	case r.waiting() && !s.c.closing:
		r.stopWaiting()
		s.remote.onRequest(m)
	}
}

// isCurrent reports whether m belongs to the current call.
func (r *router) isCurrent(m *wire.Message) bool { return m.Tx.ID == r.s.tx.ID && m.OpSeq == r.opSeq }

// watch reports a reply that the client has accepted to Config.Watcher, if there is one.
func (r *router) watch(m *wire.Message) {
	if r.s.c.cfg.Watcher != nil {
		r.reportAnswer(m) // a separate function, so that watch can be inlined
	}
}

func (r *router) reportAnswer(m *wire.Message) { r.s.c.cfg.Watcher.Answered(m, r.s.now()) }

// Timers and failures.

// setTimer schedules the handler h to run for this session after the delay d. It does not cancel an earlier timer.
func (r *router) setTimer(d time.Duration, h event.HandlerID) {
	r.timer = r.s.c.loop.Schedule(r.s.now().Add(d), h, uint64(r.s.id))
}

// cancelTimer cancels the latest timer, if it is still pending.
func (r *router) cancelTimer() { r.s.c.loop.Cancel(r.timer) }

// awaitLeader postpones an operation, or a commit request, whose shard has no leader. It calls the function send
// after Config.pollInterval, unless the attempt has timed out by then.
func (r *router) awaitLeader(send func()) {
	r.s.state, r.postponed = stateOp, send
	r.pollLeader()
}

// pollLeader postpones a call that has no destination yet. The delay is charged to wire.PartReplication, because
// the client is waiting for an election.
func (r *router) pollLeader() { r.pollAfter(r.s.c.cfg.pollInterval()) }

// pollAfter is pollLeader with an explicit delay.
func (r *router) pollAfter(delay time.Duration) {
	r.stopWaiting()
	r.chargeFailover(delay)
	r.setTimer(delay, r.s.c.hNoLeader)
}

// onLeaderPoll retries the call that pollLeader postponed.
func (r *router) onLeaderPoll() {
	s := r.s
	switch s.state {
	case stateOp:
		if s.now().Sub(s.attempt.begin) > s.c.cfg.RPCTimeout {
			s.attempt.abort(txnproto.RPCTimeout)
			return
		}
		if send := r.postponed; send != nil {
			r.postponed = nil
			send()
		}
	case stateCommit:
		s.commit.resolve()
	case stateIdle, stateInTransit, stateAdmission, stateTimestamp, stateThink, stateStatement, stateBackoff:
	default:
		panic("client: unknown session state")
	}
}

// chargeFailover adds d to wire.PartReplication in the attempt's latency. In stateInTransit no attempt is running,
// so it adds d to the request's latency.
func (r *router) chargeFailover(d time.Duration) {
	if r.s.state == stateInTransit {
		r.s.request.charge(wire.PartReplication, d)
		return
	}
	r.s.attempt.charge(wire.PartReplication, d)
}

// onNodeDown is called when any node crashes. It has an effect only if the node was executing the session's request
// or, without failure detection, if the session is waiting for that node's reply.
func (r *router) onNodeDown(node txnproto.NodeID) {
	switch {
	case r.s.remote.runsAt(node):
		r.s.remote.onHostDown()
	case r.s.detector == nil && r.waitsFor(node):
		r.armTimeout()
	}
}

// onLost is called when the call or reply m has been lost. Without failure detection, it schedules the timeout of
// the current call if m belongs to that call.
func (r *router) onLost(m *wire.Message) {
	if r.s.detector == nil && r.waiting() && r.isCurrent(m) {
		r.armTimeout()
	}
}

// abandonCalls handles the loss of host, the node that was executing the request. It invalidates all calls made
// from that node. It then arms a timeout, as if the client were waiting for that node's reply.
func (r *router) abandonCalls(host txnproto.NodeID) {
	r.cancelTimer()
	r.nextCall()
	r.minValidOpSeq = r.opSeq
	r.waitNode, r.sentAt = host, r.s.now()
	if d := r.s.detector; d != nil {
		d.orphan(host)
		return
	}
	r.armTimeout()
}

// armTimeout schedules the timeout of the current call. It is used only without failure detection (see
// Clients.DetectFailures). The Cluster then tells the clients about each lost message and crashed node.
func (r *router) armTimeout() {
	c := r.s.c
	c.loop.At(max(r.sentAt.Add(c.cfg.RPCTimeout), c.loop.Now()), c.hTimeout, r.timeoutToken())
}

// timeoutToken identifies the current call in a timeout event. The high 32 bits are the client's ID. The next 16
// bits are the low bits of opSeq, and the last 16 are the low bits of the attempt's ID.
func (r *router) timeoutToken() uint64 {
	return uint64(r.s.id)<<32 | uint64(uint16(r.opSeq))<<16 | uint64(uint16(r.s.tx.ID))
}

// onTimeout gives up on the call that token identifies, if it is still unanswered.
func (r *router) onTimeout(token uint64) {
	if r.waiting() && token == r.timeoutToken() {
		r.giveUp()
	}
}

// giveUp handles the timeout of the current call.
func (r *router) giveUp() {
	r.stopWaiting()
	if report := r.s.c.OnTimeout; report != nil {
		report()
	}
	switch s := r.s; s.state {
	case stateOp:
		r.chargeFailover(r.elapsed())
		s.attempt.abort(txnproto.RPCTimeout)
	case stateCommit:
		r.chargeFailover(r.elapsed())
		s.commit.resolve()
	case stateInTransit:
		r.chargeFailover(r.elapsed())
		s.remote.submit()
	case stateIdle, stateAdmission, stateTimestamp, stateThink, stateStatement, stateBackoff:
	default:
		panic("client: unknown session state")
	}
}
