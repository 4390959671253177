package external

import (
	"fmt"
	"os"
	"unsafe"

	"golang.org/x/sys/unix"
)

// newSharedBuffer returns nil if the system refuses one.
func newSharedBuffer() *sharedBuffer {
	fd, err := unix.MemfdCreate("interleave", unix.MFD_CLOEXEC)
	if err != nil {
		return nil
	}
	var memory []byte
	if err = unix.Ftruncate(fd, bufferBytes); err == nil {
		memory, err = unix.Mmap(fd, 0, bufferBytes, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED)
	}
	if err != nil {
		_ = unix.Close(fd)
		return nil
	}
	return &sharedBuffer{
		bufferLayout: (*bufferLayout)(unsafe.Pointer(&memory[0])),
		path:         fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), fd),
		free:         func() { _, _ = unix.Munmap(memory), unix.Close(fd) },
	}
}

func yieldCPU() { unix.RawSyscallNoError(unix.SYS_SCHED_YIELD, 0, 0, 0) }
