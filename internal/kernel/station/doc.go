// Package station models queueing stations as state machines on the event loop. A CPU has identical
// servers that share one FIFO queue. A Disk is a log disk with group commit.
//
// Both keep statistics for a window of time. ResetStats starts a window, and Stats returns its statistics
// up to the current time. Work that crosses a boundary of the window counts only with the part inside it,
// so utilization never exceeds 1.
package station
