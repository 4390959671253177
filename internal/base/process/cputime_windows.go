package process

import (
	"syscall"
	"time"
)

// CPUTime returns the user and system CPU time that this process has used.
func CPUTime() time.Duration {
	var created, exited, kernel, user syscall.Filetime
	self, _ := syscall.GetCurrentProcess() // Neither call fails for the current process.
	_ = syscall.GetProcessTimes(self, &created, &exited, &kernel, &user)
	// Filetime.Nanoseconds is for dates: it subtracts an epoch.
	ticks := func(t syscall.Filetime) int64 { return int64(t.HighDateTime)<<32 | int64(t.LowDateTime) }
	return time.Duration(ticks(kernel)+ticks(user)) * 100 * time.Nanosecond
}
