// Package topology is what a client is configured with when failure detection starts. From then
// on it learns about the cluster only from messages.
package topology

import (
	"time"

	"interleave/internal/kernel/fault"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// Leader identifies the leader of a shard in one term.
type Leader = wire.Leader

// Cluster describes the nodes to their clients.
type Cluster struct {
	Nodes    int
	Replicas [][]txnproto.NodeID // by shard
	Leaders  []Leader            // by shard, initially
	// HasBranch reports whether the leader of a shard has a branch of the attempt. It is global
	// knowledge, for the oldest timestamp only.
	HasBranch func(txnproto.ShardID, txnproto.TxnID) bool
	// Faults gives the offsets of the nodes' clocks, and their pauses.
	Faults *fault.Conditions
}

// EveryMember, in Message.Node of a message to a service, sends a copy to each of its machines. Only the
// one that runs the service answers.
const EveryMember txnproto.NodeID = -2

// TicksPerTimeout is how many keepalives or probes are sent within one RPC timeout.
const TicksPerTimeout = 4

// Tick returns the interval between keepalives or probes.
func Tick(rpcTimeout time.Duration) time.Duration {
	return max(rpcTimeout/TicksPerTimeout, time.Microsecond)
}
