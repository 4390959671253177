package nodes

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/nodes/internal/hardware"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// This file charges Config.CPUMessage for the messages that transport.send carries. Package replication charges for
// its own.
//
// The sender pays at once. If the receiver is a machine, the message is marked as Unreceived until that machine pays,
// which is usually in the same CPU job as the message's service. Clients count as a machine only if Config.SharedCPUs
// names them. A message within a node is free, but not one between nodes that share their CPUs.

// CostsCPU reports whether a kind of message costs Config.CPUMessage in a run without Cluster.DetectFailures. The
// messages of failure detection and recovery are free, so that a busy machine is not mistaken for a failed one. So are
// periodic heartbeats, which such a run does not send.
func CostsCPU(c *Cluster, k wire.MsgKind) bool { return c.costs.costsMessageCPU(k) }

func (c *costModel) costsMessageCPU(k wire.MsgKind) bool {
	switch k {
	case wire.MsgKeepalive, wire.MsgKeepaliveReply, wire.MsgProbe, wire.MsgProbeReply, wire.MsgReset, wire.MsgElection, wire.MsgSnapshot:
		return false
	default:
		return k < wire.FirstProtocolKind || !c.cfg.CommitProtocol.Messages[k-wire.FirstProtocolKind].FailureDetection
	}
}

// ServerOf returns the hardware of a node. The replication charges its messages there, and a run reads its statistics.
func ServerOf(c *Cluster, n txnproto.NodeID) *hardware.Server { return &c.nodes[n].hw }

// chargeSender charges the machine at from, if any, for m. It returns the delay after which m leaves.
func (t *transport) chargeSender(m *wire.Message, from, to netsim.Site, ready time.Duration) time.Duration {
	if from == to || m.Kind > wire.MsgReply && (m.Kind == wire.MsgHeartbeat || !t.costs.costsMessageCPU(m.Kind)) {
		m.Unreceived = false
		return ready
	}
	m.Unreceived = t.servers[to] != nil
	sender := t.servers[from]
	if sender == nil || sender.Down || t.resends != nil && t.resends[from].isRepeated(m, sender, t.costs.cfg) {
		return ready
	}
	delay, service := sender.Send(hardware.Transactions, ready), t.costs.cfg.CPUMessage
	m.Parts[wire.PartCPUService] += service
	m.Parts[wire.PartCPUQueue] += delay - ready - service
	t.sending.add(sender, m, t.loop.Now().Add(delay))
	return delay
}

// awaitsCPU reports whether the call of keepalive m, or its reply, waits for the CPU of hw.
func (t *transport) awaitsCPU(hw *hardware.Server, m *wire.Message) bool {
	return t.queued.has(hw, m, t.loop.Now()) || t.sending.has(hw, m, t.loop.Now())
}

// submitMessage queues m for the CPU of hw: for its reception, if that is still due, and then for the service time d. It
// reports false instead if f finds an earlier message of the same series in the queue. The caller must then free m.
func (t *transport) submitMessage(hw *hardware.Server, f *seriesFilter, m *wire.Message, d time.Duration) (start, done event.Time, ok bool) {
	if !m.Unreceived {
		return f.submitOnce(hw.CPU, m, d, t.loop.Now())
	}
	if start, done, ok = f.submitOnce(hw.CPU, m, hw.ReceptionTime()+d, t.loop.Now()); !ok {
		t.skipReception(m)
		return start, done, false
	}
	m.Unreceived = false
	delay := hw.ChargeReception(hardware.Transactions, start)
	return start.Add(delay), done.Add(delay), true
}

// receiveInline charges for the reception of a message that the node handles without queueing it.
func (n *Node) receiveInline(m *wire.Message) {
	if m.Unreceived {
		m.Unreceived = false
		n.hw.ReceiveInline(hardware.Transactions)
	}
}

// skipReception waives the reception of a message that is superseded before it reaches the CPU. Charging for those
// would let periodic messages and retries pile up at a slow CPU.
func (t *transport) skipReception(m *wire.Message) {
	if m.Unreceived {
		m.Unreceived = false
		t.superseded++
	}
}

// receiveForClient queues a message for the CPU of its client, or of the node that runs the client's stored procedure,
// and then delivers it again. It reports false if there is no such CPU any more.
func (c *Cluster) receiveForClient(m *wire.Message) bool {
	hw := c.net.servers[c.net.clients.endOf(m.Tx.Client, m)]
	if hw == nil || hw.Down {
		c.net.skipReception(m)
		return false
	}
	m.Unreceived = false
	start, done := hw.Receive(hardware.Transactions)
	m.Parts[wire.PartCPUService] += done.Sub(start)
	m.Parts[wire.PartCPUQueue] += start.Sub(c.loop.Now())
	c.net.queued.add(hw, m, done)
	m.Departed = done // the second delivery involves no network
	c.loop.At(done, c.net.atClient, m.Index())
	return true
}

// awaitsClientCPU reports whether the reply to the call of keepalive m has reached the clients' machine, and waits for
// its CPU. The node is then done with the call, but the client must not take the reply for lost.
func (c *Cluster) awaitsClientCPU(m *wire.Message) bool {
	hw := c.net.servers[c.net.clients.homes[m.Tx.Client]]
	return hw != nil && c.net.awaitsCPU(hw, m)
}

// UnreceivedMessages returns how many messages have cost their receiving machine no CPU time since the start of the run:
// those that were superseded (see skipReception), and those that are still in flight or waiting, as for admission.
func UnreceivedMessages(c *Cluster) uint64 {
	count := c.net.superseded
	for _, m := range c.pool.All() {
		if m.Unreceived {
			count++
		}
	}
	return count
}

// DetectsFailures reports whether Cluster.DetectFailures has been called.
func DetectsFailures(c *Cluster) bool { return c.shared.Detecting }

// ServiceWork returns what the CPU time of a service's machine was spent on since the last ResetStats. The index is
// that of Cluster.Services. Only the time for messages, log writes and concurrency control is set.
func ServiceWork(c *Cluster, i int) Work { return c.services[i].env.hw.Work }
