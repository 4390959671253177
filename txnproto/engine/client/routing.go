package client

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// routing has the steps of a session that depend on whether the shards have leaders. They do under most protocols, and
// the type toLeaders then sends everything to a shard's leader, apart from follower reads. A leaderless protocol addresses
// the replicas themselves; see the type toReplicas.
//
// The implementations have no state, so all sessions share one. newRouting is the only place that chooses it.
type routing interface {
	// route returns the node for a message of the current attempt to shard, or false if none is known.
	route(r *router, shard txnproto.ShardID, followerRead bool) (txnproto.NodeID, bool)
	// submit starts the commit of a stored procedure whose read/write set is known.
	submit(s *session)

	// sendOutOfBand sends a message of the commit.Driver that is not part of a round of calls.
	sendOutOfBand(d *drivenCommit, out commit.Message)
	// receive passes a message of the commit protocol to the commit.Driver, unless the message is stale.
	receive(d *drivenCommit, m *wire.Message)

	// The remaining methods are called only under failure detection.

	// keepaliveNode returns the node that is to get the attempt's next keepalive for shard.
	keepaliveNode(d *detector, shard txnproto.ShardID) txnproto.NodeID
	// onTimeout is called when a call of the current attempt to a shard has missed its deadline.
	onTimeout(d *detector, c pendingCall)
}

func newRouting(cfg *Config) routing {
	if cfg.Protocol.Leaderless {
		return toReplicas{}
	}
	return toLeaders{}
}

// toLeaders is the routing of a protocol whose shards have leaders.
type toLeaders struct{}

func (toLeaders) route(r *router, shard txnproto.ShardID, followerRead bool) (txnproto.NodeID, bool) {
	if followerRead {
		if node, ok := r.nearestReplica(shard); ok {
			return node, true
		}
	}
	if d := r.s.detector; d != nil {
		return d.leaders.lookup(shard)
	}
	return r.s.c.cluster.Leader(shard)
}

func (toLeaders) submit(s *session) { s.commit.startWith(s.procedure) }

func (toLeaders) sendOutOfBand(d *drivenCommit, out commit.Message) {
	if out.To < commit.Client { // Services have the numbers below it.
		d.sendToService(&out)
	} else {
		d.driverSession.SendOutOfBand(out)
	}
}

func (toLeaders) receive(d *drivenCommit, m *wire.Message) {
	if s := d.s; m.Tx.ID == s.tx.ID && d.active() && (m.OutOfBand || s.state == stateCommit) {
		d.onReply(s, m)
	}
}

// keepaliveNode returns the shard's leader. For a slow follower read, it returns the replica that has the read, of which
// the leader knows nothing.
func (toLeaders) keepaliveNode(d *detector, shard txnproto.ShardID) txnproto.NodeID {
	leader, _ := d.leaders.lookup(shard)
	if node, slow := d.slowCallTo(shard); slow && d.s.readsStale() {
		return node
	}
	return leader
}

func (toLeaders) onTimeout(d *detector, c pendingCall) {
	if b := d.s.branches.find(c.shard); b != nil && d.s.readsStale() {
		d.replicas.avoid(d, b.node)
	}
}
