package nodes

import (
	"fmt"

	"interleave/internal/kernel/event"
	"interleave/nodes/internal/host"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/runevent"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/topology"
)

// leadership is one term of a shard at one node, from its election until it steps down:
//
//	elected ─► handover (if needed) ─► host serves ─► lease expires, higher term or crash
//
// The replication ends it when its lease expires, so a host only runs under a valid lease. Two
// nodes can both believe that they lead a shard: a paused one finds out only when it resumes.
type leadership struct {
	c     *Cluster
	node  *Node
	shard txnproto.ShardID
	term  uint64

	machine  *shardlog.Machine
	peers    peerTable
	handover *handover    // nil once it serves
	host     *host.Leader // nil until then
	reads    *readBarrier // nil: the lease suffices

	coalescers []*coalescers // by peer; nil until a controller's message is exchanged

	inService []inService     // by client; see orphans.go
	oracle    txnproto.NodeID // the machine of the oracle that answered last, if any

	hTick   event.HandlerID
	ticking bool
	ended   bool
}

// Lead implements ReplicationHost.
func (c *Cluster) Lead(s txnproto.ShardID, n txnproto.NodeID, term uint64) {
	node := c.nodes[n]
	if node.leaderships[s] != nil {
		panic(fmt.Sprintf("nodes: at %v: %v leads %v twice", c.loop.Now(), n, s))
	}
	l := &leadership{c: c, node: node, shard: s, term: term, machine: c.machines[s][n]}
	l.peers = newPeerTable(l)
	l.hTick = l.Register("leader.tick", event.KindTimer, l.tick)
	l.reads = newReadBarrier(l)
	node.leaderships[s] = l

	first := !c.led[s]
	c.led[s] = true
	promises := c.exec.commit.UnloggedWrites || !c.cfg.Protocol.DropReadOnly && !c.cfg.CommitProtocol.LoggedReads
	if promises && !first && c.cfg.Shards > 1 {
		l.handover = newHandover(l)
		l.peers.greetAll()
		return
	}
	l.serve(nil)
}

// Lost implements ReplicationHost.
func (c *Cluster) Lost(s txnproto.ShardID, n txnproto.NodeID) {
	l := c.nodes[n].leaderships[s]
	if l == nil {
		return
	}
	c.DetectFailures()
	c.nodes[n].leaderships[s], l.ended = nil, true
	l.peers.close()
	if l.reads != nil {
		l.reads.close()
	}
	if l.host == nil {
		return
	}
	if c.serving[s] == l {
		c.serving[s] = nil
	}
	if c.cfg.Events.On() {
		c.cfg.Events.Add(runevent.ServingEnded{Replica: l.replica(), Term: l.term})
	}
	l.host.Stop()
}

// serve starts the host. pending are the commits that other shards reported in the handover.
func (l *leadership) serve(pending []commit.Pending) {
	c := l.c
	h := host.New(c.shared, &l.node.hw, l, l.shard, l.term, l.machine)
	l.handover, l.host = nil, h
	if old := c.serving[l.shard]; old == nil || old.term < l.term {
		c.serving[l.shard] = l
	}
	if c.cfg.Events.On() {
		c.cfg.Events.Add(runevent.ServingBegan{Replica: l.replica(), Term: l.term})
	}
	h.TakeOver(pending)
	if c.followerReads != nil {
		c.followerReads.startClosing(l)
	}
	if c.shared.Detecting {
		l.node.announce(l)
		l.peers.greetAll()
		return
	}
	// The first leaders know each other from the cluster's configuration.
	for _, o := range c.serving {
		if o != nil && o != l {
			o.host.ResetPeer(l.shard)
		}
	}
}

// Register adds an event handler, named after the shard and the term, that waits while the node
// is paused.
func (l *leadership) Register(name string, kind event.Kind, fn func(uint64)) event.HandlerID {
	name = fmt.Sprintf("%s/s%d/%d", name, l.shard+1, l.term)
	return l.c.net.handleAt(name, kind, func(uint64) txnproto.NodeID { return l.node.hw.ID }, fn)
}

// Wake starts the ticks. They stop when nothing awaits an answer, so an idle cluster is silent.
func (l *leadership) Wake() {
	if l.c.shared.Detecting && !l.ticking {
		l.ticking = true
		l.c.loop.After(topology.Tick(l.c.cfg.RPCTimeout), l.hTick, 0)
	}
}

// tick repeats what is overdue and expires what is abandoned.
func (l *leadership) tick(uint64) {
	if l.ended {
		return
	}
	if l.host != nil {
		l.host.Tick()
	} else {
		l.handover.tick()
	}
	l.ticking = false
	if probing := l.peers.tick(); probing || l.host == nil || l.host.NeedsTicks() {
		l.Wake()
	}
}

// onPeerElected is called when peer has a leader that was not known before.
func (l *leadership) onPeerElected(peer txnproto.ShardID) {
	if l.handover != nil {
		l.handover.query(peer)
	}
}

// onPeerServing is called when a leader of peer is first known to serve. replaces says that
// messages were exchanged with an earlier one.
func (l *leadership) onPeerServing(peer txnproto.ShardID, replaces bool) {
	if l.host == nil {
		return
	}
	if replaces {
		l.host.ResetPeer(peer)
	}
	l.host.OnPeerServing(peer)
}
