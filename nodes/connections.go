package nodes

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/nodes/internal/host"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// connections give the messages of a leaderless protocol the guarantees of commit.ReplicaEnv. A message that a fault
// drops is sent again after half an RPC timeout, until one end has stopped. As under --loss, acknowledgements are not
// simulated, so nothing is sent again needlessly.
type connections struct {
	c      *Cluster
	byEnds map[ends]*connection
	all    []*connection // by the argument of hResend
	// open counts, by node, the messages between it and the clients that have been sent but not handled.
	open    []int
	hResend event.HandlerID
}

// ends are two replicas, or a replica and commit.Client with its number.
type ends struct {
	from, to txnproto.ShardID
	client   txnproto.ClientID
}

type connection struct {
	index  int
	unsent []netsim.Parcel // lost, or waiting behind lostWindow lost ones

	// Only a client's messages are put in order.
	sent, handled uint64
	early         []*wire.Message
}

// lostWindow is how many of a connection's messages are sent again at a time. It bounds the work during a partition.
const lostWindow = 8

func newConnections(c *Cluster) *connections {
	cs := &connections{c: c, byEnds: map[ends]*connection{}, open: make([]int, c.cfg.Machines)}
	cs.hResend = c.loop.Handle("connection.resend", func(i uint64) { cs.resend(cs.all[i]) })
	return cs
}

// carry reports whether m travels on a connection. cs may be nil.
func (cs *connections) carry(m *wire.Message) bool {
	return cs != nil && m.Kind >= wire.FirstProtocolKind
}

func (cs *connections) of(m *wire.Message) *connection {
	e := ends{from: m.From, to: m.Shard}
	if m.From == commit.Client || m.Shard == commit.Client {
		e.client = m.Tx.Client
	}
	conn := cs.byEnds[e]
	if conn == nil {
		conn = &connection{index: len(cs.all)}
		cs.byEnds[e], cs.all = conn, append(cs.all, conn)
	}
	return conn
}

// send puts m, whose parcel is p, on the network.
func (cs *connections) send(p netsim.Parcel, m *wire.Message) {
	conn := cs.of(m)
	if m.From == commit.Client || m.Shard == commit.Client {
		cs.open[m.Node]++
	}
	conn.sent++
	m.Link.Seq = conn.sent
	if len(conn.unsent) < lostWindow && cs.transmit(p) {
		return
	}
	p.Delay = 0
	if conn.unsent = append(conn.unsent, p); len(conn.unsent) == 1 {
		cs.resendLater(conn)
	}
}

// transmit reports false if a fault drops p.
func (cs *connections) transmit(p netsim.Parcel) bool {
	if faults := cs.c.cfg.Faults; faults != nil {
		fate := faults.Transmit(p.From, p.To)
		if fate.Lost {
			return false
		}
		p.Delay += fate.Delay
	}
	cs.c.cfg.Net.SendReliably(&p)
	return true
}

func (cs *connections) resendLater(conn *connection) {
	cs.c.loop.After(cs.c.cfg.RPCTimeout/2, cs.hResend, uint64(conn.index))
}

func (cs *connections) resend(conn *connection) {
	lost, rest := conn.unsent[:0], conn.unsent
	for ; len(rest) > 0 && len(lost) < lostWindow; rest = rest[1:] {
		if p := rest[0]; cs.hasStopped(p.From) || cs.hasStopped(p.To) {
			cs.c.pool.Free(cs.c.pool.At(p.Arg))
		} else if !cs.transmit(p) {
			lost = append(lost, p)
		}
	}
	if conn.unsent = append(lost, rest...); len(conn.unsent) > 0 {
		cs.resendLater(conn)
	}
}

func (cs *connections) hasStopped(site netsim.Site) bool {
	n := cs.c.net.nodeAt(site)
	return n >= 0 && cs.c.nodes[n].hw.Down
}

// handle passes m, which the CPU has served, to its replica. A client's message waits for the earlier ones.
func (cs *connections) handle(replica *host.Leader, m *wire.Message) {
	if m.From != commit.Client {
		replica.Handle(m)
		return
	}
	conn := cs.of(m)
	conn.early = append(conn.early, m)
	for {
		at := slices.IndexFunc(conn.early, func(e *wire.Message) bool { return e.Link.Seq == conn.handled+1 })
		if at < 0 {
			return
		}
		next := conn.early[at]
		conn.early = slices.Delete(conn.early, at, at+1)
		conn.handled++
		cs.open[next.Node]--
		replica.Handle(next)
	}
}

// onDelivered records that m has reached its client.
func (cs *connections) onDelivered(m *wire.Message) { cs.open[m.Node]-- }

// idle reports whether no message is under way between a client and a running node. cs may be nil.
func (cs *connections) idle() bool {
	return cs == nil || !slices.ContainsFunc(cs.c.nodes, func(n *Node) bool { return !n.hw.Down && cs.open[n.hw.ID] > 0 })
}
