package external

import (
	"os"
	"syscall"

	"golang.org/x/sys/unix"

	"interleave/internal/base/memlimit"
)

// limitMemory makes the allocations of a child fail beyond a size, so that it cannot exhaust the machine.
func limitMemory(pid int, size memlimit.Bytes) {
	// This fails if the child has exited, or has a lower limit already.
	_ = unix.Prlimit(pid, unix.RLIMIT_DATA, &unix.Rlimit{Cur: uint64(size), Max: uint64(size)}, nil)
}

// peakMemory returns the largest resident size of a child that has ended.
func peakMemory(ended *os.ProcessState) memlimit.Bytes {
	if ended == nil {
		return 0
	}
	return memlimit.Bytes(ended.SysUsage().(*syscall.Rusage).Maxrss) << 10
}
