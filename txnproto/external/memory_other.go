//go:build !linux

package external

import (
	"os"

	"interleave/internal/base/memlimit"
)

// limitMemory and peakMemory have no means on this system.
func limitMemory(int, memlimit.Bytes)            {}
func peakMemory(*os.ProcessState) memlimit.Bytes { return 0 }
