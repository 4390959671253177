//go:build webcore

package replication

import (
	"interleave/internal/base/webcore"
	"interleave/nodes"
)

// NewRaft asks for the full build of the web UI. The core build omits the other raft files by a
// build tag, because the initializers of hashicorp/raft's imports alone link net/http and crypto/tls.
func NewRaft(RaftConfig) (nodes.Replication, error) { return nil, webcore.Exit() }

// RemoveRaftFiles has no files to remove.
func RemoveRaftFiles(string, int, int, int) error { return nil }
