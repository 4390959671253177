package memory

import (
	"runtime/debug"
	"strings"
	"syscall"
	"unsafe"
)

// Reserve grows the heap by n bytes and asks for huge pages there, for the allocations that follow.
// The pages take no memory until they are used.
func Reserve(n int) {
	var b strings.Builder // make may zero its memory, which faults in small pages
	b.Grow(n)
	b.WriteByte(0)
	_ = syscall.Madvise(wholePages(unsafe.Slice(unsafe.StringData(b.String()), n)), syscall.MADV_HUGEPAGE) // only a hint
	b.Reset()
	debug.FreeOSMemory() // or the runtime would count the pages as held, and zero them again
}

// hugePageBytes is the size of a huge page on amd64 and arm64.
const hugePageBytes = 2 << 20

// wholePages returns the part of b that covers huge pages entirely.
func wholePages(b []byte) []byte {
	skip := -uintptr(unsafe.Pointer(&b[0])) & (hugePageBytes - 1)
	b = b[min(int(skip), len(b)):]
	return b[:len(b)&^(hugePageBytes-1)]
}
