package replication

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"interleave/txnproto"
)

// RemoveRaftFiles removes the data files of a run from its data directory, for any placement of
// the replicas.
func RemoveRaftFiles(dir string, shards, _, machines int) error {
	for s := range shards {
		for n := range machines {
			path := dataFile(dir, txnproto.ShardID(s), txnproto.NodeID(n))
			if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
				return fmt.Errorf("data-dir: %s: cannot be cleared: %w", dir, err)
			}
		}
	}
	return nil
}

func dataFile(dir string, s txnproto.ShardID, n txnproto.NodeID) string {
	return filepath.Join(dir, fmt.Sprintf("%v-%v.db", s, n))
}

// openFiles creates the data directory, and a file in it for every replica.
func (r *raftLogs) openFiles() error {
	dir := r.cfg.DataDir
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("data-dir: %s: cannot be created: %w", dir, err)
	}
	old, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("data-dir: %s: cannot be read: %w", dir, err)
	}
	for _, f := range old {
		if strings.HasSuffix(f.Name(), ".db") {
			return fmt.Errorf("data-dir: %s: contains %s from another run: want a directory without .db files", dir, f.Name())
		}
	}
	for i, rep := range r.replicas {
		if err := rep.store.openFile(dataFile(dir, rep.shard.id, rep.node)); err != nil {
			for _, o := range r.replicas[:i+1] {
				_ = o.store.closeFile() // only the first error is reported
				_ = os.Remove(dataFile(dir, o.shard.id, o.node))
			}
			return fmt.Errorf("data-dir: %s: cannot be written: %w", dir, err)
		}
	}
	return nil
}
