package external

import (
	"os"
	"unsafe"

	"golang.org/x/sys/unix"
)

// newSharedBuffer returns nil if the system refuses one. Its size is sealed, because a child that shrank it would crash this process.
func newSharedBuffer() *sharedBuffer {
	fd, err := unix.MemfdCreate("interleave", unix.MFD_CLOEXEC|unix.MFD_ALLOW_SEALING)
	if err != nil {
		return nil
	}
	file := os.NewFile(uintptr(fd), "buffer")
	var memory []byte
	if err = file.Truncate(bufferBytes); err == nil {
		_, err = unix.FcntlInt(uintptr(fd), unix.F_ADD_SEALS, unix.F_SEAL_SHRINK|unix.F_SEAL_GROW)
	}
	if err == nil {
		memory, err = unix.Mmap(fd, 0, bufferBytes, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED)
	}
	if err != nil {
		_ = file.Close()
		return nil
	}
	return &sharedBuffer{(*bufferLayout)(unsafe.Pointer(&memory[0])), file, func() { _, _ = unix.Munmap(memory), file.Close() }}
}

func yieldCPU() { unix.RawSyscallNoError(unix.SYS_SCHED_YIELD, 0, 0, 0) }
