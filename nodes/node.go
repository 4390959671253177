package nodes

import (
	"time"

	"interleave/sim/station"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// Node is a machine: processors, a log disk, and the replicas placed on it.
type Node struct {
	c     *Cluster
	id    txnproto.NodeID
	cpu   *station.CPU
	disk  *station.Disk
	data  []*station.CPU // data disks; nil: all rows are in memory
	down  bool
	epoch uint32 // counts crashes: what was being served before one is void
	work  Work

	router         router
	eventCPU       eventCPU // see senddelay.go
	controllerJobs []cpuJob

	pendingFrom time.Duration // pendingCPU when the counters were started
}

// receive takes a message off the network: it waits for a processor and is
// served. Messages that cost no processor time are handled at once.
func (n *Node) receive(m *wire.Message) {
	if n.down {
		n.c.undelivered(m)
		return
	}
	m.Epoch = n.epoch
	if m.Kind == wire.MsgOp {
		if h := n.leads(m.Shard); h != nil {
			h.executor.onArrival(m)
			h.machine.store.prefetch(m.Op.Key)
		}
		if n.c.cfg.ServeGranted && m.Op.Kind != txnproto.Reconnoitre {
			n.served(m)
			return
		}
	}
	n.begin(m)
}

// serve gives the processor m, which takes it for d.
func (n *Node) serve(m *wire.Message, d time.Duration) {
	m.Epoch = n.epoch
	m.Service = d
	if d == 0 {
		n.served(m)
		return
	}
	now := n.c.loop.Now()
	start, done := n.cpu.Submit(d)
	m.Parts[wire.PartCPUQueue] += start.Sub(now)
	m.Parts[wire.PartCPUService] += d
	m.Served = done
	n.occupy(m, done, wire.PartCPUQueue)
	n.c.loop.At(done, n.c.hServed, m.Index())
}

// leads returns this node's host of shard, or nil.
func (n *Node) leads(s txnproto.ShardID) *Host {
	if h := n.c.hosts[s]; h != nil && h.node == n {
		return h
	}
	return nil
}

// served handles a message that the processor is done with.
func (n *Node) served(m *wire.Message) {
	if m.Epoch != n.epoch || n.down {
		n.c.pool.Free(m) // the node crashed meanwhile; its clients have been told
		return
	}
	if m.Kind == wire.MsgRequest {
		n.work.SharedCPU += m.Bill()
		n.c.clients.Deliver(m)
		return
	}
	h := n.leads(m.Shard)
	if h == nil {
		if ho := n.c.handovers[m.Shard]; ho != nil && ho.node == n && ho.handle(m) {
			return
		}
		n.notLeader(m)
		return
	}
	h.handle(m)
}

// redeliver passes m to served again after d, without using the CPU.
func (n *Node) redeliver(d time.Duration, m *wire.Message) {
	n.c.loop.After(d, n.c.hServed, m.Index())
}

// notLeader answers what reaches a node that does not lead the shard (any more).
func (n *Node) notLeader(m *wire.Message) {
	n.work.LostCPU += m.Bill()
	switch m.Kind {
	case wire.MsgOp:
		m.Kind, m.Reason = wire.MsgReply, txnproto.LeaderChange
		n.router.toClient(m)
	case wire.MsgCommit, wire.MsgStatus:
		// Whether an earlier leader has committed it is not known here: ask on.
		m.Kind, m.Outcome = wire.MsgOutcome, txnproto.Undecided
		n.router.toClient(m)
	default:
		n.c.pool.Free(m) // recovery asks again
	}
}
