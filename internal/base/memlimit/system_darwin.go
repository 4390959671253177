package memlimit

import (
	"encoding/binary"
	"syscall"
)

// system allows twice the physical memory: macOS compresses pages and adds swap on demand.
func system() Limit {
	raw, err := syscall.Sysctl("hw.memsize")
	if err != nil {
		return unlimited
	}
	var size [8]byte
	copy(size[:], raw) // Sysctl drops a trailing zero byte
	return fixed("system memory", 2*Bytes(binary.LittleEndian.Uint64(size[:])))
}
