package nodes

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/host"
	"interleave/txnproto"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// peerTable is what a leader knows about the leaders of the other shards. It learns only from
// probes and their replies. A leader probes a peer until the peer knows of it, and whenever an
// answer from that peer is overdue. If the cached leader is silent, probes go to all of the
// shard's replicas.
type peerTable struct {
	l       *leadership
	peers   []peer        // by shard
	probes  int32         // sent so far; a probe and its reply carry its number in Query
	backlog time.Duration // of this node's CPU, as a recentMax over the ticks
}

type peer struct {
	leader  topology.Leader // the newest known, which may still be in its handover
	channel channel         // to the newest leader known to serve
	greeted bool            // that leader knows that this one serves
	hasSent bool            // leader.Node has sent a commit message, although its term is unknown
	wanted  bool            // an answer is overdue
	silence int             // probes since the last reply
	backlog time.Duration   // of its CPU, as a recentMax over the replies to probes

	answered int32 // the newest probe that it has answered

	// Overdue messages are repeated in a tick, and those of the channel on the reply to a probe. If the two shared a
	// permit, one could take it whenever it is free, and the other would never be sent again.
	overduePermit, channelPermit permit
}

// A permit spaces out the repetitions of messages to one peer. All who ask at the instant at which it is granted get it,
// so its users must all ask from the same event.
type permit struct {
	grantedAt event.Time
	awaited   int32 // the first probe after that
}

func newPeerTable(l *leadership) peerTable {
	t := peerTable{l: l, peers: make([]peer, l.c.cfg.Shards)}
	t.configure(l.shard, l.name())
	return t
}

// name identifies l in messages.
func (l *leadership) name() topology.Leader {
	return topology.Leader{Node: l.node.hw.ID, Term: uint32(l.term)}
}

// configure records a leader that is known without a probe.
func (t *peerTable) configure(s txnproto.ShardID, leader topology.Leader) {
	t.peers[s] = peer{leader: leader, channel: channel{term: leader.Term, node: leader.Node}, greeted: true}
}

// reachable reports whether s has answered within the RPC timeout, if it was probed.
func (t *peerTable) reachable(s txnproto.ShardID) bool {
	return t.peers[s].silence <= topology.TicksPerTimeout
}

// onReset treats the leaders on a node as if they had been silent for the RPC timeout. Only the first
// reset causes a probe, since that is refused too.
func (t *peerTable) onReset(node txnproto.NodeID) {
	for s := range txnproto.ShardID(len(t.peers)) {
		p := &t.peers[s]
		if p.leader.Term == 0 || p.leader.Node != node {
			continue
		}
		if t.reachable(s) {
			p.silence = topology.TicksPerTimeout
			t.probe(s)
			t.l.Wake()
		}
		if t.l.host != nil {
			t.l.host.OnPeerUnreachable(s)
		}
	}
}

// want has s probed with the current tick.
func (t *peerTable) want(s txnproto.ShardID) { t.peers[s].wanted = true }

// mayRepeat has s probed, and reports whether the current tick may send overdue messages to it again.
func (t *peerTable) mayRepeat(s txnproto.ShardID) bool {
	return t.acquire(s, &t.peers[s].overduePermit)
}

// acquire has s probed, and reports whether one of its permits is granted now. It is granted once a probe that
// followed the previous repetition is answered. On a congested link that probe queues behind the repeated messages, so
// they cannot pile up. Probes bypass the CPUs, so repetitions also wait for as long as an answer can be queued there.
func (t *peerTable) acquire(s txnproto.ShardID, permit *permit) bool {
	p, now := &t.peers[s], t.l.c.loop.Now()
	p.wanted = true
	if permit.grantedAt != now && p.answered >= permit.awaited && now >= permit.grantedAt.Add(t.queueing(s)) {
		permit.grantedAt, permit.awaited = now, t.probes+1
	}
	return permit.grantedAt == now
}

// queueing returns how long an answer from s, a shard or commit.Client, can wait for CPUs. The longest exchange is a
// participant's wait for the decision, in which two log entries are replicated, and which passes eight queues.
func (t *peerTable) queueing(s txnproto.ShardID) time.Duration {
	backlog := t.backlog
	if s >= 0 {
		backlog += t.peers[s].backlog
	}
	return 8 * backlog
}

// recentMax adds a sample to a maximum that decays.
func recentMax(old, sample time.Duration) time.Duration { return max(sample, old-old/8) }

// overdue reports whether the age of a message to s is more than host.RetryTicks and the queues for the CPUs explain.
func (t *peerTable) overdue(s txnproto.ShardID, ticks int) bool {
	return time.Duration(ticks-host.RetryTicks)*topology.Tick(t.l.c.cfg.RPCTimeout) > t.queueing(s)
}

// greetAll announces a leader that was elected, or has begun to serve.
func (t *peerTable) greetAll() {
	for s := range txnproto.ShardID(len(t.peers)) {
		if s == t.l.shard {
			continue
		}
		t.peers[s].greeted = false
		t.probe(s)
		if t.peers[s].channel.term != 0 { // learned during the handover
			t.l.onPeerServing(s, false)
		}
	}
	t.l.Wake()
}

