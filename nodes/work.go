package nodes

import (
	"time"

	"interleave/txnproto"
)

// Work is what a node's time was spent on since the last ResetStats.
func (c *Cluster) Work(n txnproto.NodeID) Work {
	w := c.nodes[n].hw.Work
	w.PendingCPU = c.nodes[n].pendingCPU() - c.nodes[n].pendingFrom
	return w
}

// pendingCPU returns the CPU time that has been spent but not yet recorded in Work: that of open branches and of messages
// in service. It subtracts what the CPUs have yet to do, so it can be negative. It visits every message and branch.
func (n *Node) pendingCPU() (sum time.Duration) {
	if !n.hw.SharesCPU { // otherwise CPUPool.Work subtracts it
		sum = -n.hw.CPU.Remaining()
	}
	for _, m := range n.c.pool.All() {
		if m.Node == n.hw.ID {
			sum += m.Service
		}
	}
	for s := range txnproto.ShardID(len(n.leaderships)) {
		if h := n.hostOf(s); h != nil {
			sum += h.PendingCPU()
		}
	}
	return sum
}

// crash stops the node, and books what its CPUs did for the messages that are lost.
func (n *Node) crash() {
	n.hw.Crash()
	n.admission.drop()
	clear(n.hints)
	n.repeats = repeatFilter{}
	for _, m := range n.c.pool.All() {
		if m.Node == n.hw.ID {
			n.hw.Work.LostCPU += m.Bill()
		}
	}
}

// CollectedGarbage reports whether Config.GCInterval has applied to any shard.
func CollectedGarbage(c *Cluster) bool { return c.shared.CollectedGarbage() }
