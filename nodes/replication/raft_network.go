package replication

import (
	"time"

	"github.com/hashicorp/raft"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/nodes/runevent"
	"interleave/txnproto/engine/wire"
)

// Heartbeats and pre-votes are datagrams: they can be lost, reordered and duplicated. RPCs
// travel over TCP: a lost packet is retransmitted until the call timeout, and the packets of a
// pipeline are delivered once and in order.

// packet is one message between two replicas of a shard.
type packet struct {
	kind     packetKind
	id       runevent.MessageID // of its latest transmission; 0 if that was not reported
	from, to *replica
	key      uint64 // determines its latency
	queued   bool   // see replicaCPUs.queue

	// The fields of RPCs.
	call     *call
	response raft.RPCResponse
	seq      uint64     // position in its direction of the pipeline
	epoch    uint32     // of the sender
	expires  event.Time // when retransmission stops
	toEpoch  uint32     // of the receiver

	bytes int // a chunk's size, or the bytes of an InstallSnapshot request that remain to be streamed

	// The fields of datagrams.
	term     uint64
	sent     sendTime    // heartbeat; echoed by the reply
	commit   uint64      // heartbeat reply: the follower's commit index
	writing  bool        // heartbeat reply: a response is waiting for the follower's disk
	round    uint64      // pre-vote, or a heartbeat's readRound; echoed by the reply
	periodic bool        // heartbeat: not sent for a read; echoed by the reply
	last     logPosition // pre-vote: the end of the candidate's log
	granted  bool        // in replies
}

// stream returns the ordered stream that p belongs to, or nil.
func (p *packet) stream() *stream {
	switch {
	case p.call == nil || p.call.pipe == nil:
		return nil
	case p.kind == packetRequest:
		return &p.call.pipe.requests
	default:
		return &p.call.pipe.responses
	}
}

func (p *packet) messageKind() wire.MsgKind {
	switch {
	case p.kind == packetHeartbeat || p.kind == packetHeartbeatReply:
		return wire.MsgHeartbeat
	case p.call == nil || p.call.kind < callAppend:
		return wire.MsgElection
	case p.call.kind == callSnapshot:
		return wire.MsgSnapshot
	case p.kind == packetResponse:
		return wire.MsgAppendReply
	default:
		return wire.MsgAppend
	}
}

// costsCPU reports whether p is on the path of transactions; see replicaCPUs.
func (p *packet) costsCPU() bool {
	if p.call != nil {
		return p.call.kind == callAppend
	}
	return (p.kind == packetHeartbeat || p.kind == packetHeartbeatReply) && !p.periodic
}

// rows returns the number of rows in the log entries that p carries.
func (p *packet) rows() int {
	if p.kind != packetRequest {
		return 0
	}
	return p.call.rows
}

// stream is one direction of a TCP connection.
type stream struct {
	sent, delivered uint64
	early           map[uint64]packet // packets that arrived out of order, by seq
}

// raftNetwork carries packets over the simulated network, subject to the faults in effect.
type raftNetwork struct {
	cfg     *RaftConfig
	packets []packet // in flight or awaiting retransmission
	free    []uint32

	hArrive, hRetransmit event.HandlerID
}

func newRaftNetwork(cfg *RaftConfig) *raftNetwork {
	n := &raftNetwork{cfg: cfg}
	n.hArrive = cfg.Loop.HandleKind("raft.receive", event.KindReplication, n.arrive)
	n.hRetransmit = cfg.Loop.HandleKind("raft.retransmit", event.KindReplication, n.retransmit)
	return n
}

// hold stores a copy of p and returns the event argument that identifies it.
func (n *raftNetwork) hold(p *packet) uint64 {
	i := freelist.Index(&n.packets, &n.free)
	n.packets[i] = *p
	return uint64(i)
}

func (n *raftNetwork) release(i uint64) packet {
	p := n.packets[i]
	n.packets[i] = packet{}
	n.free = append(n.free, uint32(i))
	return p
}