// tick probes the peers that owe an answer, and reports whether there are any.
func (t *peerTable) tick() (probing bool) {
	t.backlog = recentMax(t.backlog, t.l.node.hw.CPU.Backlog())
	for s := range t.peers {
		p := &t.peers[s]
		if p.wanted || !p.greeted || p.silence > 0 || len(p.channel.unacked) > 0 {
			t.probe(txnproto.ShardID(s))
			probing = true
		}
		p.wanted = false
	}
	return probing
}

func (t *peerTable) probe(s txnproto.ShardID) {
	p := &t.peers[s]
	for _, to := range t.l.c.replicas[s] {
		if p.leader.Term == 0 || p.silence >= host.RetryTicks || to == p.leader.Node {
			m := t.newProbe(s)
			m.Link.Seq = p.channel.sent
			t.l.node.toNode(to, m)
		}
	}
	p.silence++
}

// newProbe returns a probe for the leader of s.
func (t *peerTable) newProbe(s txnproto.ShardID) *wire.Message {
	l := t.l
	m := l.c.pool.New(wire.MsgProbe)
	t.probes++
	m.Shard, m.From, m.Query, m.Link = s, l.shard, t.probes, t.header()
	sender := l.term<<16 | uint64(l.shard)
	m.Key, m.Series = rng.Hash(sender, uint64(t.probes)), sender
	return m
}

func (t *peerTable) header() wire.Link {
	return wire.Link{Term: uint32(t.l.term), Serving: t.l.host != nil}
}

// learn updates the table from the header of a peer's message.
func (t *peerTable) learn(m *wire.Message) *peer {
	p := &t.peers[m.From]
	if m.Link.Term > p.leader.Term {
		p.leader, p.greeted, p.silence = topology.Leader{Node: m.Peer, Term: m.Link.Term}, false, 0
		t.l.Wake()
		t.l.onPeerElected(m.From)
	}
	if m.Link.Serving && m.Link.Term == p.leader.Term && m.Link.Term > p.channel.term {
		replaces := p.channel.connect(t.l.node, m.Link.Term, p.leader.Node)
		t.l.onPeerServing(m.From, replaces)
	}
	return p
}

// noteSender records where to answer a commit message from a shard whose leader is not yet known. A peer that learns
// of a new leader repeats its overdue messages at once, and these can arrive before its reply to the probe.
func (t *peerTable) noteSender(m *wire.Message) {
	isCommitMessage := m.Kind == wire.MsgPrepare || m.Kind == wire.MsgVote || m.Kind == wire.MsgDecide || m.Kind == wire.MsgInquire
	if isCommitMessage && m.From >= 0 && t.peers[m.From].leader.Term == 0 {
		p := &t.peers[m.From]
		p.leader.Node, p.hasSent = m.Peer, true
	}
}

// onProbe reuses a probe as its reply.
func (t *peerTable) onProbe(m *wire.Message) {
	p, asked := t.learn(m), m.Link
	m.Kind, m.Shard, m.From, m.LeaderTerm = wire.MsgProbeReply, m.From, m.Shard, asked.Term
	m.Link = t.header()
	m.Link.Backlog = t.l.node.hw.CPU.Backlog()
	if p.channel.term == asked.Term {
		m.Link.Greeted, m.Link.Seq, m.Link.Ack = true, asked.Seq, p.channel.received
	}
	t.l.node.toNode(m.Peer, m)
}

func (t *peerTable) onProbeReply(m *wire.Message) {
	p := t.learn(m)
	if m.Link.Term != p.leader.Term || m.LeaderTerm != uint32(t.l.term) {
		return
	}
	p.silence, p.answered = 0, max(p.answered, m.Query)
	p.backlog = recentMax(p.backlog, m.Link.Backlog)
	p.greeted = p.greeted || m.Link.Greeted
	if !m.Link.Greeted || m.Link.Term != p.channel.term {
		return
	}
	p.channel.onAck(&t.l.c.pool, m.Link.Ack)
	if m.Link.Ack < m.Link.Seq && t.acquire(m.From, &p.channelPermit) {
		p.channel.retransmit(t.l.node, m.Link.Seq)
	}
}

// sendControl sends a controller's message, which must arrive once and in order.
func (t *peerTable) sendControl(m *wire.Message) {
	m.Link = wire.Link{Term: uint32(t.l.term), Serving: true} // even from the controller's constructor
	t.peers[m.Shard].channel.send(t.l.node, m)
	t.l.Wake()
}

// onControl takes a controller's message off the network.
func (t *peerTable) onControl(m *wire.Message) {
	if p := t.learn(m); m.Link.Term == p.channel.term {
		p.channel.receive(t.l.node, m)
		return
	}
	t.l.c.pool.Free(m)
}

// isStale reports whether control message m is from a leader that was replaced while m waited
// for the CPU.
func (t *peerTable) isStale(m *wire.Message) bool {
	return m.Link.Seq != 0 && m.Link.Term != t.peers[m.From].channel.term
}

// close releases the buffered messages at the end of the leadership.
func (t *peerTable) close() {
	for s := range t.peers {
		t.peers[s].channel.reset(&t.l.c.pool)
	}
}
