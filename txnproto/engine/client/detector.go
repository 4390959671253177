package client

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// detector is a session's failure detector. Every call has a deadline, one RPC timeout after it is sent. A call
// may be blocked on a lock for much longer than that, so the session sends keepalives to the shards of its
// attempt. The keepalives prevent the attempt's branches from expiring. If a node replies to a keepalive that
// the call is still in progress, the call's deadline is extended.
//
// A lost operation or reply is not retransmitted: the attempt aborts, as it would on a broken connection. After a
// connection reset from a node, the calls to that node time out early; see onReset.
//
// Under Config.AtNodes, the detector also monitors the node that executes the request. This file calls that node
// the host, which is unrelated to a shard's host. The client takes the request back if the node stops replying, or
// replies that it cannot reach a shard's leader.
//
// The detector works in ticks: timer events at which it checks the deadlines and sends keepalives.
type detector struct {
	s         *session
	leaders   leaderCache
	replicas  replicaChooser
	abandoned abandonedCalls

	calls      []pendingCall // the unanswered messages of the current call
	ticking    bool
	tickAt     event.Time // the time of the pending tick (timer event); ticks at other times are ignored
	resetAt    event.Time // the earliest time at which a connection reset may make a call time out
	keepalives uint64     // counts the keepalives sent; each keepalive's Message.Key is derived from the count
	orphaned   bool       // the node that executed the attempt is gone, so no keepalives are sent

	host         txnproto.NodeID   // the latest node chosen to execute a request
	hostDeadline event.Time        // the deadline for a keepalive reply from detector.host
	preferred    txnproto.NodeID   // the node that would have been chosen instead of host, had none failed
	avoided      []txnproto.NodeID // the nodes that have failed to execute requests, oldest first; never all nodes
	missed       txnproto.ShardID  // the shard that the preferred node could not reach, or noShard

	dead bool // the client's process is down
}

// pendingCall is an unanswered message. Its shard field is noShard if the reply is due from the node that executes
// the request, or from the timestamp oracle.
type pendingCall struct {
	shard    txnproto.ShardID
	node     txnproto.NodeID
	deadline event.Time
}

// DetectFailures makes the clients detect failures and find leaders through messages and timeouts. They then no
// longer use Cluster.Leader or Clients.Unanswered. A nodes.Cluster calls this method.
func (c *Clients) DetectFailures(t topology.Cluster) {
	c.topology = t
	c.hTick = c.loop.Handle("client.tick", func(i uint64) { c.sessions[i].detector.tick() })
	for _, s := range c.sessions {
		s.detector = &detector{s: s, leaders: newLeaderCache(s, t.Leaders), missed: noShard}
		s.detector.adoptCalls()
	}
}

// Kill stops a client's process until Revive is called. The client forgets its attempt without telling the shards.
// If the attempt has already asked to commit, the client instead queries the outcome after the restart, as a
// client with a durable request log does. A request that executes at a node continues there.
// REQUIRES: DetectFailures was called.
func (c *Clients) Kill(id txnproto.ClientID) {
	s := c.sessions[id]
	if !s.detector.dead {
		c.dead = append(c.dead, s)
	}
	s.detector.dead = true
	if !s.remote.active() {
		s.attempt.onKilled(txnproto.RPCTimeout)
	}
}

// Revive restarts a client that Kill has stopped.
func (c *Clients) Revive(id txnproto.ClientID) {
	s := c.sessions[id]
	c.dead = slices.DeleteFunc(c.dead, func(d *session) bool { return d == s })
	s.detector.dead = false
	s.request.unpark()
	s.expire()
}

// openAtDead counts the open requests of dead clients. These requests do not count towards Config.MaxOpen. If they
// did, all arrivals could be rejected although live clients are idle.
func (c *Clients) openAtDead() (n int) {
	for _, s := range c.dead {
		if s.state != stateIdle {
			n++
		}
	}
	return n
}

// adoptCalls gives deadlines to the calls that are in flight when detection starts.
func (d *detector) adoptCalls() {
	s := d.s
	switch {
	case s.state == stateInTransit || s.state == stateStatement:
		d.expect(noShard, s.router.waitNode)
	case !s.router.waiting():
	case s.router.outstanding > 0:
		for i := range s.branches.list {
			d.expect(s.branches.list[i].Shard, s.branches.list[i].node)
		}
	case s.state == stateCommit:
		d.expect(s.branches.list[0].Shard, s.router.waitNode)
	default:
		d.expect(s.ops.shard, s.router.waitNode)
	}
	d.hostDeadline = d.deadline()
	d.wake()
}