// sendDatagram sends p once.
func (n *raftNetwork) sendDatagram(p *packet) {
	p.key = datagramKey(p.from.index, p.kind, n.cfg.Loop.Now())
	n.transmit(p, n.chargeSender(p))
}

// sendRPC sends a request or a response.
func (n *raftNetwork) sendRPC(p *packet) {
	if s := p.stream(); s != nil {
		p.seq = s.sent
		s.sent++
	}
	p.epoch, p.toEpoch, p.expires = p.from.epoch, p.to.epoch, n.cfg.Loop.Now().Add(n.cfg.CallTimeout)
	n.transmit(p, n.chargeSender(p))
}

// chargeSender returns how long the sender's CPU delays p.
func (n *raftNetwork) chargeSender(p *packet) time.Duration {
	if !p.costsCPU() {
		return 0
	}
	return n.cfg.cpus.send(p.from.node)
}

// transmit puts p on the network after the given delay.
func (n *raftNetwork) transmit(p *packet, delay time.Duration) {
	from, to := netsim.Site(p.from.node), netsim.Site(p.to.node)
	fate := n.cfg.Faults.Transmit(from, to)
	if n.cfg.events.Detailed() && p.bytes == 0 {
		n.traceSend(p, delay, fate.Lost)
	}
	if fate.Lost {
		if p.call != nil {
			n.cfg.Loop.After(n.retransmitTimeout(p), n.hRetransmit, n.hold(p))
		}
		return
	}
	if p.bytes > 0 {
		n.sendChunk(p, fate.Delay)
		return
	}
	m := netsim.Parcel{
		From: from, To: to, Kind: netsim.Kind(p.messageKind()), Bytes: appendHeaderBytes, Key: p.key,
		// A delayed packet must not block the link's other connections.
		FIFO: p.call != nil, Delay: delay, Detour: fate.Delay,
		Handler: n.hArrive, Arg: n.hold(p),
	}
	if p.kind == packetRequest {
		m.Bytes = p.call.bytes
	}
	at := n.cfg.Net.SendReliably(&m)
	if fate.Echo > 0 {
		n.cfg.Loop.At(at.Add(fate.Echo), n.hArrive, n.hold(p))
	}
}

// retransmitTimeout is the mean round trip plus a margin that scales with the other timeouts.
func (n *raftNetwork) retransmitTimeout(p *packet) time.Duration {
	return n.cfg.roundTrip(p.from.node, p.to.node) + max(n.cfg.HeartbeatInterval/4, 1)
}

func (n *raftNetwork) retransmit(i uint64) {
	if n.cfg.Faults.Defer(int(n.packets[i].from.node), n.hRetransmit, i) {
		return
	}
	p := n.release(i)
	abandoned := p.epoch != p.from.epoch || p.kind == packetRequest && p.call.ended
	if !abandoned && n.cfg.Loop.Now() < p.expires {
		n.transmit(&p, 0)
	}
}

func (n *raftNetwork) arrive(i uint64) {
	wasQueued := n.packets[i].queued
	if p := &n.packets[i]; p.to.inst != nil {
		if n.cfg.Faults.Defer(int(p.to.node), n.hArrive, i) {
			return
		}
		if p.costsCPU() && n.cfg.cpus.queue(p.to.node, p.to.shard.id, p.rows(), &p.queued, n.hArrive, i) {
			if p.call != nil {
				p.call.atCPU++
			}
			return
		}
	}
	p := n.release(i)
	if wasQueued && p.call != nil {
		p.call.atCPU--
	}
	if p.id != 0 {
		n.traceArrival(&p)
	}
	s := p.stream()
	switch {
	case s == nil:
		p.to.receive(&p)
	case p.seq > s.delivered:
		if s.early == nil {
			s.early = map[uint64]packet{}
		}
		s.early[p.seq] = p
	case p.seq == s.delivered:
		for ok := true; ok; p, ok = s.early[s.delivered] {
			delete(s.early, s.delivered)
			s.delivered++
			p.to.receive(&p)
		}
	}
}
