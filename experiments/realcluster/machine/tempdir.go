package machine

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"interleave/internal/base/atomicfile"
)

// A temporary directory has this prefix, followed by a random number.
const tempPrefix = ".simulate-node-"

// TempDir creates a private directory in parent. It holds a lock on it, so that RemoveAbandoned can tell whether its
// process is still alive.
func TempDir(parent string) (dir string, remove func(), err error) {
	for {
		dir, err = os.MkdirTemp(parent, tempPrefix)
		if err != nil {
			return "", nil, err
		}
		lock := atomicfile.Lock(dir)
		if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
			return dir, func() { atomicfile.RemoveLocked(dir, lock) }, nil
		}
		lock.Close() // Another process has found the directory before it was locked.
	}
}

// RemoveAbandoned removes the directories that TempDir has created in parent for processes that were killed.
func RemoveAbandoned(parent string) {
	entries, _ := os.ReadDir(parent)
	for _, e := range entries {
		if !e.IsDir() || !strings.HasPrefix(e.Name(), tempPrefix) {
			continue
		}
		dir := filepath.Join(parent, e.Name())
		if lock, err := atomicfile.TryLock(dir); err == nil {
			atomicfile.RemoveLocked(dir, lock)
		}
	}
}
