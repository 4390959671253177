package wire

import "time"

// Part is a component of a request's latency. The parts of a committed request sum
// to its latency exactly.
type Part uint8

// The parts, in the order in which reports show them.
const (
	PartNetwork      Part = iota // messages between client and nodes
	PartCPUQueue                 // waiting for a CPU
	PartCPUService               // CPU service time
	PartLockWait                 // any wait that concurrency control imposed
	PartDisk                     // the leader's own log write of the commit record, including its time at the CPUs
	PartReplication              // the further wait until a majority has the commit record, and delays due to failover
	PartCommit                   // any time in the commit protocol that no other component counts
	PartBackoff                  // backoff between attempts
	PartAdmission                // waiting for a free session or for admission
	PartThink                    // pauses of the program inside the transaction
	PartLostAttempts             // attempts that aborted, including their lock waits
	PartTimestamp                // round trips to the timestamp oracle, and waits for a clock to reach a timestamp
	PartDataDisk                 // waiting for data disks, and reading or writing pages
	NumParts
)

var partNames = [NumParts]string{
	"network", "cpu_queue", "cpu_service", "lock_wait", "disk", "replication",
	"commit_protocol", "backoff", "admission", "think", "lost_attempts", "timestamp", "data_disk",
}

// String returns the part's name in reports.
func (p Part) String() string { return partNames[p] }

// Parts is a latency, broken down by Part. Where shards work in parallel, it has the parts of the shard that finishes
// last. In a commit, the coordinator's own steps count in full, and the other shards add only the time that remains.
type Parts [NumParts]time.Duration

// Sum returns the total latency.
func (p *Parts) Sum() time.Duration {
	var s time.Duration
	for _, d := range p {
		s += d
	}
	return s
}

// Add adds each component of q to p.
func (p *Parts) Add(q *Parts) {
	for i, d := range q {
		p[i] += d
	}
}
