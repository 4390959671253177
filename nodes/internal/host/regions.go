package host

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// Regions follows each transaction until every region has executed it, under full replication. It only observes:
// no protocol can learn anything from it.
//
// A transaction is at risk from its acknowledgement until a second region has received its input. If the first
// region were lost in that time, so would the transaction be.
type Regions struct {
	c         *Shared
	geography commit.Geography
	placement storage.Copies

	open     map[txnproto.TxnID]*spread
	installs uint64 // numbers the versions for the history

	atRisk      []int // by region: the transactions that only it has
	mostAtRisk  int
	longestRisk time.Duration
}

// spread is the progress of one transaction.
type spread struct {
	partitions int   // that execute it in each region
	unfinished int   // executions, in all regions
	received   []int // by region: the partitions that have its input
	holders    int   // regions in which all partitions have it

	installed []int // the partitions whose writes the history has

	atRisk  bool
	ackedBy commit.Region
	ackedAt event.Time
}

func newRegions(c *Shared, g commit.Geography) *Regions {
	return &Regions{c: c, geography: g, placement: c.cfg.Placement.(storage.Copies), open: map[txnproto.TxnID]*spread{}, atRisk: make([]int, g.Regions)}
}

func (r *Regions) expect(txn txnproto.TxnID, partitions int) {
	n := r.geography.Regions
	r.open[txn] = &spread{partitions: partitions, unfinished: partitions * n, received: make([]int, n)}
}

func (r *Regions) spreadOf(txn txnproto.TxnID) *spread {
	s := r.open[txn]
	if s == nil {
		panic("nodes: " + txn.String() + " has more executions than ReplicaHost.Expect has declared")
	}
	return s
}

// onInput records that a shard has received the input of txn.
func (r *Regions) onInput(txn txnproto.TxnID, at txnproto.ShardID) {
	s, region := r.spreadOf(txn), r.geography.RegionOf(at)
	if s.received[region]++; s.received[region] < s.partitions {
		return
	}
	if s.holders++; s.atRisk && s.holders > 1 {
		s.atRisk = false
		r.atRisk[s.ackedBy]--
		r.longestRisk = max(r.longestRisk, r.c.loop.Now().Sub(s.ackedAt))
	}
}

// onInstall reports the writes of a partition to the history, for the region that installs them first. That region
// has also installed all earlier versions of the rows.
func (r *Regions) onInstall(txn txnproto.TxnID, at txnproto.ShardID, puts []txnproto.Put) {
	s, partition := r.spreadOf(txn), r.geography.PartitionOf(at)
	if installs := r.c.cfg.Installs; installs != nil && !slices.Contains(s.installed, partition) {
		s.installed = append(s.installed, partition)
		r.installs++
		installs.Installed(r.placement.First(at), r.installs, txn, puts)
	}
}

// onAcknowledged records that a shard has reported a commit with writes to the client.
func (r *Regions) onAcknowledged(txn txnproto.TxnID, at txnproto.ShardID) {
	if s := r.spreadOf(txn); s.holders < min(2, r.geography.Regions) {
		s.atRisk, s.ackedBy, s.ackedAt = true, r.geography.RegionOf(at), r.c.loop.Now()
		r.atRisk[s.ackedBy]++
		r.mostAtRisk = max(r.mostAtRisk, r.atRisk[s.ackedBy])
	}
}

// onEnd records the end of an execution, and forgets the transaction after the last.
func (r *Regions) onEnd(txn txnproto.TxnID, at txnproto.ShardID) {
	r.c.executed[at]++
	s := r.spreadOf(txn)
	if s.unfinished--; s.unfinished == 0 {
		delete(r.open, txn)
		r.c.Programs.Discard(txn)
	}
}

// Unfinished returns the oldest transaction that some region has not executed, or 0.
func (r *Regions) Unfinished() (oldest txnproto.TxnID) {
	for txn := range r.open { // order: the minimum does not depend on it
		if oldest == 0 || txn < oldest {
			oldest = txn
		}
	}
	return oldest
}

// Risk returns the most transactions that were at risk in one region at once, and the longest time for which one
// was, since the counters were restarted.
func (r *Regions) Risk() (most int, longest time.Duration) {
	longest = r.longestRisk
	for _, s := range r.open { // order: the maximum does not depend on it
		if s.atRisk {
			longest = max(longest, r.c.loop.Now().Sub(s.ackedAt))
		}
	}
	return r.mostAtRisk, longest
}

func (r *Regions) resetStats() { r.mostAtRisk, r.longestRisk = slices.Max(r.atRisk), 0 }
