//go:build unix

package external

import (
	"os"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// newPipe returns a blocking pipe. One from os.Pipe would also wake the thread of Go's poller for every line.
func newPipe() (r, w *os.File, _ error) {
	syscall.ForkLock.RLock() // No other child may inherit it before it is marked.
	defer syscall.ForkLock.RUnlock()
	var ends [2]int
	if err := syscall.Pipe(ends[:]); err != nil {
		return nil, nil, os.NewSyscallError("pipe", err)
	}
	syscall.CloseOnExec(ends[0])
	syscall.CloseOnExec(ends[1])
	return os.NewFile(uintptr(ends[0]), "|0"), os.NewFile(uintptr(ends[1]), "|1"), nil
}

func isReadable(pipe *os.File) bool { return becomesReady(pipe, unix.POLLIN, 0) }

// isBlocked reports whether the reader of an output has stopped, as a pager does. It waits for one that is only behind.
func isBlocked(output *os.File) bool {
	return !becomesReady(output, unix.POLLOUT, 100*time.Millisecond)
}

func becomesReady(file *os.File, event int16, within time.Duration) bool {
	ready, err := unix.Poll([]unix.PollFd{{Fd: int32(file.Fd()), Events: event}}, int(within.Milliseconds()))
	return ready > 0 || err != nil
}

// realTime reads the system's clock. On hashicorp/raft, package time has only a virtual one.
func realTime() time.Duration {
	var now syscall.Timeval
	_ = syscall.Gettimeofday(&now) // It fails only for an invalid address.
	return time.Duration(now.Nano())
}
