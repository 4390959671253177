//go:build !unix && !windows

package process

import "time"

// CPUTime returns 0, because WebAssembly has no CPU clock.
func CPUTime() time.Duration { return 0 }
