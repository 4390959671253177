package nodes

import (
	"interleave/nodes/internal/hardware"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// repeatFilter drops a shard's repeated message while an earlier copy waits for an overloaded CPU.
// A CPU is overloaded if its backlog exceeds a tick, the shortest interval between repetitions, which could then make
// the queue grow without bound. For the same reason, an overloaded sender pays for one copy only.
type repeatFilter struct {
	queued seriesFilter // the copies of a message form a series; it has only those that met an overload
}

// dropRepeated reports whether it has dropped m, a message between commit protocols.
func (n *Node) dropRepeated(m *wire.Message) bool {
	repeated := n.repeats.isRepeated(m, &n.hw, &n.c.cfg)
	if repeated {
		n.c.pool.Free(m)
	}
	return repeated
}

// isRepeated reports whether a copy of m waits for the overloaded CPU of hw. If not, m is taken to.
func (f *repeatFilter) isRepeated(m *wire.Message, hw *hardware.Server, cfg *Config) bool {
	backlog, now := hw.CPU.Backlog(), cfg.Loop.Now()
	if backlog < topology.Tick(cfg.RPCTimeout) {
		clear(f.queued.leaves)
		return false
	}
	id := seriesID{series: m.Key, kind: m.Kind}
	if f.queued.leaves[id] > now {
		return true
	}
	f.queued.record(id, now, now.Add(backlog))
	return false
}
