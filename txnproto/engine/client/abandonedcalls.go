package client

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// abandonedCalls are the calls that were unanswered when their requests were abandoned, at most one for each shard and
// node. They can still time out. If requests expire sooner than calls, a client would otherwise never leave a failed node.
type abandonedCalls []abandonedCall

type abandonedCall struct {
	pendingCall
	// alive is set if the callee has answered the client, but not the executing node that made the call.
	alive bool
}

func (as abandonedCalls) index(shard txnproto.ShardID, node txnproto.NodeID) int {
	return slices.IndexFunc(as, func(c abandonedCall) bool { return c.shard == shard && c.node == node })
}

// add takes over the current calls of d. An aborted operation may get no reply, so a keepalive asks for one.
func (as *abandonedCalls) add(d *detector) {
	for _, c := range d.calls {
		if c.node != noNode && as.index(c.shard, c.node) < 0 {
			*as = append(*as, abandonedCall{pendingCall: c})
			m := d.newKeepalive(c.shard, c.node)
			m.Tx.ID = 0
			d.s.router.send(m)
		}
	}
}

// onAlive handles the reply m to a keepalive.
func (as *abandonedCalls) onAlive(d *detector, m *wire.Message) {
	switch i := as.index(m.Shard, m.Node); {
	case i < 0:
	case m.Shard != noShard && d.s.remote.awaitsNode():
		(*as)[i].alive = true
	default:
		*as = slices.Delete(*as, i, i+1)
	}
}

// onReply handles a shard's reply to a later call.
func (as *abandonedCalls) onReply(shard txnproto.ShardID) {
	*as = slices.DeleteFunc(*as, func(c abandonedCall) bool { return c.shard == shard })
}

// expire handles the calls that have timed out. That needs no timer, since it matters only to the next attempt.
func (as *abandonedCalls) expire(d *detector) {
	s, pending := d.s, (*as)[:0]
	for _, c := range *as {
		switch {
		case s.now() < c.deadline, c.shard != noShard && s.remote.awaitsNode():
			pending = append(pending, c)
		case c.shard == noShard:
			if c.node == d.host && !s.remote.active() {
				d.avoidHost()
			}
		case c.alive:
			d.leaders.countTimeout(c.shard)
		default:
			if c.node == d.leaders.entries[c.shard].Node {
				d.leaders.onTimeout(c.shard)
			}
			d.replicas.avoid(d, c.node)
		}
	}
	*as = pending
}