func (d *detector) deadline() event.Time { return d.s.now().Add(d.s.c.cfg.RPCTimeout) }

// expect arms the deadline of a call that is sent now.
func (d *detector) expect(shard txnproto.ShardID, node txnproto.NodeID) {
	d.calls = append(d.calls, pendingCall{shard, node, d.deadline()})
	d.orphaned = false
	d.wake()
}

// expectReplyTo arms the deadline of the call m.
func (d *detector) expectReplyTo(m *wire.Message) {
	if m.Kind == wire.MsgRequest {
		d.expect(noShard, m.Node)
	} else {
		d.expect(m.Shard, m.Node)
	}
}

// address sets m.LeaderTerm to the term of the shard's cached leader. If the sender of m is a dead client, the method
// frees m instead and reports false.
func (d *detector) address(m *wire.Message) bool {
	toHost := m.Kind == wire.MsgRequest || m.Shard == noShard
	if d.isDown() || d.dead && toHost {
		d.s.c.pool.Free(m)
		return false
	}
	if !toHost {
		m.LeaderTerm = d.leaders.entries[m.Shard].Term
	}
	return true
}

// answered removes the pending call to shard, and reports whether there was such a call. It reports false for a
// duplicate reply.
func (d *detector) answered(shard txnproto.ShardID) bool {
	if shard >= 0 {
		d.leaders.onReply(shard)
		d.abandoned.onReply(shard)
	}
	n := len(d.calls)
	d.calls = slices.DeleteFunc(d.calls, func(c pendingCall) bool { return c.shard == shard })
	return len(d.calls) < n
}

// cancelCalls removes all deadlines. d may be nil.
func (d *detector) cancelCalls() {
	if d != nil {
		d.calls = d.calls[:0]
	}
}

// watchAbandoned keeps the timeouts of the current calls running after their request has ended. d may be nil.
func (d *detector) watchAbandoned() {
	if d != nil {
		d.abandoned.add(d)
	}
}

// isDown reports whether the client is dead and no node is executing its request. d may be nil.
func (d *detector) isDown() bool { return d != nil && d.dead && !d.s.remote.active() }

// wake schedules the detector's next timer event (tick), unless one is already pending or the session has nothing to
// monitor.
func (d *detector) wake() {
	s := d.s
	active := s.state.inAttempt() || s.state == stateInTransit || s.state != stateIdle && s.remote.active()
	if d.ticking || !active {
		return
	}
	at := s.now().Add(topology.Tick(s.c.cfg.RPCTimeout))
	for _, c := range d.calls {
		at = max(min(at, c.deadline), s.now())
	}
	d.ticking, d.tickAt = true, at
	s.c.loop.At(at, s.c.hTick, uint64(s.id))
}

func (d *detector) tick() {
	s := d.s
	if !d.ticking || s.now() != d.tickAt {
		return
	}
	// A dead client receives no keepalive replies, but the node that executes its request carries on. So extend
	// hostDeadline here, as a reply would. If that node is paused, let the deadline expire instead. Otherwise the
	// stalled attempt would hold back the garbage collection watermark, Clients.OldestTS.
	if d.dead && !(s.remote.active() && s.c.topology.Faults.Paused(int(s.remote.node))) {
		d.hostDeadline = d.deadline()
	}
	if d.isDown() {
		s.c.admission.releaseDead(s) // a dead client must not occupy one of the Config.MPL slots
	}
	switch {
	case s.state == stateIdle:
		d.cancelCalls()
	case s.remote.active() && s.now() >= d.hostDeadline:
		d.takeOver()
	case slices.ContainsFunc(d.calls, func(c pendingCall) bool { return c.deadline <= s.now() }):
		d.expire()
	default:
		d.sendKeepalives()
	}
	d.ticking = false
	d.wake()
}

