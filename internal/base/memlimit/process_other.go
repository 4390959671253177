//go:build !linux

package memlimit

import (
	"math/bits"
	"runtime"
)

// PerProcess returns the size of a 32-bit address space, or no limit.
func PerProcess() Limit {
	if runtime.GOARCH == "wasm" || bits.UintSize == 32 {
		return fixed("32-bit address space", 1<<32)
	}
	return unlimited
}
