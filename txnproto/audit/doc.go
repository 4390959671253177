// Package audit checks what a run must guarantee besides isolation, and measures the availability
// of runs with faults. It imports no protocol, client or cluster code: package sim feeds it with
// what the programs and clients observe, and with the writes that the shards install.
//
//	operations, results, outcomes ─┬─► Ledger    reads, writes, durability, exactly-once, atomicity,
//	installed writes, final state ─┘             staleness
//	the Ledger's Demand, device totals ► CheckCosts   lower bounds on what the commits cost
//	requests, replies, outcomes ─────► Service   progress, availability
//
// docs/reference/checks.md defines the checks, and docs/concepts/model.md the metrics.
//
// # Cost bounds
//
// CheckCosts compares these totals with lower bounds. A row counts once per transaction, and all reads of a
// transaction that scans count as one row. Demand says which commits are sampled.
//
//   - CPU time: cpu-op for each row read and each row written, cpu-check for each row written, and cpu-commit for
//     each commit with writes. retry-discount reduces cpu-op only for transactions that commit in a retry.
//   - CPU time for scans: cpu-row for one shard's share of the initial rows in each transaction's longest scan.
//   - Row checks: one for each row written, unless cpu-check is 0.
//   - CPU time for messages, without faults: cpu-message at each end of a message that is a machine, from the
//     network's own count, less the messages in flight or superseded. Clients are a machine if shared-cpus names them.
//   - CPU time at followers: cpu-apply for each row written, at the followers that a majority needs.
//   - CPU time for log writes: cpu-log at a majority of replicas for each sampled commit, which the bound on CPU time
//     includes, or for each write that the disks have counted, if those are more.
//   - Stage time: the time per transaction of each stage, for each commit with writes that no leader change may
//     have interrupted. The bound on CPU time includes it.
//   - Latch time and page writes: latch and page-io for each row written, except by transactions in progress at a
//     leader change.
//   - Retry delay, with timer-slack or retry-buffer and without faults: the shortest backoff for each retry, plus
//     the slack unless there is a buffer.
//   - Page reads: page-io for each row read that misses the buffer pool.
//   - Wait for forced page writes: one page-io within each transaction that writes.
//   - Log syncs: log-syncs at a majority of replicas for each sampled commit.
//   - Log bytes: each written row at a majority of replicas.
//   - Commit latency: for each sampled commit, a log write and the round trip to the follower that completes a majority.
//
// # Outages
//
// A gap is a period in which clients need some shard, and no transaction that uses it commits or
// rolls back. A client that waits for the oracle or a service needs the cluster as a whole, which any
// commit serves. Dead clients need no shard. A gap is an outage if it meets three conditions:
//
//   - It reaches the threshold: the largest of 10 ms, 3 times the uncontended latency, twice the
//     longest gap before the first fault, and twice the third-longest gap without an interruption.
//     The last does not apply to a gap that contains an election.
//   - It contains an interruption, or lasts at least 1 s (longer on slow networks). Interruptions are
//     elections, and the start and end of any fault except slow-disk, delay, duplicate and loss
//     below 0.5.
//   - It contains an election, or is not the protocol's own stall.
//
// An own stall is a gap at most 3 times as long as a timer wait in it, which is a lock wait that ends
// with a deadlock abort or a lock timeout. A gap is not an own stall if faults that start or heal in it
// cover half of it. Own stalls, and gaps still open at the first fault, do not raise the threshold for
// a gap that contains an election.
//
// # Drops
//
// A CUSUM test finds the drops in throughput, so a random dip neither counts nor restarts the time to
// recover. A drop must start during a fault, or within 500 ms after it. Its shortfall against 70% of
// the baseline must exceed that of a 100 ms stall, and 25 transactions times the run's index of
// dispersion (the variance of its commit counts over their mean, at least 1). A fault that starts
// during a drop prolongs it. An isolated drop late in a long fault counts from its own start.
package audit

// Violation describes a failed check. The empty string means that the check passed.
type Violation string
