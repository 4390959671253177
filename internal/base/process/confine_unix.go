//go:build unix

package process

import (
	"errors"
	"fmt"
	"os"
	"syscall"
)

// CanConfine reports whether Confine works on this operating system.
const CanConfine = true

// Confine makes the operating system refuse this process any new file descriptor, for good. The process keeps its
// standard streams, but cannot open or create a file, list a directory or open a socket. Nor can it start a program,
// for which Go needs a pipe. On Linux, operations that take only a path, such as stat and mkdir, fail too.
//
// It guards against input that names a file, not against code that is linked into the program.
func Confine() error {
	// The runtime creates the descriptors of its poller on first use, and crashes if it cannot. A pipe is such a use.
	r, w, err := os.Pipe()
	if err == nil {
		err = errors.Join(r.Close(), w.Close(), syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{}), refusePaths())
	}
	if err != nil {
		return fmt.Errorf("confine the process: %w", err)
	}
	if f, err := os.Open(os.DevNull); err == nil {
		_ = f.Close()
		return errors.New("confine the process: the system ignores the limit on open files")
	}
	return nil
}
