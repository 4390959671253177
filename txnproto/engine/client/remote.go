package client

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/wire"
)

// remote executes a request at a node, as a stored procedure (Config.AtNodes):
//
//	client ── request ──> node: all attempts, as a client there would run them ── result ──> client
//
// In the simulator, the node runs the client's own session object. Only the place where the session's messages are
// sent and received changes. If the node crashes, or is partitioned from the client or from a shard's leader, the
// client takes the request back. If a commit is in progress, the client queries its outcome. Otherwise the client
// aborts the attempt, which releases what the attempt held at the shards, and retries at another node.
type remote struct {
	s         *session
	node      txnproto.NodeID // the executing node; noNode while the request is at the client
	hasResult bool            // a result is in transit to the client
	result    Ending
	// usual caches the node for requests without a home shard. It is noNode at first, and after a change of leaders.
	usual txnproto.NodeID
}

// active reports whether the request is at a node.
func (r *remote) active() bool { return r.node != noNode }

// awaitsNode reports whether attempts execute at a node, and the request is not at one.
func (r *remote) awaitsNode() bool { return r.s.c.cfg.AtNodes && !r.active() }

// runsAt reports whether the request is at the given node.
func (r *remote) runsAt(node txnproto.NodeID) bool { return r.active() && r.node == node }

// host returns the best node to execute the request, other than those to avoid.
func (r *remote) host(avoid []txnproto.NodeID) txnproto.NodeID {
	s, c := r.s, r.s.c
	if p, ok := s.request.prog.(clienthook.Homed); ok {
		if rows := p.HomeRows(); len(rows) > 0 {
			c.homeLeaders = c.homeLeaders[:0]
			for _, row := range rows {
				c.homeLeaders = append(c.homeLeaders, r.leaderOf(row))
			}
			return c.cluster.HostOf(s.id, c.homeLeaders, true, avoid)
		}
	}
	if r.usual != noNode && len(avoid) == 0 {
		return r.usual
	}
	c.candidates = c.candidates[:0]
	for shard := range txnproto.ShardID(c.cluster.Shards()) {
		c.candidates = append(c.candidates, s.router.lastLeader(shard))
	}
	node := c.cluster.HostOf(s.id, c.candidates, false, avoid)
	if len(avoid) == 0 {
		r.usual = node
	}
	return node
}

// leaderOf returns the leader of a row's shard or, under full replication, that of the nearest copy.
func (r *remote) leaderOf(row txnproto.Key) txnproto.NodeID {
	rt, shard := &r.s.router, r.s.c.cluster.ShardOf(row)
	if regions := r.s.c.cfg.Regions; regions > 0 {
		first := shard // The placement names the first region's copy, and the others follow it.
		shard += txnproto.ShardID(rt.nearestLeader(regions, func(i int) txnproto.ShardID { return first + txnproto.ShardID(i) }))
	}
	return rt.lastLeader(shard)
}

// localCopy returns, under full replication, the copy of shard that is in the executing node's region. Without
// full replication, it returns shard itself.
func (r *remote) localCopy(shard txnproto.ShardID) txnproto.ShardID {
	regions := txnproto.ShardID(r.s.c.cfg.Regions)
	if regions == 0 {
		return shard
	}
	// Nodes and shards are both assigned to regions round-robin, so the region of each is its ID modulo the number
	// of regions.
	return shard - shard%regions + txnproto.ShardID(r.node)%regions
}

// returning reports whether a result is in transit to the client.
func (r *remote) returning() bool { return r.s.state == stateInTransit && r.hasResult }

// detach records that the request is back at the client.
func (r *remote) detach() { r.node = noNode }

// submit sends the request to a node for execution.
func (r *remote) submit() {
	r.s.state = stateInTransit
	if d := r.s.detector; d != nil {
		r.callNode(d.chooseHost())
		return
	}
	r.callNode(r.host(nil))
}

// callNode sends the request, or the request's next statement, to the given node.
func (r *remote) callNode(node txnproto.NodeID) {
	rt := &r.s.router
	rt.nextCall()
	rt.call(rt.newMessage(wire.MsgRequest, 0, node))
}

// onRequest begins the request's attempts at the node.
func (r *remote) onRequest(m *wire.Message) {
	r.node = m.Node
	r.s.router.moveTo(r.node)
	r.s.detector.onHosted()
	r.s.request.chargeTransit(m)
	r.s.request.startNow()
}

// sendResult sends a transaction's result to the client.
func (r *remote) sendResult(e Ending) {
	from := r.node
	r.node, r.result, r.hasResult = noNode, e, true
	r.s.state = stateInTransit
	r.s.router.sendToClient(from)
}

// onResult handles the result at the client.
func (r *remote) onResult(m *wire.Message) {
	s := r.s
	r.hasResult = false
	if r.result == EndGivenUp {
		// The attempt has aborted, and the node has already reported its end.
		s.request.chargeTransit(m)
		s.request.onRemoteAbort()
		return
	}
	s.attempt.chargeCall(m)
	s.request.onFinished(r.result)
}

// sendStatementResult sends a statement's result from the executing node to the client. The client answers with the
// next statement.
func (r *remote) sendStatementResult() {
	r.s.state = stateStatement
	r.s.router.sendToClient(r.node)
}

// onStatementResult handles a statement's result at the client, and sends the next statement to the executing node.
func (r *remote) onStatementResult(m *wire.Message) {
	r.s.attempt.chargeCall(m)
	r.callNode(r.node)
}

// onStatement continues the transaction at the executing node when the client's next statement arrives.
func (r *remote) onStatement(m *wire.Message) {
	r.s.router.moveTo(r.node)
	r.s.detector.onHosted()
	r.s.attempt.chargeCall(m)
	r.s.attempt.advance(nil)
}

// onHostDown handles the loss of the executing node.
func (r *remote) onHostDown() {
	s, host := r.s, r.node
	r.detach()
	s.router.moveTo(noNode)
	if !s.state.inAttempt() {
		return // no attempt is running; the next attempt will be sent to another node
	}
	if s.state != stateCommit {
		s.state = stateOp // in stateOp, the timeout that abandonCalls sets aborts the attempt
	}
	s.router.abandonCalls(host)
}
