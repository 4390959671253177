package nodes

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes/internal/host"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// A leadership implements host.Leadership, which documents these methods.
var _ host.Leadership = (*leadership)(nil)

func (l *leadership) ToShard(m *wire.Message) {
	if m.Kind == wire.MsgControl {
		l.coalescersOf(m.Shard).toLink.pass(m)
		return
	}
	l.toShard(m)
}

func (l *leadership) toShard(m *wire.Message) {
	if l.c.shared.Detecting && m.Kind == wire.MsgControl && m.Shard != l.shard {
		l.peers.sendControl(m)
	} else if to, known := l.leaderOf(m.Shard); known {
		l.node.toNode(to, m)
	} else {
		l.c.pool.Free(m)
	}
}

// leaderOf returns the node that l takes for the leader of s.
func (l *leadership) leaderOf(s txnproto.ShardID) (_ txnproto.NodeID, known bool) {
	if !l.c.shared.Detecting {
		return l.c.Leader(s)
	}
	p := &l.peers.peers[s]
	return p.leader.Node, p.leader.Term != 0 || p.hasSent
}

func (l *leadership) ToClientAt(at event.Time, m *wire.Message) {
	if t := l.c.net.tracer; t != nil {
		t.replying = l
	}
	l.node.toClientAt(at, m)
}

func (l *leadership) ToOracle(m *wire.Message, again bool) {
	to := l.oracle
	if again {
		to = topology.EveryMember
	}
	m.Shard = l.c.oracle.address
	l.node.toNode(l.c.oracle.route(to), m)
}

func (l *leadership) Redirect(m *wire.Message)          { l.node.redirectOrDrop(m) }
func (l *leadership) Reachable(s txnproto.ShardID) bool { return l.peers.reachable(s) }
func (l *leadership) Probe(s txnproto.ShardID)          { l.peers.want(s) }
func (l *leadership) MayRepeat(s txnproto.ShardID) bool { return l.peers.mayRepeat(s) }
func (l *leadership) IsStale(m *wire.Message) bool      { return l.peers.isStale(m) }

func (l *leadership) Overdue(s txnproto.ShardID, ticks int) bool { return l.peers.overdue(s, ticks) }

func (l *leadership) TermOf(s txnproto.ShardID) uint64 {
	switch c := l.c; {
	case c.shared.Detecting:
		return uint64(l.peers.peers[s].leader.Term)
	case c.serving[s] != nil:
		return c.serving[s].term
	default:
		return 0
	}
}

func (l *leadership) Redeliver(d time.Duration, m *wire.Message) {
	l.c.loop.After(d, l.c.events.served, m.Index())
}

func (l *leadership) Serve(m *wire.Message, d time.Duration) { l.node.submitToCPU(m, d) }

func (l *leadership) ServeAt(at event.Time, m *wire.Message) {
	l.c.loop.At(at, l.c.events.granted, m.Index())
}

func (l *leadership) Propose(e *shardlog.Entry) {
	if t := l.c.net.tracer; t != nil {
		t.onPropose(l, e)
	}
	l.c.repl.Propose(l.shard, l.node.hw.ID, e)
}
