package atomicfile

import (
	"errors"
	"os"
)

// ErrLocked is the error of TryLock for a path whose lock is held.
var ErrLocked = errors.New("locked by another process")

// Lock waits for the exclusive lock of an existing file or directory, and holds it until the result is closed or the
// process ends. The lock is advisory on every system: it excludes only other locks. Some shared file systems have no
// locks. Lock then returns nil, which may also be closed, and TryLock fails.
func Lock(path string) *os.File {
	held, _ := lock(path, true)
	return held
}

// TryLock is like Lock, but returns ErrLocked instead of waiting.
func TryLock(path string) (*os.File, error) { return lock(path, false) }

// RemoveLocked removes a file, or a directory with its contents, as far as it can, and releases its lock.
func RemoveLocked(path string, held *os.File) {
	err := os.RemoveAll(path)
	_ = held.Close()
	// On Windows, the lock was a file in the directory. If another process has locked the directory since, it is not
	// empty and stays.
	if info, errStat := os.Lstat(path); err != nil && errStat == nil && info.IsDir() {
		_ = os.Remove(path)
	}
}
