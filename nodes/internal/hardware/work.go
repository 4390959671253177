package hardware

import "time"

// Work is what a node's processor and disk time was spent on.
type Work struct {
	// By what became of the attempt: it committed, it was aborted, or its program rolled
	// it back.
	UsefulCPU, WastedCPU, UsefulDisk, WastedDisk time.Duration
	RolledBackCPU, RolledBackDisk                time.Duration
	UsefulPages, WastedPages, RolledBackPages    time.Duration // of data disks
	// PageReads and PageWrites are the time given to the data disks, whatever became of the attempt.
	PageReads, PageWrites time.Duration
	// LostCPU went to messages that were lost with the node or reached it when it no
	// longer led their shard.
	LostCPU time.Duration
	// SharedCPU was for no attempt alone: what controllers do between them.
	SharedCPU time.Duration
	// MessageCPU was spent on the messages of transactions, ReplicationCPU on those of replication, and ApplyCPU by
	// followers on applying log entries. None of them is attributed to attempts.
	MessageCPU, ReplicationCPU, ApplyCPU time.Duration
	// LogCPU was spent on log writes, as a leader or a follower. It is not attributed to attempts either.
	LogCPU time.Duration
	// ControlCPU is the time of concurrency control. It is also part of the totals by attempt, or of SharedCPU.
	ControlCPU time.Duration
	// ScanCPU is the time for the rows of scans. It is also part of the totals by attempt.
	ScanCPU time.Duration
	// PendingCPU is by how much the time spent on what is not over has grown; below 0
	// where it has shrunk.
	PendingCPU time.Duration
}

// CPU is all the processor time.
//
// Invariant: it is how long the processors were busy, unless the node shares them.
func (w *Work) CPU() time.Duration {
	return w.UsefulCPU + w.WastedCPU + w.RolledBackCPU + w.LostCPU + w.SharedCPU + w.PendingCPU + w.MessageCPU + w.ReplicationCPU + w.ApplyCPU + w.LogCPU
}

// Add adds the work of another node.
func (w *Work) Add(other Work) {
	w.UsefulCPU += other.UsefulCPU
	w.WastedCPU += other.WastedCPU
	w.RolledBackCPU += other.RolledBackCPU
	w.LostCPU += other.LostCPU
	w.SharedCPU += other.SharedCPU
	w.MessageCPU += other.MessageCPU
	w.ReplicationCPU += other.ReplicationCPU
	w.ApplyCPU += other.ApplyCPU
	w.LogCPU += other.LogCPU
	w.ControlCPU += other.ControlCPU
	w.ScanCPU += other.ScanCPU
	w.PendingCPU += other.PendingCPU
	w.UsefulDisk += other.UsefulDisk
	w.WastedDisk += other.WastedDisk
	w.RolledBackDisk += other.RolledBackDisk
	w.UsefulPages += other.UsefulPages
	w.WastedPages += other.WastedPages
	w.RolledBackPages += other.RolledBackPages
	w.PageReads += other.PageReads
	w.PageWrites += other.PageWrites
}

func (w *Work) addMessage(t Traffic, d time.Duration) {
	if t == Replication {
		w.ReplicationCPU += d
	} else {
		w.MessageCPU += d
	}
}
