package sim

import (
	"time"

	"interleave/internal/kernel/station"
	"interleave/nodes"
	"interleave/reports/result"
)

// cpuUse divides the busy time of a machine's CPUs by activity. It returns nil if they were idle.
//
// The time of a job is recorded when it is submitted, so with a growing queue the recorded activities can exceed the
// busy time. The shares are then those of their sum.
func cpuUse(w *nodes.Work, cpu station.CPUStats) *result.CPUUse {
	replication := w.ReplicationCPU + w.ApplyCPU + w.LogCPU
	recorded := w.ControlCPU + w.MessageCPU + replication
	total := max(cpu.Busy, recorded)
	if total == 0 {
		return nil
	}
	return &result.CPUUse{
		Operations: share(total-recorded, total), ConcurrencyControl: share(w.ControlCPU, total),
		Messages: share(w.MessageCPU, total), Replication: share(replication, total),
	}
}

// allMessageCPU returns the time spent on sending and receiving, for transactions and for replication.
func allMessageCPU(w *nodes.Work) time.Duration { return w.MessageCPU + w.ReplicationCPU }

// messageCPUFor estimates a node's time for the messages of the attempts that took the given CPU time. Message time is not
// attributed to attempts, so it is divided in the proportions of the time that is.
func messageCPUFor(w *nodes.Work, attempts time.Duration) time.Duration {
	return time.Duration(float64(w.MessageCPU) * share(attempts, w.UsefulCPU+w.WastedCPU+w.RolledBackCPU))
}

// usefulCPU returns the CPU time that a node spent on attempts that committed, including all replication.
func usefulCPU(w *nodes.Work) time.Duration {
	messages := w.MessageCPU - messageCPUFor(w, w.WastedCPU+w.RolledBackCPU)
	return w.UsefulCPU + messages + w.ReplicationCPU + w.ApplyCPU + w.LogCPU
}
