package nodes

import (
	"fmt"
	"slices"

	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/host"
	"interleave/txnproto"
)

// Diagnostics for a stalled cluster.

// Unavailable names the shards that cannot serve requests, as in "s1, s3 without a leader". It returns "" if all can.
func (c *Cluster) Unavailable() string { return c.routing.unavailable() }

// Degraded reports whether a shard has no leader, or a leaderless protocol has lost a replica, which it never replaces.
func (c *Cluster) Degraded() bool { return slices.Contains(c.serving, nil) }

// Unrest says what keeps the cluster from being quiet, for messages.
func (c *Cluster) Unrest() string {
	for s, h := range c.serving {
		if c.routing.awaitsLeader(txnproto.ShardID(s)) {
			return c.Unavailable()
		} else if h == nil {
			continue
		}
		for b := range h.host.Branches {
			return fmt.Sprintf("%v is still active on %v", b.Tx.ID, h.shard)
		}
		for co := range h.host.Coordinations {
			return fmt.Sprintf("%v is still committing on %v", co.Tx().ID, h.shard)
		}
	}
	if s := c.services.undrained(); s != nil {
		return "service " + s.Name() + " still holds writes for the shards"
	}
	if r := c.shared.Regions; r != nil && r.Unfinished() != 0 {
		return r.Unfinished().String() + " has not been executed in every region"
	}
	if !c.net.connections.idle() {
		return "messages between clients and replicas are still under way"
	}
	return "no active transactions"
}

// LockedShard returns a shard whose controller reports that it holds locks; see txnproto.LockReporter.
func LockedShard(c *Cluster) (txnproto.ShardID, bool) {
	for _, h := range c.serving {
		if h == nil {
			continue
		}
		if locks, ok := txnproto.As[txnproto.LockReporter](h.host.Controller()); ok && locks.HoldsLocks() {
			return h.shard, true
		}
	}
	return 0, false
}

// LeakedRecord describes a kept record that the commit protocol has neither forgotten nor a use for,
// or returns "". REQUIRES: the replication has settled.
func LeakedRecord(c *Cluster) string {
	for _, h := range c.serving {
		if h == nil {
			continue
		}
		if effect, txn, ok := h.host.LeakedRecord(); ok {
			return fmt.Sprintf("%v still keeps the %s record of %v", h.shard, effect, txn)
		}
	}
	return ""
}

// branches yields the branches at all leaders.
func (c *Cluster) branches(yield func(txnproto.ShardID, host.BranchInfo) bool) {
	for _, l := range c.serving {
		if l == nil {
			continue
		}
		for b := range l.host.Branches {
			if !yield(l.shard, b) {
				return
			}
		}
	}
}

// BatchesHadChecks reports whether Config.BackgroundChecks has mattered to a message.
func BatchesHadChecks(c *Cluster) bool { return c.shared.BatchesHadChecks }

// LostMethods names the optional methods that the controllers hide by embedding another; see txnproto.Wrapper.
func LostMethods(c *Cluster) []string { return c.shared.LostMethods }

// LatchStats returns the use of the rows' latches since the last ResetStats; see Config.Latch.
func LatchStats(c *Cluster) hardware.LatchStats { return c.shared.Latches.Stats(c.loop.Now()) }