// expire handles a missed deadline.
func (d *detector) expire() {
	s := d.s
	switch s.state {
	case stateStatement:
		d.takeOver()
	case stateInTransit:
		// Resend the request to another node, with the same sequence number. The copy that arrives first is
		// executed, and a later copy only fetches the result.
		d.avoidHost()
		d.host = s.remote.host(d.avoided)
		d.cancelCalls()
		d.expect(noShard, d.host)
		s.router.send(s.router.newMessage(wire.MsgRequest, 0, d.host))
	default:
		for _, c := range d.calls {
			if c.shard == noShard {
				d.avoidHost()
			} else if c.deadline <= s.now() {
				d.leaders.onTimeout(c.shard)
				s.c.routing.onTimeout(d, c)
			}
		}
		s.router.giveUp()
	}
}

// takeOver moves the request from its executing node back to the client. The model assumes that an unreachable
// node has stopped executing the request by now, because the node has not heard from the client either.
func (d *detector) takeOver() {
	d.avoidHost()
	d.s.remote.onHostDown()
	d.s.router.giveUp()
}

// orphan handles the loss of the given node, which was executing the attempt. It stops the attempt's keepalives, and
// arms a deadline after which the client times out.
func (d *detector) orphan(host txnproto.NodeID) {
	d.expect(noShard, host)
	d.orphaned = true
}

func (d *detector) sendKeepalives() {
	s := d.s
	if s.remote.active() && !d.isRecent(s.request.arrival) {
		s.router.send(d.newKeepalive(noShard, s.remote.node))
	}
	d.keepAliveOutsideShards()
	if !s.state.inAttempt() || d.orphaned || d.isRecent(s.attempt.begin) {
		return
	}
	for i := range s.branches.list {
		d.keepAlive(s.branches.list[i].Shard)
	}
	for _, c := range d.calls {
		// Also send a keepalive for a call that has no branch, such as a read that bypasses concurrency control.
		if c.shard != noShard && s.branches.find(c.shard) == nil {
			d.keepAlive(c.shard)
		}
	}
}

// keepAliveOutsideShards sends a keepalive for a call that has waited for a tick at the timestamp oracle, or at the node
// that is to execute the request.
func (d *detector) keepAliveOutsideShards() {
	s := d.s
	if len(d.calls) != 1 || d.calls[0].shard != noShard || s.router.elapsed() < topology.Tick(s.c.cfg.RPCTimeout) || d.isDown() {
		return
	}
	switch node := d.calls[0].node; {
	case node == noNode:
		s.c.cluster.AskOracle(s.id, d.newKeepalive(noShard, topology.EveryMember))
	case s.state == stateInTransit:
		s.router.send(d.newKeepalive(noShard, node))
	}
}

// keepAlive sends a keepalive for the attempt's branch or call at shard.
func (d *detector) keepAlive(shard txnproto.ShardID) {
	node := d.s.c.routing.keepaliveNode(d, shard)
	d.s.router.send(d.newKeepalive(shard, node))
}

// slowCallTo returns the node of an unanswered call to shard, if that call is old enough to need a keepalive.
func (d *detector) slowCallTo(shard txnproto.ShardID) (node txnproto.NodeID, slow bool) {
	i := slices.IndexFunc(d.calls, func(c pendingCall) bool { return c.shard == shard })
	if i < 0 || d.isRecent(d.s.router.sentAt) {
		return noNode, false
	}
	return d.calls[i].node, true
}

// isRecent reports whether something that began at the given time needs no keepalive yet.
func (d *detector) isRecent(since event.Time) bool {
	return d.s.now().Sub(since) < topology.Tick(d.s.c.cfg.RPCTimeout)/2
}

func (d *detector) newKeepalive(shard txnproto.ShardID, node txnproto.NodeID) *wire.Message {
	m := d.s.router.newMessage(wire.MsgKeepalive, shard, node)
	d.keepalives++
	m.Key, m.Series = rng.Hash(uint64(d.s.id), d.keepalives), uint64(d.s.id)+1
	return m
}

