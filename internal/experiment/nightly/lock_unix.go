//go:build linux || darwin || freebsd || netbsd || openbsd || dragonfly

package nightly

import (
	"errors"
	"fmt"
	"os"
	"syscall"
)

const executableSuffix = ""

// lockFile holds an exclusive lock until the file is closed or the process ends.
func lockFile(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o666)
	if err != nil {
		return nil, err
	}
	if err = syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err == nil {
		return f, nil
	}
	_ = f.Close()
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return nil, errLocked
	}
	return nil, fmt.Errorf("cannot lock: %w: want a file system with file locks", err)
}
