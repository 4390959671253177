package nodes

import (
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/storage"
)

// Placement maps keys to shards.
type Placement = storage.Placement

// Applied describes one application of an entry at one replica.
type Applied = shardlog.Applied

// PageConfig describes the data disks of a node.
type PageConfig = hardware.PageConfig

// Work is what a node's CPU and disk time was spent on.
type Work = hardware.Work
