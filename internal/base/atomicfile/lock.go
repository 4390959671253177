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

// TryLock is Lock for a file that nobody else holds, and nil otherwise. It also fails if path was
// renamed or removed before the lock was granted: a new file of that name has its own lock.
func TryLock(path string) *os.File {
	f := locked(path, syscall.LOCK_EX|syscall.LOCK_NB)
	if f == nil {
		return nil
	}
	held, errHeld := f.Stat()
	named, errNamed := os.Stat(path)
	if errHeld != nil || errNamed != nil || !os.SameFile(held, named) {
		_ = f.Close()
		return nil
	}
	return f
}

// The system calls of locked. Tests interleave another process before each.
var (
	openFile = os.OpenFile
	flock    = syscall.Flock
)

func locked(path string, how int) *os.File {
	f, err := openFile(path, os.O_RDWR, 0)
	if errors.Is(err, syscall.EISDIR) {
		f, err = os.Open(path)
	}
	if err != nil {
		return nil
	}
	for err = syscall.EINTR; errors.Is(err, syscall.EINTR); {
		err = flock(int(f.Fd()), how)
	}
	if err != nil {
		_ = f.Close()
		return nil
	}
	return f
}