// accept updates the leader cache and the deadlines from the received message m. It reports whether the router should
// dispatch m.
func (d *detector) accept(m *wire.Message) bool {
	s := d.s
	fromHost := m.Kind == wire.MsgResult || (m.Kind == wire.MsgKeepaliveReply || m.Kind == wire.MsgReset) && m.Shard == noShard
	switch {
	case m.Kind == wire.MsgRequest: // a MsgRequest arrives at the executing node, so the client's state is irrelevant
		return true
	case d.isDown() || d.dead && fromHost:
		return false
	case m.Kind == wire.MsgReset:
		// While a node executes the request, ignore the connection resets that are sent to the client. Only those
		// sent to the executing node count.
		if !fromHost || !s.remote.active() {
			d.onReset(m.Node)
		}
		return false
	case m.Kind != wire.MsgKeepaliveReply:
		if m.Redirect {
			d.leaders.learn(m)
		}
		return true
	case fromHost:
		d.onHostReply(m.Node, m.Hop == wire.HopDone)
	case m.Shard >= 0:
		d.leaders.learn(m)
		d.replicas.onAlive(m.Node)
	}
	d.abandoned.onAlive(d, m)
	if !m.Busy || !s.router.isCurrent(m) {
		return false
	}
	for i := range d.calls {
		// The executing node does not say which shard's reply is in its queue.
		if d.calls[i].shard == m.Shard || m.Shard < 0 {
			d.calls[i].deadline = d.deadline()
		}
	}
	return false
}

// onReset handles a connection reset, which shows that a node's process is dead. The calls to that node time out
// now. However, resets cause a timeout at most once per reconnectInterval. Otherwise a client would retry in a
// tight loop while all nodes refuse connections.
func (d *detector) onReset(node txnproto.NodeID) {
	s := d.s
	d.leaders.onReset(node)
	d.replicas.avoid(d, node)
	at := max(s.now(), d.resetAt)
	for i := range d.calls {
		if c := &d.calls[i]; c.node == node && at < c.deadline {
			c.deadline, d.resetAt = at, at.Add(s.c.cfg.reconnectInterval())
			d.ticking = d.ticking && d.tickAt <= at
		}
	}
	d.wake()
}

// onHostReply handles a node's reply to a keepalive that was addressed to the node itself, not to a shard. A reply
// from the client's preferred node makes the client use that node again, and forget the nodes that failed after it.
// If the client had left that node because the node could not reach a leader, reachedLeader must also be true. A reply
// without reachedLeader may answer an earlier keepalive, and shows only that the node is up.
func (d *detector) onHostReply(node txnproto.NodeID, reachedLeader bool) {
	switch {
	case !d.s.remote.runsAt(node):
		if i := slices.Index(d.avoided, node); i >= 0 && node == d.preferred && (d.missed == noShard || reachedLeader) {
			d.avoided, d.missed = d.avoided[:i], noShard
		}
	case d.leaders.unreachable != noShard:
		d.takeOver()
	default:
		d.hostDeadline = d.deadline()
	}
}

// chooseHost returns the node to submit a request to. While the client avoids the request's preferred node,
// chooseHost also sends that node a keepalive. A reply shows that the node is up again. If the node had failed to
// reach the leader of shard d.missed, the keepalive also tests whether the node can now reach that leader.
func (d *detector) chooseHost() txnproto.NodeID {
	// The executing node's last result reported a shard that the node could not reach, so switch to another node.
	if d.leaders.unreachable != noShard {
		d.avoidHost()
	}
	d.preferred = d.s.remote.host(nil)
	if !slices.Contains(d.avoided, d.preferred) {
		d.host = d.preferred
		return d.host
	}
	d.host = d.s.remote.host(d.avoided)
	m := d.newKeepalive(noShard, d.preferred)
	if d.missed != noShard {
		m.Hop, m.Target = wire.HopOut, d.leaders.entries[d.missed].Node
	}
	d.s.router.send(m)
	return d.host
}

// avoidHost stops sending requests to d.host, because it does not reply or cannot reach a leader. Once all nodes have
// failed, they are tried again in the same order.
func (d *detector) avoidHost() {
	if d.host == d.preferred {
		d.missed = d.leaders.unreachable
	}
	d.leaders.resetSearches()
	if !slices.Contains(d.avoided, d.host) {
		d.avoided = append(d.avoided, d.host)
	}
	if len(d.avoided) == d.s.c.topology.Nodes {
		d.avoided = slices.Delete(d.avoided, 0, 1)
	}
}

// onHosted restarts the deadline for the executing node's keepalive reply. It is called when the request or a
// statement has reached that node.
func (d *detector) onHosted() {
	if d != nil {
		d.hostDeadline = d.deadline()
	}
}
