package nodes

import (
	"interleave/internal/engine/storage"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/host"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
)

// Store is one replica's committed rows of one shard.
type Store = storage.Store

// NewStore returns the shard's store in its initial state.
func NewStore(shard txnproto.ShardID, place Placement, base txnproto.Workload, v txnproto.Versioning) *Store {
	return storage.NewStore(shard, place, base, v)
}

// Placement maps keys to shards.
type Placement = storage.Placement

// PlacementNames are the placements a spec can name.
var PlacementNames = storage.PlacementNames

// Place returns the named placement of w's rows. Groups of rows are placed whole, and a workload
// that chooses rows by shard is told where they are.
func Place(w txnproto.Workload, name string, shards int) (Placement, error) {
	return storage.Place(w, name, shards)
}

// NewPlacement returns the named placement for the given number of shards and initial keys.
func NewPlacement(name string, shards int, keys uint64) (Placement, error) {
	return storage.NewPlacement(name, shards, keys)
}

// Entry is one entry of a shard's log.
type Entry = shardlog.Entry

// EntryKind is what a log entry does to a shard's replicated state.
type EntryKind = shardlog.EntryKind

// The kinds of log entries.
const (
	EntryNoop      = shardlog.EntryNoop
	EntryCommit    = shardlog.EntryCommit
	EntryPrepare   = shardlog.EntryPrepare
	EntryFinish    = shardlog.EntryFinish
	EntryBatch     = shardlog.EntryBatch
	EntryCommitAll = shardlog.EntryCommitAll
	EntryInstall   = shardlog.EntryInstall
	EntryRan       = shardlog.EntryRan
)

// Applied describes one application of an entry at one replica.
type Applied = shardlog.Applied

// Host provides a shard's services to its controller, for one term.
type Host = host.Host

// PageConfig describes the data disks of a node.
type PageConfig = hardware.PageConfig

// Work is what a node's CPU and disk time was spent on.
type Work = hardware.Work
