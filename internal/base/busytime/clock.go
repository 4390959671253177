package busytime

import "time"

// These variables are the clock of the time limits on a protocol in a file. Only a test binary changes them, and it does so
// before the first limit starts. No flag or environment variable may set them, since a submission could then outlast its limits.
var (
	// Tick returns the ticks that a limit counts. Each tick stands for the given interval, whenever it arrives.
	Tick = time.Tick
	// ChildFactor multiplies the limits that a child process enforces on itself, because no tick reaches that process.
	ChildFactor = 1.0
)
