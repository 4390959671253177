package nodes

import (
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/storage"
	"interleave/txnproto"
)

// Placement maps keys to shards.
type Placement = storage.Placement

// Place returns the named placement of w's rows. Groups of rows are placed whole, and a workload
// that chooses rows by shard is told where they are.
func Place(w txnproto.Workload, name string, shards int) (Placement, error) {
	return storage.Place(w, name, shards)
}

// Applied describes one application of an entry at one replica.
type Applied = shardlog.Applied

// PageConfig describes the data disks of a node.
type PageConfig = hardware.PageConfig

// Work is what a node's CPU and disk time was spent on.
type Work = hardware.Work
