//go:build !webcore

package replication

import (
	"interleave/txnproto"
)

// ConfirmLeader starts a round for nodes.ReadIndex. The periodic heartbeats also carry the round's
// number, which makes up for lost ones.
func (r *raftLogs) ConfirmLeader(s txnproto.ShardID, node txnproto.NodeID, done func()) {
	for _, rep := range r.shards[s].replicas {
		if rep.node != node {
			continue
		}
		rep.lead.reads.start(r.cfg.Replicas, done)
		for _, to := range rep.shard.replicas {
			if to != rep {
				rep.sendHeartbeat(to, false)
			}
		}
	}
}
