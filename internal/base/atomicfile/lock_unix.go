//go:build linux || darwin || freebsd || netbsd || openbsd || dragonfly

package atomicfile

import (
	"errors"
	"os"
	"syscall"
)

// The system calls of lock. Tests interleave another process before each.
var (
	openFile = os.OpenFile
	flock    = syscall.Flock
)

func lock(path string, wait bool) (*os.File, error) {
	f, err := openFile(path, os.O_RDWR, 0)
	if errors.Is(err, syscall.EISDIR) {
		f, err = os.Open(path)
	}
	if err != nil {
		return nil, err
	}
	how := syscall.LOCK_EX
	if !wait {
		how |= syscall.LOCK_NB
	}
	for err = syscall.EINTR; errors.Is(err, syscall.EINTR); {
		err = flock(int(f.Fd()), how)
	}
	// If path was renamed or removed before the lock was granted, a new file of that name has its own lock.
	outdated := err == nil && !wait && !hasName(f, path)
	if outdated || errors.Is(err, syscall.EWOULDBLOCK) {
		err = ErrLocked
	}
	if err != nil {
		_ = f.Close()
		return nil, err
	}
	return f, nil
}

func hasName(f *os.File, path string) bool {
	held, errHeld := f.Stat()
	named, errNamed := os.Stat(path)
	return errHeld == nil && errNamed == nil && os.SameFile(held, named)
}
