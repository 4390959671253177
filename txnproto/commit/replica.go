package commit

import (
	"reflect"

	"interleave/internal/base/registry"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Region is a zone of the network, numbered from 0.
type Region int

// Geography is the layout of a cluster under --full-replication. Every region has a copy of all rows, divided in the
// same way into partitions. A shard is one region's copy of one partition.
type Geography struct {
	Regions, Partitions int
	// Ordering is the region in which a protocol keeps what it has only once, such as a global log.
	Ordering Region
	// Leaderless says that the layout is instead that of a [ReplicaEnv]. The partitions are then the shards that a client
	// knows, and region r is the r-th replica of each, in whatever zone. The first keeps the number of its partition.
	Leaderless bool
}

// Shard returns a region's copy of a partition.
func (g Geography) Shard(r Region, partition int) txnproto.ShardID {
	if g.Leaderless {
		return txnproto.ShardID(int(r)*g.Partitions + partition)
	}
	return txnproto.ShardID(partition*g.Regions + int(r))
}

// Copies returns a new slice with all copies of a partition.
func (g Geography) Copies(partition int) []txnproto.ShardID {
	copies := make([]txnproto.ShardID, g.Regions)
	for r := range copies {
		copies[r] = g.Shard(Region(r), partition)
	}
	return copies
}

// RegionOf returns the region of a shard.
func (g Geography) RegionOf(s txnproto.ShardID) Region {
	if g.Leaderless {
		return Region(int(s) / g.Partitions)
	}
	return Region(int(s) % g.Regions)
}

// PartitionOf returns the partition of a shard. Claim.Shard is always the first region's copy.
func (g Geography) PartitionOf(s txnproto.ShardID) int {
	if g.Leaderless {
		return int(s) % g.Partitions
	}
	return int(s) / g.Regions
}

// Replica is the controller of a shard under --full-replication; see txnproto.Protocol.NewReplica. It takes the
// place of an [Executor] too: it orders the transactions that clients submit, and executes them in every region.
// Package txnproto/deterministic/replica implements it.
//
// Leaders never change, and nodes never lose their memory. Other faults only delay messages.
type Replica interface {
	txnproto.Controller
	// Submit takes a client's transaction, with its claims sorted by shard. The replica may keep both. If it
	// reports false, the attempt aborts.
	Submit(in Input, claims []txnproto.Claim) bool
	// Status is as in [Intake].
	Status(tx *txnproto.Info) Result
	// Deliver handles what another shard has posted.
	Deliver(from txnproto.ShardID, p Payload)
	// Appended reports that the oldest batch of ReplicaHost.Append is durable. synced is when the leader's own disk
	// had it.
	Appended(synced event.Time)
}

// HasReplica reports whether the registered protocol p can run under --full-replication. A copy of a built-in protocol
// inherits the original's NewReplica, which takes the place of the controller and the executor. If the copy has replaced
// either of these, that replica would ignore its changes, and so does not count.
func HasReplica(p *txnproto.Protocol) bool {
	name := txnproto.OriginalOf(p.Name)
	isCopy := name != "" && !registry.Is(registry.Protocol, p.Name, name)
	if p.NewReplica == nil || !isCopy || p.System != nil {
		return p.NewReplica != nil
	}
	same := func(f, g any) bool { return reflect.ValueOf(f).Pointer() == reflect.ValueOf(g).Pointer() }
	original := txnproto.BuiltinProtocol(name)
	changed := !same(p.New, original.New) || executors[p.Name] != nil
	return !changed || !same(p.NewReplica, original.NewReplica)
}

// ReplicaHost is the host that Protocol.NewReplica receives. Only the engine implements it,
// so methods may be added.
type ReplicaHost interface {
	txnproto.Host
	// Geography returns the layout of the cluster.
	Geography() Geography
	// HomeOf returns the home region of a row.
	HomeOf(k txnproto.Key) Region
	// RangeReaches reports whether a claimed range may hold rows of a home.
	RangeReaches(c *txnproto.Claim, home Region) bool
	// ShardOf returns the first region's shard of a row.
	ShardOf(k txnproto.Key) txnproto.ShardID
	// RowBytes and MayFail are as in [ExecutorEnv].
	RowBytes() int
	MayFail() bool

	// Post sends p to another shard. The messages between two shards arrive once and in order.
	Post(to txnproto.ShardID, p Payload)
	// Append writes a batch of inputs to the shard's log.
	Append(b *txnproto.Batch)

	// Expect declares that so many partitions of every region will execute a submitted transaction. The run does not
	// end before they have.
	Expect(txn txnproto.TxnID, partitions int)
	// Execute is as in [ExecutorEnv]. Call it once this shard has received all that it needs of the logs. The
	// execution's writes are not logged, since every region derives them from the input.
	Execute(in *Input, t Task)
}

// NamedPayload is a posted payload that simulate explain shows under its own name.
type NamedPayload interface {
	Payload
	// Name is a few words in lower case.
	Name() string
}
