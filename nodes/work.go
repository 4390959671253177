package nodes

import (
	"time"

	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// Work is what a node's processor and disk time was spent on.
type Work struct {
	// By what became of the attempt: it committed, it was aborted, or its program rolled
	// it back.
	UsefulCPU, WastedCPU, UsefulDisk, WastedDisk time.Duration
	RolledBackCPU, RolledBackDisk                time.Duration
	UsefulPages, WastedPages, RolledBackPages    time.Duration // of data disks
	// LostCPU went to messages that were lost with the node or reached it when it no
	// longer led their shard.
	LostCPU time.Duration
	// SharedCPU was for no attempt alone: what controllers do between them.
	SharedCPU time.Duration
	// PendingCPU is by how much the time spent on what is not over has grown; below 0
	// where it has shrunk.
	PendingCPU time.Duration
}

// CPU is all the processor time.
//
// Invariant: it is how long the processors were busy.
func (w *Work) CPU() time.Duration {
	return w.UsefulCPU + w.WastedCPU + w.RolledBackCPU + w.LostCPU + w.SharedCPU + w.PendingCPU
}

// Work is what a node's time was spent on since the last ResetStats.
func (c *Cluster) Work(n txnproto.NodeID) Work {
	w := c.nodes[n].work
	w.PendingCPU = c.nodes[n].pendingCPU() - c.nodes[n].pendingFrom
	return w
}

// pendingCPU is the processor time spent so far on branches that are open and on messages
// that are being served or held back, less what is booked already and still to be done. It
// looks at all there are.
func (n *Node) pendingCPU() time.Duration {
	sum := -n.pendingControllerCPU()
	for _, m := range n.c.pool.All() {
		sum += n.servedSoFar(m)
	}
	for s := range txnproto.ShardID(len(n.leaderships)) {
		if h := n.leads(s); h != nil {
			cpu, _ := h.cpu.pending()
			sum += cpu
		}
	}
	return sum
}

// servedSoFar is how much of the processor time that m takes here it has had.
func (n *Node) servedSoFar(m *wire.Message) time.Duration {
	if m.Node != n.id || m.Service == 0 {
		return 0
	}
	return m.Service - min(max(m.Served.Sub(n.c.loop.Now()), 0), m.Service)
}

// loseMessages books what the processors did for messages that a crash makes void.
func (n *Node) loseMessages() {
	n.work.LostCPU -= n.pendingControllerCPU() // booked, and never to be done
	n.controllerJobs = n.controllerJobs[:0]
	for _, m := range n.c.pool.All() {
		if d := n.servedSoFar(m); m.Node == n.id {
			n.work.LostCPU += d
			m.Service = 0
		}
	}
}
