// Package topology is what a client is configured with when failure detection starts. From then
// on it learns about the cluster only from messages.
package topology

import (
	"time"

	"interleave/internal/engine/fault"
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
	// HasBranch reports whether the leader of a shard has a branch of the attempt. It is global
	// knowledge, for the oldest timestamp only.
	HasBranch func(txnproto.ShardID, txnproto.TxnID) bool
	// Faults gives the offsets of the nodes' clocks, and their pauses.
	Faults *fault.Conditions
}

// EveryMember, in Message.Node of a message to a service, sends a copy to each of its machines. Only the
// one that runs the service answers.
const EveryMember txnproto.NodeID = -2

// The hops of a keepalive that asks whether a node reaches another, in Message.Coord. The node
// replies to the client, as to any keepalive, once the message is back.
const (
	HopReply  int32 = iota // at the node: reply
	HopOut                 // at the node: forward it to Message.Peer
	HopReturn              // at that peer: send it back
	HopDone                // back at the node: reply, which shows that it reaches the peer
)

// TicksPerTimeout is how many keepalives or probes are sent within one RPC timeout.
const TicksPerTimeout = 4

// Tick returns the interval between keepalives or probes.
func Tick(rpcTimeout time.Duration) time.Duration {
	return max(rpcTimeout/TicksPerTimeout, time.Microsecond)
}
