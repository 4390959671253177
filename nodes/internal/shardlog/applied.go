package shardlog

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Applied describes one application of an entry at one replica.
type Applied struct {
	Shard  txnproto.ShardID
	Node   txnproto.NodeID
	Leader bool // this node proposed the entry in its current leadership
	Index  uint64
	Entry  *Entry
	// SyncedAt is when the leader's own disk had the entry, and DiskShare the disk
	// time of that sync charged to it; set only when Leader.
	SyncedAt  event.Time
	DiskShare time.Duration
}
