package replication

import (
	"fmt"
	"time"

	"interleave/internal/kernel/vtime"
	"interleave/txnproto"
)

// RaftConfig configures replication on hashicorp/raft. Fields without
// "default" are required.
type RaftConfig struct {
	Config
	Bubble *vtime.Bubble // every method must be called from this bubble's driver

	// DataDir is where each replica has a raft-boltdb file, s1-n2.db for the
	// replica of shard s1 on node n2; "" keeps logs and votes in memory.
	DataDir string

	// HeartbeatInterval is how often a leader sends heartbeats; default a tenth of ElectionMin
	// or a quarter of Lease, whichever is less.
	HeartbeatInterval time.Duration
	// ElectionMin and ElectionMax bound an election timeout; default 1s and twice ElectionMin.
	ElectionMin, ElectionMax time.Duration
	// Lease is how long a leader may serve after it sent a message that a majority
	// acknowledged. It must be below ElectionMin; default half of it.
	Lease time.Duration
	// CallTimeout is how long a leader waits for a follower's response before it closes the
	// connection and tries again; default half of ElectionMin.
	CallTimeout time.Duration

	// Preferred reports whether a node is preferred for leaders. If it is set, a leader transfers its
	// leadership back to replica 0 or, while that is unhealthy, from any other node to a preferred one.
	Preferred func(txnproto.NodeID) bool
	// OnTransfer, if set, is called when a leader steps down in favour of another node.
	OnTransfer func(shard txnproto.ShardID, to txnproto.NodeID)

	// SnapshotEvery is the number of applied entries after which a replica takes a
	// snapshot and compacts its log; 0 disables snapshots. TrailingLogs is how many
	// entries compaction keeps; default 1024.
	SnapshotEvery, TrailingLogs uint64
}

func (c *RaftConfig) defaults() {
	set := func(d *time.Duration, to time.Duration) {
		if *d == 0 {
			*d = to
		}
	}
	set(&c.ElectionMin, time.Second)
	set(&c.ElectionMax, 2*c.ElectionMin)
	if c.HeartbeatInterval >= c.ElectionMin/2 { // the usual lease would end between heartbeats
		set(&c.Lease, (c.HeartbeatInterval+c.ElectionMin)/2)
	}
	set(&c.Lease, c.ElectionMin/2)
	set(&c.HeartbeatInterval, min(c.ElectionMin/10, c.Lease/4))
	set(&c.CallTimeout, c.ElectionMin/2)
	if c.TrailingLogs == 0 {
		c.TrailingLogs = 1024
	}
}

func (c *RaftConfig) validate() error {
	switch {
	case c.Machines < 1:
		return fmt.Errorf("nodes: %d: want at least 1", c.Machines)
	case c.Shards < 1:
		return fmt.Errorf("shards: %d: want at least 1", c.Shards)
	case c.Replicas < 1 || c.Replicas > c.Machines:
		return fmt.Errorf("replicas: %d: want 1 to %d, the number of nodes", c.Replicas, c.Machines)
	case c.ValueBytes < 0:
		return fmt.Errorf("value-bytes: %d: want 0 or more", c.ValueBytes)
	case c.ElectionMin < 0:
		return fmt.Errorf("election-timeout: %v: want more than 0s", c.ElectionMin)
	case c.Lease < 0:
		return fmt.Errorf("lease: %v: want more than 0s", c.Lease)
	case c.HeartbeatInterval <= 0:
		return fmt.Errorf("heartbeat-interval: %v: want more than 0s", c.HeartbeatInterval)
	case c.ElectionMin <= c.HeartbeatInterval:
		return fmt.Errorf("election-timeout: %v: want more than the heartbeat interval, %v", c.ElectionMin, c.HeartbeatInterval)
	case c.ElectionMax < c.ElectionMin:
		return fmt.Errorf("election-timeout: upper bound %v: want at least %v", c.ElectionMax, c.ElectionMin)
	case c.Lease <= c.HeartbeatInterval || c.Lease >= c.ElectionMin:
		return fmt.Errorf("lease: %v: want more than the heartbeat interval, %v, and less than the election timeout, %v",
			c.Lease, c.HeartbeatInterval, c.ElectionMin)
	case c.CallTimeout <= 0:
		return fmt.Errorf("call-timeout: %v: want more than 0s", c.CallTimeout)
	}
	return nil
}
