// Package busytime measures the time that a process and its descendants take, without the time in which they wait for a CPU or are
// suspended. A limit on it therefore does not depend on the machine's load. Only Linux tells the two apart.
package busytime

import "time"

// usage is that of a process and its descendants.
type usage struct {
	cpu time.Duration // so far
	// isHeldUp is set if a thread wants to run, waits for a disk, or is suspended.
	isHeldUp bool
}

// Meter follows one process. Its first interval begins when the process starts.
type Meter struct {
	Pid int
	cpu time.Duration
}

// Charge returns the part of the interval since the last call that is the process's own.
func (m *Meter) Charge(elapsed time.Duration) time.Duration { return m.charge(usageOf(m.Pid), elapsed) }

// charge counts CPU time and sleep. Two processes that poll for each other count once, since they poll only on an idle machine.
func (m *Meter) charge(now usage, elapsed time.Duration) time.Duration {
	used := max(0, now.cpu-m.cpu)
	m.cpu = now.cpu
	if !now.isHeldUp && used < elapsed/10 { // A sample can miss two processes that take turns.
		return elapsed
	}
	return min(used, elapsed)
}
