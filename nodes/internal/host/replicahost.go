package host

import (
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// replicaHost is a host as a commit.Replica sees it, under full replication.
type replicaHost struct {
	*Host
	runner *runner
}

var _ commit.ReplicaHost = replicaHost{}

// Geography implements commit.ReplicaHost.
func (h replicaHost) Geography() commit.Geography { return h.c.Regions.geography }

// HomeOf implements commit.ReplicaHost.
func (h replicaHost) HomeOf(k txnproto.Key) commit.Region {
	return commit.Region(h.c.Regions.placement.HomeOf(k))
}

// RangeReaches implements commit.ReplicaHost.
func (h replicaHost) RangeReaches(c *txnproto.Claim, home commit.Region) bool {
	return h.c.Regions.placement.CoversHome(c.Shard, int(home), c.Key, c.End)
}

// ShardOf implements commit.ReplicaHost.
func (h replicaHost) ShardOf(k txnproto.Key) txnproto.ShardID { return h.runner.ShardOf(k) }

// RowBytes implements commit.ReplicaHost.
func (h replicaHost) RowBytes() int { return h.runner.RowBytes() }

// MayFail implements commit.ReplicaHost.
func (h replicaHost) MayFail() bool { return h.runner.MayFail() }

// Transit implements replica.Shard.Transit.
func (h replicaHost) Transit(from txnproto.ShardID) wire.Parts {
	if from == h.shard {
		return wire.Parts{}
	}
	return h.runner.transit()
}

// Post implements commit.ReplicaHost.
func (h replicaHost) Post(to txnproto.ShardID, p commit.Payload) {
	m := h.c.pool.New(wire.MsgControl)
	m.Payload = p
	h.mode.sendControl(to, m)
}

// Append implements commit.ReplicaHost.
func (h replicaHost) Append(b *txnproto.Batch) {
	e := h.c.newEntry(shardlog.EntryBatch)
	e.Batch.Set(b)
	h.proposer.propose(e)
}

// Expect implements commit.ReplicaHost.
func (h replicaHost) Expect(txn txnproto.TxnID, partitions int) { h.c.Regions.expect(txn, partitions) }

// Execute implements commit.ReplicaHost.
func (h replicaHost) Execute(in *commit.Input, t commit.Task) {
	h.c.Regions.onInput(in.Tx.ID, h.shard)
	h.runner.Execute(in, t)
}
