package replication

import (
	"cmp"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/nodes"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/runevent"
	"interleave/txnproto"
)

// Config holds the settings that Raft and Quorum share.
type Config struct {
	Loop                       *event.Loop
	Net                        *netsim.Net // machine n is its site n
	Seed                       rng.Seed
	Shards, Replicas, Machines int
	ValueBytes                 int // payload of a row, in messages and on disk
	// Disk is the log disk of a machine.
	Disk func(txnproto.NodeID) *station.Disk
	Host nodes.ReplicationHost
	// Release, if set, recycles an entry that was given to Propose and is no longer
	// needed. The entries passed to the host and its state machines are then reused too.
	Release func(*shardlog.Entry)
	// Faults are the faults in effect; nil means none. Only Raft is subject to them.
	Faults *fault.Conditions

	cpus          replicaCPUs
	events        *runevent.Recorder  // as nodes.Config.Events
	replicaNodes  [][]txnproto.NodeID // as in nodes.Config
	followerReads bool                // followers apply each entry as soon as they know that it is committed
	fixedLeaders  bool                // the first leaders are never replaced, as nodes.Config.Geography requires
	logBatch      int                 // as in nodes.Config
	parallelSync  bool                // as nodes.Config.ParallelLeaderSync

	blockingWrites bool // as nodes.Config.BlockingLogWrites
	maxInFlight    int  // as nodes.Config.MaxRPCsInFlight
}

// Under returns the configuration of a replication under c.
func Under(c *nodes.Cluster) Config {
	n := c.Config()
	return Config{
		Loop: n.Loop, Net: n.Net, Seed: n.Seed, Shards: n.Shards, Replicas: n.Replicas, Machines: n.Machines, replicaNodes: n.ReplicaNodes,
		ValueBytes: n.Workload.ValueBytes(), Disk: c.Disk, Host: c, Release: c.Release, Faults: n.Faults, cpus: cpusOf(c), logBatch: n.LogBatch,
		followerReads: n.ReadPath == nodes.ReadFollower, parallelSync: n.ParallelLeaderSync, fixedLeaders: n.Geography != nil, events: n.Events,
		blockingWrites: n.BlockingLogWrites, maxInFlight: n.MaxRPCsInFlight,
	}
}

// defaultBatch is hashicorp/raft's default for MaxAppendEntries.
const defaultBatch = 64

// maxBatch returns the maximum number of entries in a batch and in a pipelined message.
func (c *Config) maxBatch() int { return cmp.Or(c.logBatch, defaultBatch) }

// sendsBeforeSync reports whether a leader sends a batch when it starts to write it.
func (c *Config) sendsBeforeSync() bool { return c.parallelSync && c.Replicas > 1 }

func (c *Config) replicaNode(shard, j int) txnproto.NodeID {
	return (&nodes.Config{Shards: c.Shards, Machines: c.Machines, ReplicaNodes: c.replicaNodes}).ReplicaNode(shard, j)
}

// roundTrip returns the mean round trip between two nodes.
func (c *Config) roundTrip(from, to txnproto.NodeID) time.Duration {
	latency, a, b := c.Net.Config().Latency, c.Net.Zone(netsim.Site(from)), c.Net.Zone(netsim.Site(to))
	return latency[a][b].Mean() + latency[b][a].Mean()
}

// replicaRoundTrip is roundTrip for two replicas of a shard, given by their ordinals.
func (c *Config) replicaRoundTrip(shard txnproto.ShardID, i, j int) time.Duration {
	return c.roundTrip(c.replicaNode(int(shard), i), c.replicaNode(int(shard), j))
}
