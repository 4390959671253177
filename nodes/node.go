package nodes

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/host"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// Node is a machine: CPUs, a log disk, and the replicas placed on it.
type Node struct {
	c    *Cluster
	hw   hardware.Server
	cpus *CPUPool

	leaderships []*leadership     // by shard; nil: it does not lead
	hints       []topology.Leader // by shard: where it redirects clients

	admission   *admissionQueue // nil: transactions start on arrival
	repeats     repeatFilter
	series      seriesFilter
	sawDeadline bool          // a client has abandoned an attempt here; see orphans.go
	sawTimeout  bool          // likewise, at an attempt timeout
	resets      uint64        // sent so far; seeds their keys
	pendingFrom time.Duration // pendingCPU when the counters were started
}

func newNode(c *Cluster, id txnproto.NodeID, cpus *CPUPool) *Node {
	cfg := &c.cfg
	n := &Node{
		c: c, cpus: cpus,
		leaderships: make([]*leadership, cfg.Shards), hints: make([]topology.Leader, cfg.Shards),
	}
	n.hw.Init(c.loop, cfg.Seed, id, cpus.CPU, cfg.Disk, cfg.Pages, cfg.messageCosts())
	n.hw.SharesCPU = !cpus.IsOneNode()
	n.admission = newAdmissionQueue(n)
	return n
}

// receive takes a message off the network. Every message for a node passes through it, except those of replication.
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
	if n.c.shared.Detecting && n.filterArrival(m) {
		return
	}
	if m.Kind == wire.MsgOp {
		if h := n.hostOf(m.Shard); h != nil {
			h.OnArrival(m)
		}
	} else if m.Reason == clienthook.DeadlineAbort || m.Reason == clienthook.TimeoutAbort {
		n.onAbandoned(m)
	}
	if n.c.cfg.ReadPath == ReadIndex && n.holdRead(m) {
		return
	}
	n.admit(m)
}

// admit passes m to enqueue, unless Config.ServeGranted or Config.AdmitWhenIdle postpones that.
func (n *Node) admit(m *wire.Message) {
	switch {
	case n.c.cfg.ServeGranted && m.Kind == wire.MsgOp && m.Op.Kind != txnproto.Reconnoitre:
		n.receiveInline(m)
		n.onServed(m) // the controller sees it first, and onGranted follows
	case n.admission.holds(m):
		n.c.net.queued.add(&n.hw, m, event.Never)
		n.admission.push(m)
	default:
		n.enqueue(m)
	}
}

// enqueue queues m for the data disks and the CPU. A controller's message passes a coalescer first.
func (n *Node) enqueue(m *wire.Message) {
	if m.Kind == wire.MsgControl && n.leaderships[m.Shard] != nil {
		n.leaderships[m.Shard].coalescersOf(m.From).toCPU.pass(m)
		return
	}
	n.enqueueNow(m)
}

// enqueueNow reads the pages that m needs, if any, and then submits it to the CPU.
func (n *Node) enqueueNow(m *wire.Message) {
	if (m.Op.Beside || n.sawDeadline) && n.deferBehindOrphan(m) {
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
	n.submitToCPU(m, d)
}

// onPagesRead continues enqueueNow when the data disks are done.
func (n *Node) onPagesRead(m *wire.Message) {
	if !n.dropIfCrashed(m) {
		n.submitToCPU(m, n.c.costs.service(m))
	}
}

// onGranted queues an operation that has been granted under Config.ServeGranted.
func (n *Node) onGranted(m *wire.Message) {
	if !n.dropIfCrashed(m) {
		n.enqueue(m)
	}
}

// submitToCPU queues m for a CPU with the service time d, and schedules onServed. If d is 0 and the reception
// is free, m does not queue.
func (n *Node) submitToCPU(m *wire.Message, d time.Duration) {
	m.Epoch = n.hw.Epoch
	m.Service = d
	if d == 0 && !m.Unreceived {
		n.c.net.queued.add(&n.hw, m, 0) // this ends a wait for admission
		n.onServed(m)
		return
	}
	now := n.c.loop.Now()
	start, done, ok := n.c.net.submitMessage(&n.hw, &n.series, m, d)
	if !ok {
		n.c.pool.Free(m)
		return
	}
	// A leaderless replica executes what it has ordered before it reads its next message.
	executesFirst := m.Kind == wire.MsgRows && n.c.exec.atEveryReplica
	if executesFirst || m.Kind == wire.MsgRequest && n.sequencerReceives(m) {
		start, done = now, now.Add(done.Sub(start))
	}
	m.Parts[wire.PartCPUQueue] += start.Sub(now)
	m.Parts[wire.PartCPUService] += done.Sub(start)
	m.Served = done
	n.c.net.queued.add(&n.hw, m, done)
	n.occupy(m, done, wire.PartCPUQueue)
	n.c.loop.At(done, n.c.events.served, m.Index())
}

// sequencerReceives reports whether a request is received by the sequencer's thread, which like any stage loads the CPUs
// without waiting for them. Otherwise no request could join the next batch while the current one executes. A request
// whose operations are free does wait, because nothing else would hold it to the capacity of the CPUs.
func (n *Node) sequencerReceives(m *wire.Message) bool {
	return n.c.cfg.InOrder && !n.c.costs.cpuOp(&m.Tx).IsZero()
}

// onServed passes a message that the CPU has served to the host of its shard.
func (n *Node) onServed(m *wire.Message) {
	if n.dropIfCrashed(m) {
		return
	}
	if m.Kind == wire.MsgRequest { // a stored procedure, which the client's session executes at this node
		n.c.clients.Deliver(m)
		return
	}
	if f := n.c.followerReads; f.handles(m) {
		f.served(n, m)
		return
	}
	if cs := n.c.net.connections; cs.carry(m) {
		cs.handle(n.hostOf(m.Shard), m)
		return
	}
	if h := n.hostFor(m); h != nil {
		h.Handle(m)
		return
	}
	if l := n.leaderships[m.Shard]; l == nil || l.handover == nil || !l.handover.handle(m) {
		n.redirectOrDrop(m)
	}
}

// dropIfCrashed frees m and reports true if the node has crashed since m arrived.
func (n *Node) dropIfCrashed(m *wire.Message) bool {
	if m.Epoch == n.hw.Epoch && !n.hw.Down {
		return false
	}
	n.c.pool.Free(m)
	return true
}

// redirectOrDrop redirects a client's request that is not for a leader on this node. Other messages
// are dropped, and their senders repeat them.
func (n *Node) redirectOrDrop(m *wire.Message) {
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

// hostOf returns the host of shard s, or nil unless this node leads and serves it.
func (n *Node) hostOf(s txnproto.ShardID) *host.Leader {
	if l := n.leaderships[s]; l != nil {
		return l.host
	}
	return nil
}

// hostFor returns the host that m is addressed to, or nil if the node does not serve that shard and term.
func (n *Node) hostFor(m *wire.Message) *host.Leader {
	if l := n.leaderships[m.Shard]; l != nil && (m.LeaderTerm == 0 || m.LeaderTerm == uint32(l.term)) {
		return l.host
	}
	return nil
}
