// Package topology is what a client is configured with when failure detection starts. From then
// on it learns about the cluster only from messages.
package topology

import (
	"time"

	"interleave/internal/fault"
	"interleave/txnproto"
)

// Leader names one leadership of a shard. Term 0 means that none is known.
type Leader struct {
	Node txnproto.NodeID
	Term uint32
}

// Cluster describes the nodes to their clients.
type Cluster struct {
	Nodes    int
	Replicas [][]txnproto.NodeID // by shard
	Leaders  []Leader            // by shard, initially
	// Home returns the shard whose leader should execute a client's stored procedures, if any.
	Home func(txnproto.ClientID) (txnproto.ShardID, bool)
	// Faults gives the offsets of the nodes' clocks.
	Faults *fault.Conditions
}

// TicksPerTimeout is how many keepalives or probes are sent within one RPC timeout.
const TicksPerTimeout = 4

// Tick returns the interval between keepalives or probes.
func Tick(rpcTimeout time.Duration) time.Duration {
	return max(rpcTimeout/TicksPerTimeout, time.Microsecond)
}
