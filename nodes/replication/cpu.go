package replication

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes"
	"interleave/nodes/internal/hardware"
	"interleave/txnproto"
)

// replicaCPUs charges the nodes for replication: nodes.Config.CPUMessage for each append, each heartbeat that confirms
// a read and each of their responses, and nodes.Config.CPUApply for each row that a follower receives. Raft and its
// model call it at the same points. The zero value charges nothing.
type replicaCPUs struct {
	loop    *event.Loop
	servers []*hardware.Server // by node
}

func cpusOf(c *nodes.Cluster) replicaCPUs {
	cfg := c.Config()
	cpus := replicaCPUs{loop: cfg.Loop}
	if cfg.CPUMessage > 0 || cfg.CPUWakeup > 0 || cfg.CPUApply > 0 {
		for n := range txnproto.NodeID(cfg.Machines) {
			cpus.servers = append(cpus.servers, nodes.ServerOf(c, n))
		}
	}
	return cpus
}

// send charges node n for sending a message, and returns the delay after which it leaves.
func (c *replicaCPUs) send(n txnproto.NodeID) time.Duration {
	if c.servers == nil {
		return 0
	}
	return c.servers[n].Send(hardware.Replication, 0)
}

// queue charges node n for a shard's message that has arrived with the given number of rows, and reports true if the message
// must wait for the CPU. It then schedules h(arg) again for the end of that wait, and sets *queued, which tells the second
// call from the first.
//
// A follower pays for applying rows when it receives them. When it really applies them differs between the library
// and the model, and changes nothing but the timing of that background work.
func (c *replicaCPUs) queue(n txnproto.NodeID, shard txnproto.ShardID, rows int, queued *bool, h event.HandlerID, arg uint64) bool {
	if c.servers == nil || *queued {
		*queued = false
		return false
	}
	hw := c.servers[n]
	if *queued = hw.ChargesMessages(); *queued {
		_, done := hw.Receive(hardware.Replication)
		c.loop.At(done, h, arg)
	}
	hw.Apply(shard, rows)
	return *queued
}
