//go:build linux || darwin

package atomicfile

import (
	"errors"
	"os"
	"syscall"
)

// Lock opens a file, or a directory, and keeps its lock until that is closed, or until the process ends.
// Some shared file systems have no locks: then it is held by nobody, and TryLock fails.
func Lock(path string) *os.File { return locked(path, syscall.LOCK_EX) }

// TryLock is Lock for a file that nobody else holds, and nil otherwise.
func TryLock(path string) *os.File { return locked(path, syscall.LOCK_EX|syscall.LOCK_NB) }

func locked(path string, how int) *os.File {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if errors.Is(err, syscall.EISDIR) {
		f, err = os.Open(path)
	}
	if err != nil {
		return nil
	}
	if syscall.Flock(int(f.Fd()), how) != nil {
		_ = f.Close()
		return nil
	}
	return f
}
