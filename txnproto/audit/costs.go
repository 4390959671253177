package audit

import (
	"slices"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// Hardware is the configuration that the costs of a Demand follow from.
type Hardware struct {
	CPUOp      []rng.Dist    // by class
	CPURow     time.Duration // for each row of a scan
	Shards     uint64        // that a scan may be divided among
	CPUCommit  rng.Dist
	CPUCheck   time.Duration
	CPUMessage time.Duration // at each end of a message that is a machine
	CPUApply   time.Duration // for each row, at each follower
	CPULog     time.Duration // for each log write
	Latch      time.Duration // held for each row that is written
	// Stages is the sum of the times per transaction of the protocol's single-threaded stages.
	Stages time.Duration

	RetryDiscount float64       // the fraction of CPUOp that a retry may save
	RetryDelay    time.Duration // the least time between an abort and its retry

	PageIO     rng.Dist
	BufferHits float64
	ForcePages bool // pages are written before the commit

	Fsync      rng.Dist
	LogSyncs   uint64 // per log write; 0 means 1
	ValueBytes int
	Replicas   int // of each shard
	// QuorumLink has the latencies to and from the follower that completes a majority, for the leader to
	// which that is nearest. They are zero with one replica.
	QuorumLink [2]rng.Dist

	// MessageEnds is how often the network has seen a machine send or receive a message that costs CPU time.
	MessageEnds uint64
	// SyncedWrites is how many writes the log disks have seen. A log write counts once for each of its syncs.
	SyncedWrites uint64
	// Followers is the least number of followers that receive each row that is written.
	Followers int

	// Interrupted is the number of transactions whose page writes or stages a leader change may have cut short.
	Interrupted uint64
	// Avoids has the costs that the design declares that it does not have.
	Avoids [txnproto.NumCosts]bool
}

// Charges are the totals of a run's devices.
type Charges struct {
	CPU, PageReads, PageWrites time.Duration
	Messages, Apply            time.Duration // the parts of CPU for messages, and for the rows that followers apply
	Scans                      time.Duration // the part of CPU for the rows of scans
	Log                        time.Duration // the part of CPU for log writes
	Latches                    time.Duration // for which they were held
	Stages                     time.Duration // the work of the stages' threads
	Checks                     uint64        // the controllers' own count, for which the CPUs are charged
	Syncs, LogBytes            uint64
}

// CostBound compares what was charged for something with the least that it can cost.
type CostBound struct {
	Name           string
	Unit           txnproto.CounterUnit
	Bound, Charged uint64
}

// CheckCosts derives lower bounds from d and h, and pairs them with the charges. The charges include
// aborted attempts, so a bound is tightest without contention. Bounds of 0 are omitted.
func CheckCosts(d *Demand, h *Hardware, c Charges) []CostBound {
	timed := func(name string, bound, charged time.Duration) CostBound {
		return CostBound{name, txnproto.UnitNanoseconds, uint64(bound), uint64(charged)}
	}
	written := d.RowsWritten - min(d.RowsWritten, h.Interrupted*d.MostWritten)
	checked := d.RowsWritten
	if h.CPUCheck == 0 {
		checked = 0
	}
	var reads, writes, forced randomSum
	reads.add(h.unless(txnproto.CostPageReads, d.RowsRead), term{dist: h.PageIO, zero: h.BufferHits})
	writes.add(h.unless(txnproto.CostPageWrites, written), term{dist: h.PageIO})
	if h.ForcePages { // a transaction's writes may go to several disks at once
		forced.add(h.unless(txnproto.CostPageWrites, h.unless(txnproto.CostForcedPageWrites, d.WriteCommits)), term{dist: h.PageIO})
	}
	copies := h.unless(txnproto.CostLogSync, 1+h.unless(txnproto.CostReplication, uint64(h.Replicas/2)))
	logWrites := d.Samples * copies
	all := []CostBound{
		timed("CPU time", h.cpuTime(d)+time.Duration(logWrites)*h.CPULog, c.CPU),
		timed("CPU time for scans", h.scanTime(d), c.Scans),
		{"row checks", txnproto.UnitCount, h.unless(txnproto.CostCheckCPU, checked), c.Checks},
		timed("CPU time for messages", time.Duration(h.MessageEnds)*h.CPUMessage, c.Messages),
		timed("CPU time at followers", time.Duration(h.unless(txnproto.CostReplication, d.RowsStored)*uint64(h.Followers))*h.CPUApply, c.Apply),
		timed("CPU time for log writes", time.Duration(max(logWrites, h.SyncedWrites/h.syncs()))*h.CPULog, c.Log),
		timed("stage time", h.stageTime(d), c.Stages),
		timed("latch time", time.Duration(written)*h.Latch, c.Latches),
		timed("retry delay", time.Duration(d.Retries)*h.RetryDelay, d.RetryDelay),
		timed("page reads", reads.lowerBound(), c.PageReads),
		timed("page writes", writes.lowerBound(), c.PageWrites),
		timed("wait for forced page writes", forced.lowerBound(), d.WriteTime),
		{"log syncs", txnproto.UnitCount, logWrites * h.syncs(), c.Syncs},
		{"log bytes", txnproto.UnitBytes, d.RowsStored * uint64(h.ValueBytes) * copies, c.LogBytes},
		timed("commit latency", h.commitLatency(d.Samples), d.SampledLatency),
	}
	return slices.DeleteFunc(all, func(b CostBound) bool { return b.Bound == 0 })
}

// unless returns n, or 0 if the design avoids the cost.
func (h *Hardware) unless(avoided txnproto.Cost, n uint64) uint64 {
	if h.Avoids[avoided] {
		return 0
	}
	return n
}

func (h *Hardware) syncs() uint64 { return max(h.LogSyncs, 1) }

func (h *Hardware) cpuTime(d *Demand) time.Duration {
	var sum, retried randomSum
	for class, n := range d.Operations {
		if h.RetryDiscount > 0 && class < len(d.RetriedOperations) {
			n -= d.RetriedOperations[class]
			retried.add(h.unless(txnproto.CostOperationCPU, d.RetriedOperations[class]), term{dist: h.CPUOp[class]})
		}
		sum.add(h.unless(txnproto.CostOperationCPU, n), term{dist: h.CPUOp[class]})
	}
	sum.add(h.unless(txnproto.CostCommitCPU, d.WriteCommits), term{dist: h.CPUCommit})
	sum.add(h.unless(txnproto.CostCheckCPU, d.RowsWritten), term{dist: rng.Constant(h.CPUCheck)})
	return sum.lowerBound() + time.Duration(float64(retried.lowerBound())*(1-h.RetryDiscount)) + h.stageTime(d)
}

// scanTime bounds the time for the rows of scans. A shard pays for an estimate of its rows, so the bound counts only one
// shard's even share of each scan, rounded down.
func (h *Hardware) scanTime(d *Demand) time.Duration {
	shards := max(h.Shards, 1)
	rounding := min(d.Scans*(shards-1), d.RowsScanned)
	return time.Duration(h.unless(txnproto.CostOperationCPU, (d.RowsScanned-rounding)/shards)) * h.CPURow
}

// stageTime bounds the work of the stages. Every transaction that commits writes passes through each of them.
func (h *Hardware) stageTime(d *Demand) time.Duration {
	return time.Duration(d.WriteCommits-min(d.WriteCommits, h.Interrupted)) * h.Stages
}

// commitLatency bounds the total latency of n durable writes. Each waits for a round trip to a follower
// and its log write; any follower may be the fastest in each part.
func (h *Hardware) commitLatency(n uint64) time.Duration {
	var log randomSum
	followers := h.Replicas - 1
	writes := h.unless(txnproto.CostLogSync, n)
	log.add(writes*h.syncs(), term{dist: h.Fsync, minOf: followers})
	for _, latency := range h.QuorumLink {
		log.add(h.unless(txnproto.CostReplication, n), term{dist: latency, minOf: followers})
	}
	return log.lowerBound() + time.Duration(writes)*h.CPULog
}
