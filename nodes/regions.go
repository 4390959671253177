package nodes

import (
	"fmt"
	"time"

	"interleave/nodes/storage"
	"interleave/txnproto"
)

// This file has what differs in a cluster with a copy of all rows in every region; see Config.Geography.

// PlaceCopies returns the placement of such a cluster, given the one that it would have without copies.
func PlaceCopies(original Placement, regions int) Placement {
	return storage.Copies{Original: original, Regions: txnproto.ShardID(regions)}
}

// firstCopy returns the shard as which the placement knows s.
func (cfg *Config) firstCopy(s txnproto.ShardID) txnproto.ShardID {
	if g := cfg.Geography; g != nil {
		return g.Shard(0, g.PartitionOf(s))
	}
	return s
}

// distinctStores yields the leaders' stores, without the copies in other regions than the first.
func (c *Cluster) distinctStores(yield func(*storage.Store) bool) {
	for _, l := range c.serving {
		if l != nil && c.routing.runningCopy(c.cfg.firstCopy(l.shard)) == l.shard && !yield(l.machine.Store) {
			return
		}
	}
}

// compareCopies returns an error if the rows of two copies differ.
func (c *Cluster) compareCopies() error {
	for _, l := range c.serving {
		if l == nil {
			continue
		}
		s := c.routing.runningCopy(c.cfg.firstCopy(l.shard))
		first, other := c.storeOf(s), l.machine.Store
		if k, differ := storage.Differs(first, other); differ {
			return fmt.Errorf("the copies on %v and %v differ: key %d is %+v and %+v", c.serving[s].node.hw.ID, l.node.hw.ID, k, first.Get(k), other.Get(k))
		}
	}
	return nil
}

// RegionRisk returns the most acknowledged transactions that only one region had at any moment of the window, and
// the longest time until a second region had one. REQUIRES: Config.Geography is set.
func RegionRisk(c *Cluster) (most int, longest time.Duration) { return c.shared.Regions.Risk() }

// CopyProgress is how many transactions a copy has executed since the last ResetStats.
type CopyProgress struct {
	Partition      txnproto.ShardID
	Node           txnproto.NodeID
	Executed, Most uint64 // at this copy, and at the fastest copy of its partition
}

// ProgressOfCopies lists the running copies, under full replication or a leaderless protocol.
func ProgressOfCopies(c *Cluster) (all []CopyProgress) {
	g := c.cfg.Geography
	for _, l := range c.serving {
		if g == nil || l == nil {
			continue
		}
		p := CopyProgress{Partition: txnproto.ShardID(g.PartitionOf(l.shard)), Node: l.node.hw.ID, Executed: c.shared.Executed(l.shard)}
		for _, s := range g.Copies(int(p.Partition)) {
			p.Most = max(p.Most, c.shared.Executed(s))
		}
		all = append(all, p)
	}
	return all
}
