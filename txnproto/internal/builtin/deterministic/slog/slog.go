// Package slog implements SLOG (Ren, Li and Abadi, "SLOG: Serializable, Low-latency, Geo-replicated Transactions",
// VLDB 2019). Package replica has the logs of the homes, and the execution in every region.
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// A single-home transaction needs only the log of its home. Multi-home transactions are first put in a global order,
// so that all homes log them in the same order, and no deadlock can form:
//
//	forwarder ─ batch ─► orderer ─► global log ─► each home's log leader ─► its next batch
//
// The orderer is the log leader of one region (--ordering-zone). A multi-home transaction therefore takes three
// messages between regions: to the orderer, to its other home, and back with that home's log.
//
// # Departures
//
//   - Rows never move to another home.
//   - The global log is replicated as the logs of the homes are, and shares the orderer's disk and Raft group.
//   - A partition that a transaction only reads keeps its locks until all its other partitions have theirs; see the
//     invariants of package replica.
package slog

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/deterministic/replica"
)

func init() {
	epoch := replica.Interval("multi-home-epoch", "5ms", "interval over which a shard batches multi-home transactions for the global order")
	epoch.Needs = append(epoch.Needs, replica.NeedsRegions)
	txnproto.Register(replica.Declare(txnproto.Protocol{
		Name:           "slog",
		Help:           "SLOG: every region executes all transactions from the logs of the rows' home regions; only multi-home transactions need a global order",
		Source:         "Ren, Li, Abadi 2019",
		OrdersGlobally: true,
		Params:         []txnproto.Param{epoch},
		NewReplica:     newShard,
	}))
}

// orderer is one shard's part in the global order.
type orderer struct{ *replica.Shard }

// unordered is a batch on its way to the global log, and ordered one home's share of it afterwards.
type (
	unordered struct{ replica.Batch }
	ordered   struct{ replica.Batch }
)

func (unordered) Name() string { return "to global order" }
func (ordered) Name() string   { return "in global order" }

func newShard(h txnproto.Host, p txnproto.Params) txnproto.Controller {
	var o orderer
	var batcher *replica.Batcher
	design := replica.DesignOf(p)
	design.Order, design.Receive = func(e replica.Entry) { batcher.Add(e) }, o.receive
	o.Shard = replica.New(h.(commit.ReplicaHost), design)
	batcher = o.NewBatcher("multi-home batch", p.Duration("multi-home-epoch"), func(b replica.Batch) {
		o.Post(o.Leader(o.Geography.Ordering), unordered{b})
	})
	return o.Shard
}

func (o *orderer) receive(from txnproto.ShardID, p commit.Payload) {
	switch p := p.(type) {
	case unordered:
		p.AddWaits(o.Transit(from))
		o.Log(p.Batch, o.sendToHomes)
	case ordered:
		p.AddWaits(o.Transit(from))
		for _, e := range p.Batch {
			o.AddToBatch(e)
		}
	default:
		panic("slog: unknown message")
	}
}

// sendToHomes sends each home its transactions. They all go to one shard of the home, and so stay in order.
func (o *orderer) sendToHomes(b replica.Batch) {
	for home := range commit.Region(o.Geography.Regions) {
		share := slices.DeleteFunc(slices.Clone(b), func(e replica.Entry) bool { return !slices.Contains(e.Homes, home) })
		if len(share) > 0 {
			o.Post(o.Leader(home), ordered{share})
		}
	}
}
