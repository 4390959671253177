package why

import (
	"cmp"
	"slices"
	"time"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// Cost is a group of the components of latency. Components that trade against each other, as lock waits and backoff do, are in
// the same group.
type Cost string

// The costs.
const (
	Conflicts  Cost = "conflicts"
	Ordering   Cost = "ordering" // the waits for a batch to close, and for the transactions that precede in its order
	RoundTrips Cost = "round-trips"
	Commit     Cost = "commit" // including the log and its replication
	Clocks     Cost = "clocks" // including the round trips to a timestamp oracle
	CPU        Cost = "cpu"
	DataDisks  Cost = "data-disks"
	Queueing   Cost = "queueing" // before admission
	Thinking   Cost = "thinking"
)

var costOfPart = [wire.NumParts]Cost{
	wire.PartLockWait: Conflicts, wire.PartBackoff: Conflicts, wire.PartLostAttempts: Conflicts,
	wire.PartNetwork: RoundTrips,
	wire.PartDisk:    Commit, wire.PartReplication: Commit, wire.PartCommit: Commit,
	wire.PartTimestamp: Clocks,
	wire.PartCPUQueue:  CPU, wire.PartCPUService: CPU,
	wire.PartDataDisk:  DataDisks,
	wire.PartAdmission: Queueing,
	wire.PartThink:     Thinking,
}

// Share is the part that one cost has in a latency, or in a difference of two latencies.
type Share struct {
	Cost  Cost
	Time  time.Duration // per request; negative in a gap if the leader pays more
	Share float64
}

// IsNotable reports whether the share is large enough to be mentioned.
func (s Share) IsNotable() bool { return s.Share >= 0.1 }

// Total returns the time of all shares.
func Total(shares []Share) (total time.Duration) {
	for _, s := range shares {
		total += s.Time
	}
	return total
}

// CostsOf divides the mean latency of a row, with the largest share first. If the row's metric is that of one class, so is the latency.
func CostsOf(v *rank.Variant) []Share { return withShares(addCosts(nil, v, 1)) }

// GapOf divides the time that a request of the rival takes longer than one of the leader, with the largest share first. It returns
// nil unless the rival has the higher mean latency. In a closed loop with equal clients, that also explains the gap in throughput.
func GapOf(p Pair) []Share {
	leader, rival := Total(CostsOf(p.Leader)), Total(CostsOf(p.Rival))
	if rival <= leader || rank.Negligible(metric.Time, float64(leader), float64(rival)) {
		return nil
	}
	return withShares(addCosts(addCosts(nil, p.Rival, 1), p.Leader, -1))
}

// addCosts adds the mean time of each cost of v to shares or, if sign is -1, subtracts it.
func addCosts(shares []Share, v *rank.Variant, sign time.Duration) []Share {
	var sum wire.Parts
	var committed uint64
	for _, r := range v.Runs {
		if k := cmp.Or(r.MeasuredClass(v.By.Metric().Class), r.MeasuredClass(metric.All)); k != nil {
			sum.Add((*wire.Parts)(&k.Breakdown))
			committed += k.Committed
		}
	}
	for part, cost := range costOfPart {
		if sum[part] == 0 {
			continue
		}
		if wire.Part(part) == wire.PartLockWait && ordersInBatches(v.Runs[0]) {
			cost = Ordering
		}
		at := slices.IndexFunc(shares, func(s Share) bool { return s.Cost == cost })
		if at < 0 {
			at = len(shares)
			shares = append(shares, Share{Cost: cost})
		}
		shares[at].Time += sign * sum[part] / time.Duration(max(committed, 1))
	}
	return shares
}

// ordersInBatches reports whether the protocol has a sequencer, or counts batches. Its requests then wait even without
// conflicts, and the engine records that as a lock wait.
func ordersInBatches(r *result.Result) bool {
	return r.ProtocolExtra["batches"] > 0 || runset.HasSequencer(r)
}

// withShares completes and sorts shares that have only their times.
func withShares(shares []Share) []Share {
	total := Total(shares)
	for i := range shares {
		shares[i].Share = stats.Ratio(shares[i].Time, total)
	}
	slices.SortStableFunc(shares, func(a, b Share) int { return cmp.Compare(b.Time, a.Time) })
	return shares
}
