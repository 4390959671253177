package nodes

import (
	"time"

	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// Work is what a node's time was spent on since the last ResetStats.
func (c *Cluster) Work(n txnproto.NodeID) Work {
	w := c.nodes[n].hw.Work
	w.PendingCPU = c.nodes[n].pendingCPU() - c.nodes[n].pendingFrom
	return w
}

// pendingCPU is the processor time spent so far on branches that are open and on messages
// that are being served or held back, less what is booked already and still to be done. It
// looks at all there are.
func (n *Node) pendingCPU() time.Duration {
	sum := -n.hw.PendingControllerCPU()
	for _, m := range n.c.pool.All() {
		sum += n.servedSoFar(m)
	}
	for s := range txnproto.ShardID(len(n.leaderships)) {
		if h := n.hostOf(s); h != nil {
			sum += h.PendingCPU()
		}
	}
	return sum
}

// servedSoFar is how much of the processor time that m takes here it has had.
func (n *Node) servedSoFar(m *wire.Message) time.Duration {
	if m.Node != n.hw.ID || m.Service == 0 {
		return 0
	}
	return m.Service - min(max(m.Served.Sub(n.c.loop.Now()), 0), m.Service)
}

// crash stops the node, and books what its CPUs did for the messages that are lost.
func (n *Node) crash() {
	n.hw.Crash()
	n.admission.drop()
	clear(n.hints)
	clear(n.repeats.queued)
	for _, m := range n.c.pool.All() {
		if d := n.servedSoFar(m); m.Node == n.hw.ID {
			n.hw.Work.LostCPU += d
			m.Service = 0
		}
	}
}
