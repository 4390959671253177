package replication

import (
	"errors"

	"interleave/nodes"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
)

// unlogged stands in for the logs under a leaderless protocol. Each replica leads itself until its node stops.
type unlogged struct{ cfg Config }

// NewUnlogged returns the replication of a cluster whose protocol is leaderless.
func NewUnlogged(cfg Config) nodes.Replication { return &unlogged{cfg} }

func (u *unlogged) Start() error {
	for s := range txnproto.ShardID(u.cfg.Shards) {
		node := u.cfg.replicaNode(int(s), 0)
		u.cfg.Host.Machine(s, node)
		u.cfg.Host.Lead(s, node, 1)
	}
	return nil
}

func (*unlogged) Propose(txnproto.ShardID, txnproto.NodeID, *shardlog.Entry) {
	panic("nodes: a leaderless protocol writes to the log: want ReplicaEnv.Finish or Execution.Write")
}

func (u *unlogged) Crash(node txnproto.NodeID) {
	for s := range txnproto.ShardID(u.cfg.Shards) {
		u.cfg.Host.Lost(s, node)
	}
}

func (*unlogged) Restart(txnproto.NodeID) error {
	return errors.New("a replica of a leaderless protocol cannot restart")
}

func (u *unlogged) Settle(done func()) {
	u.cfg.Loop.After(0, u.cfg.Loop.Handle("unlogged.settle", func(uint64) { done() }), 0)
}

func (*unlogged) Close() error                  { return nil }
func (*unlogged) Stats() nodes.ReplicationStats { return nodes.ReplicationStats{} }
func (*unlogged) ResetStats()                   {}
