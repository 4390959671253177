package conformance

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/reports"
	"interleave/sim/spec"
	"interleave/txnproto/commit"
)

// delay is that of every link, and of an fsync, during which a crash loses a record.
const delay = 10 * time.Millisecond

const (
	cluster = "network=10ms fsync=10ms cpu-op=0s cpu-commit=0s cpu-check=0s cpu-step=0s cpu-message=0s cpu-apply=0s keys=12 placement=range distribution=uniform ops=3"
	mix     = " read=0.3 rmw=0.7"

	oneCommit = "clients=1 per-client=1 read=0 rmw=1"
	// contended also has read-only transactions, which are rare in the short runs with faults.
	contended = "clients=4 per-client=15 read=0.6 rmw=0.4 replication=quorum"
	hotRows   = "clients=6 per-client=40 read=0.5 update=0.2 rmw=0.3 think=exp:20ms replication=quorum"
	ranges    = "clients=4 per-client=25 scan=0.4 insert=0.3 rmw=0.3 workload-param=txn-shards=0 replication=quorum"
	faulty    = "clients=2 per-client=3 election-timeout=120ms rpc-timeout=60ms" + mix
)

// clusterFor returns the cluster's settings, without those that the subject's protocol fixes.
func clusterFor(subject *spec.Run) string {
	settings, fixed := cluster, subject.Design().FixedSettings()
	if fixed["shards"] == "" {
		settings += " shards=3"
	}
	if fixed["pipeline"] == "" {
		settings += " pipeline=true"
	}
	return settings + " workload-param=txn-shards=" + strconv.Itoa(shardsOf(subject))
}

// shardsOf returns the number of shards that each transaction accesses.
func shardsOf(subject *spec.Run) int {
	if subject.Design().FixedSettings()["shards"] == "" {
		return 3
	}
	return min(subject.Shards, 3)
}

// controllers are what a commit protocol runs under, each with what it needs from that protocol.
var controllers = []string{
	"protocol=2pl-waitdie",                       // locks
	"protocol=2pl-woundwait write-path=buffered", // waits and wounds during the commit
	"protocol=occ",                               // no votes; reads are protected until the decision
	"protocol=tictoc write-path=buffered",        // a timestamp from merged ballots
	"protocol=ssi",                               // merged ballots, and a timestamp from the counter
	"protocol=si timestamps=clock",
	"protocol=si timestamps=oracle write-path=buffered",
}

// fault is a fault plan in which T stands for the time of a step.
type fault struct {
	name        string
	plan        string
	first, last int // steps
	stride      int // above 1, several controllers take turns at the steps
}

// faultsOf returns the faults for a subject whose commit takes the given number of steps.
func faultsOf(subject *spec.Run, steps int) []fault {
	faults := []fault{
		{"crash of a coordinator's leader", "crash:leader0@T+150ms", 1, steps, 1},
		{"crash of a participant's leader", "crash:leader2@T+150ms", 1, steps, 1},
		{"crash of both leaders", "crash:leader0@T+150ms,crash:leader2@T+150ms", 1, steps, 2},
		{"partition of a coordinator's leader", "partition:leader0/nodes@T+150ms", 1, steps, 6},
		{"death of a client", "client-death:c0@T+200ms", 1, steps, 6},
		{"loss of all messages", "loss=1:all@T+20ms", 1, steps, 4},
		{"duplication of all messages", "duplicate=1:all@T+200ms", 1, steps, 20},
		// The first commits abort: s2 loses its branches, and its next leader votes no, long after s3 has
		// prepared. The RPC timeout lets the coordinators wait for that vote. It can arrive, and the abort
		// be logged, in the steps given.
		{"crash of a participant's leader during an abort", "crash:leader1@45ms+10ms,crash:leader2@T+150ms rpc-timeout=400ms", 24, 44, 1},
	}
	if shardsOf(subject) < 3 {
		faults = slices.DeleteFunc(faults, func(f fault) bool { return strings.Contains(f.plan, "leader2") })
	}
	services := subject.Design().Services()
	if subject.Design().FixedSettings() != nil && subject.Design().HasOracle() {
		services = append(slices.Clip(services), commit.ServiceType{Name: "oracle", Count: 1})
	}
	for _, t := range services {
		if t.Count > 0 {
			first := commit.ServiceNames([]commit.ServiceType{t})[0]
			faults = append(faults, fault{"crash of the service " + first, "crash:service=" + first + "@T+150ms", 1, steps, 1})
		}
	}
	return faults
}

// planAt returns the plan that starts halfway through a step. Step 1 begins when the clients do.
func (f fault) planAt(step int) string {
	return strings.ReplaceAll(f.plan, "@T", "@"+(time.Duration(step)*delay-delay/2).String())
}

// afterReply is the number of steps that a commit may continue after its client has the outcome: a
// participant's log write and its acknowledgement.
const afterReply = 4 + 1

// stepsOf returns the number of steps that the only transaction of a run takes.
func stepsOf(alone *reports.Result) int {
	return int(time.Duration(alone.Latency.MaxNS).Round(delay)/delay) + afterReply
}
