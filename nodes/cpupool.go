package nodes

import (
	"cmp"
	"time"

	"interleave/internal/base/cpushare"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/station"
	"interleave/nodes/internal/hardware"
	"interleave/txnproto"
)

// CPUPool is the CPUs of one node, or of one group of Config.SharedCPUs. A service is in no pool, because it has a
// machine of its own.
type CPUPool struct {
	cpushare.Group
	CPU *station.CPU

	c             *Cluster
	clients       hardware.Server // used only if the clients are members
	remainingFrom time.Duration   // CPU.Remaining when the counters were started
	// startingUntil is when the transaction that an admissionQueue admitted last will have had the chance to occupy a CPU.
	startingUntil event.Time
}

// CPUPools returns the pools in the order of their first members.
func CPUPools(c *Cluster) []*CPUPool { return c.cpuPools }

// newCPUPools returns all pools of a cluster, and the pool of each node.
func newCPUPools(c *Cluster) (all, byNode []*CPUPool) {
	byNode = make([]*CPUPool, c.cfg.Machines)
	for _, g := range c.cfg.SharedCPUs.In(c.cfg.Machines) {
		p := &CPUPool{Group: g, CPU: station.NewCPU(c.loop, cmp.Or(g.CPUs, c.cfg.CPUs)), c: c}
		all = append(all, p)
		for _, n := range g.Nodes {
			byNode[n] = p
		}
	}
	return all, byNode
}

// hostClients makes the clients pay for their messages in this pool, whatever their zones.
func (p *CPUPool) hostClients() {
	net := &p.c.net
	// The clients' sites follow those of the nodes.
	p.clients = hardware.NewClients(p.c.loop, txnproto.NodeID(net.nodes), p.CPU, p.c.cfg.messageCosts())
	for _, site := range net.clients.homes {
		net.servers[site] = &p.clients
	}
}

// Work returns what the members' time was spent on since the last ResetStats. Its CPU time is the pool's busy time.
func (p *CPUPool) Work() Work {
	sum := p.clients.Work
	for _, n := range p.Nodes {
		sum.Add(p.c.Work(txnproto.NodeID(n)))
	}
	if !p.IsOneNode() { // no member can tell its own part of the queue
		sum.PendingCPU -= p.CPU.Remaining() - p.remainingFrom
	}
	return sum
}

func (p *CPUPool) resetStats() {
	p.CPU.ResetStats()
	p.clients.Work = Work{}
	p.remainingFrom = p.CPU.Remaining()
}
