// Package station models queueing stations as state machines on the event loop. A CPU has identical
// servers that share one FIFO queue. A Disk is a log disk with group commit.
//
// This package is part of the simulator's implementation, and its API is kept for compatibility. To
// configure CPUs and disks, use settings such as "cpus" and "fsync" of [interleave/sim/spec].
//
// Both keep statistics for a window of time. ResetStats starts a window, and Stats returns its statistics
// up to the current time. Work that crosses a boundary of the window counts only with the part inside it,
// so utilization never exceeds 1.
package station
