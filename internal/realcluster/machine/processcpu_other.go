//go:build !unix && !windows

package machine

import "time"

// ProcessCPU returns 0, because WebAssembly has no CPU clock.
func ProcessCPU() time.Duration { return 0 }
