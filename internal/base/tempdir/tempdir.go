// Package tempdir makes temporary directories that the next process removes if their own is killed.
package tempdir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"interleave/internal/base/atomicfile"
)

// A temporary directory has this prefix, followed by a random number.
const tempPrefix = ".simulate-temporary-"

// New creates a private directory in parent, and removes the abandoned ones there. It holds a lock on it, so that RemoveAbandoned
// can tell whether its process is still alive.
func New(parent string) (dir string, remove func(), err error) {
	RemoveAbandoned(parent)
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

// RemoveAbandoned removes the directories that New has created in parent for processes that were killed.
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
