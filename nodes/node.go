package nodes

import (
	"time"

	"interleave/internal/engine/topology"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/host"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// Node is a machine: processors, a log disk, and the replicas placed on it.
type Node struct {
	c  *Cluster
	hw hardware.Server

	leaderships []*leadership     // by shard; nil: it does not lead
	hints       []topology.Leader // by shard: where it redirects clients

	admission   *admissionQueue // nil: transactions start on arrival
	repeats     repeatFilter
	series      seriesFilter
	resets      uint64        // sent so far; seeds their keys
	pendingFrom time.Duration // pendingCPU when the counters were started
}

func newNode(c *Cluster, id txnproto.NodeID) *Node {
	cfg := &c.cfg
	n := &Node{
		c: c, hw: hardware.NewServer(c.loop, cfg.Seed, id, cfg.CPUs, cfg.Disk, cfg.Pages),
		leaderships: make([]*leadership, cfg.Shards), hints: make([]topology.Leader, cfg.Shards),
	}
	n.admission = newAdmissionQueue(n)
	return n
}

// receive takes a message off the network: it waits for a processor and is
// served. Messages that cost no processor time are handled at once.
func (n *Node) receive(m *wire.Message) {
	if n.hw.Down {
		if n.c.cfg.Faults.Refuses(int(n.hw.ID)) {
			n.refuse(m)
		}
		n.c.net.undelivered(m)
		return
	}
	m.Epoch = n.hw.Epoch
	if f := n.c.followerReads; f.handles(m) {
		f.receive(n, m)
		return
	}
	if n.c.shared.Detecting && n.intercept(m) {
		return
	}
	if m.Kind == wire.MsgOp {
		if h := n.leads(m.Shard); h != nil {
			h.OnArrival(m)
		}
	}
	if n.c.cfg.ReadPath == ReadIndex && n.holdRead(m) {
		return
	}
	n.enqueue(m)
}

// enqueue passes a message that has arrived to the data disks and the processor.
func (n *Node) enqueue(m *wire.Message) {
	if m.Kind == wire.MsgOp && n.c.cfg.ServeGranted && m.Op.Kind != txnproto.Reconnoitre {
		n.served(m)
		return
	}
	if n.admission.holds(m) {
		n.admission.push(m)
		return
	}
	n.begin(m)
}

// begin has m served: its pages are read, and then it is a processor's turn.
func (n *Node) begin(m *wire.Message) {
	if m.Kind == wire.MsgControl && n.leaderships[m.Shard] != nil {
		n.leaderships[m.Shard].coalescersOf(m.From).toCPU.pass(m)
		return
	}
	n.beginNow(m)
}

func (n *Node) beginNow(m *wire.Message) {
	if m.Op.Beside && n.deferBehindOrphan(m) {
		return
	}
	if n.hw.Data != nil && m.Kind == wire.MsgOp {
		now := n.c.loop.Now()
		if done := n.readPages(m); done > now {
			m.Parts[wire.PartDataDisk] += done.Sub(now)
			n.occupy(m, done, wire.PartDataDisk)
			n.c.loop.At(done, n.c.events.read, m.Index())
			return
		}
	}
	d := n.c.costs.service(m)
	if n.c.cfg.BufferedWrites && host.CarriesWrites(m) {
		d += n.c.costs.bufferedService(m)
	}
	n.serve(m, d)
}

// read goes on with m, whose pages have been read.
func (n *Node) read(m *wire.Message) {
	if m.Epoch != n.hw.Epoch || n.hw.Down {
		n.c.pool.Free(m)
		return
	}
	n.serve(m, n.c.costs.service(m))
}

// beginGranted has an operation served that was granted before, unless its node has crashed.
func (n *Node) beginGranted(m *wire.Message) {
	if m.Epoch != n.hw.Epoch || n.hw.Down {
		n.c.pool.Free(m)
		return
	}
	n.begin(m)
}

// serve gives the processor m, which takes it for d.
func (n *Node) serve(m *wire.Message, d time.Duration) {
	m.Epoch = n.hw.Epoch
	m.Service = d
	if d == 0 {
		n.served(m)
		return
	}
	now := n.c.loop.Now()
	start, done, ok := n.series.submitOnce(n.hw.CPU, m, d, now)
	if !ok {
		n.c.pool.Free(m)
		return
	}
	m.Parts[wire.PartCPUQueue] += start.Sub(now)
	m.Parts[wire.PartCPUService] += d
	m.Served = done
	n.occupy(m, done, wire.PartCPUQueue)
	n.c.loop.At(done, n.c.events.served, m.Index())
}

// served handles a message that the processor is done with.
func (n *Node) served(m *wire.Message) {
	if m.Epoch != n.hw.Epoch || n.hw.Down {
		n.c.pool.Free(m) // the node crashed meanwhile
		return
	}
	if m.Kind == wire.MsgRequest {
		n.hw.Work.SharedCPU += m.Bill()
		n.c.clients.Deliver(m)
		return
	}
	if f := n.c.followerReads; f.handles(m) {
		f.served(n, m)
		return
	}
	h := n.addressee(m)
	if h == nil {
		if l := n.leaderships[m.Shard]; l != nil && l.handover != nil && l.handover.handle(m) {
			return
		}
		n.notLeader(m)
		return
	}
	h.Handle(m)
}

// notLeader redirects a client's request that is not for a leader on this node. Other messages
// are dropped, and their senders repeat them.
func (n *Node) notLeader(m *wire.Message) {
	n.hw.Work.LostCPU += m.Bill()
	switch {
	case n.c.exec.commits(m), m.Kind == wire.MsgStatus:
		// This may be a duplicate of a request that an earlier leader has committed.
		m.Kind, m.Outcome = wire.MsgOutcome, txnproto.Undecided
	case m.Kind == wire.MsgOp:
		m.Kind, m.Reason = wire.MsgReply, txnproto.LeaderChange
	default:
		n.c.pool.Free(m)
		return
	}
	n.redirect(m)
	n.toClient(m)
}

// leads returns this node's host of shard, or nil.
func (n *Node) leads(s txnproto.ShardID) *host.Leader {
	if l := n.leaderships[s]; l != nil {
		return l.host
	}
	return nil
}

// addressee returns the host that m is for, or nil if the node does not serve that term.
func (n *Node) addressee(m *wire.Message) *host.Leader {
	if l := n.leaderships[m.Shard]; l != nil && (m.LeaderTerm == 0 || m.LeaderTerm == uint32(l.term)) {
		return l.host
	}
	return nil
}
