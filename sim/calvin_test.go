package sim_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/txnproto/engine/wire"
)

// The expected latency of an uncontended request is calculated by hand. The request waits for the end of its epoch,
// which takes half an epoch on average, and then for its batch to be logged. The rest of the request takes as long
// as under any other protocol.
func TestCalvinUncontendedLatency(t *testing.T) {
	const epoch, requests = 10 * time.Millisecond, 2000
	settings := func(protocol string) []string {
		return []string{
			"protocol=" + protocol, "logic=client", "replication=none", "shards=1", "machines=1", "replicas=1", "clients=1", "distribution=uniform",
			"ops=4", "read=0", "update=1", "think=exponential:50ms", "cpu-op=constant:20us", "cpu-commit=constant:30us", "cpu-check=0s", "cpu-message=0s", "cpu-apply=0s",
			"fsync=constant:500us", "disk-bandwidth=0", fmt.Sprint("requests=", requests), "warmup=0s",
		}
	}
	r := runOne(t, specOf(t, settings("calvin")...)[0])
	other := runOne(t, specOf(t, settings("2pl")...)[0])
	mustBeOK(t, r)
	mustBeOK(t, other)
	each := func(p wire.Part) time.Duration { return time.Duration(r.Breakdown[p]) / time.Duration(r.Committed) }
	// The think time ends at a random point in an epoch, so the wait for the end of the epoch is uniformly
	// distributed. The tolerance is four standard errors of the mean wait.
	off := 4 * float64(epoch) / math.Sqrt(12*requests)
	if wait := each(wire.PartLockWait); math.Abs(float64(wait-epoch/2)) > off {
		t.Errorf("waits %v for its place on average, want %v within %v", wait, epoch/2, time.Duration(off))
	}
	if got, want := each(wire.PartDisk), 2*500*time.Microsecond; got != want {
		t.Errorf("disk %v, want %v: the batch and the commit", got, want)
	}
	if got, want := each(wire.PartCPUService), 4*20*time.Microsecond+30*time.Microsecond+6*time.Microsecond; got != want {
		t.Errorf("processor %v, want %v: the operations, the commit, the sequencer", got, want)
	}
	// Calvin needs one more round trip than 2pl.
	network := func(r *reports.Result) float64 {
		return float64(r.Breakdown[wire.PartNetwork]) / float64(r.Committed)
	}
	if got, want := network(r)/network(other), float64(1+4+1)/(4+1); math.Abs(got-want) > 0.02 {
		t.Errorf("%v times the messages' time of 2pl, want %v", got, want)
	}
	if mean := time.Duration(r.Latency.MeanNS); mean < epoch/2 || mean > epoch/2+3*time.Millisecond {
		t.Errorf("latency %v on average", mean)
	}
}

// The wait for the end of an epoch counts as a lock wait, both in the number of waits and in the latency
// breakdown.
func TestCalvinCountsItsWaits(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=calvin", "logic=client", "replication=quorum", "distribution=uniform", "shards=1", "clients=1", "keys=1", "ops=1", "update=1", "requests=100", "warmup=0s")[0])
	mustBeOK(t, r)
	if want := int64(r.Breakdown[wire.PartLockWait]); r.LockWaits != 100 || r.LockWaitNS != want || want == 0 || r.BlockingRatio != 0.5 || len(r.HottestKeys) != 0 {
		t.Errorf("%d waits of %d ns, blocking ratio %v, hot keys %v; want 100 of %d ns, 0.5, none", r.LockWaits, r.LockWaitNS, r.BlockingRatio, r.HottestKeys, want)
	}
	r = runOne(t, specOf(t, "protocol=calvin", "logic=client", "replication=quorum", "distribution=zipfian", "requests=200", "keys=50", "scan=0.1", "insert=0.1", "warmup=0s")[0])
	mustBeOK(t, r)
	if part := int64(r.Breakdown[wire.PartLockWait]); r.LockWaitNS < part {
		t.Errorf("%d ns of waits, and %d ns in the latencies", r.LockWaitNS, part)
	}
}

// If a workload inserts and deletes rows in ranges that other transactions scan, its attempts may abort, but only for
// stale reconnaissance or a constraint violation.
func TestCalvinAbortsAtClients(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=calvin", "logic=client", "replication=quorum", "clients=16", "requests=200", "keys=60", "distribution=uniform", "ops=4",
		"scan=0.3", "insert=0.2", "update=0.2", "workload-param=delete=0.2", "workload-param=scan-length-max=20")[0])
	mustBeOK(t, r)
	if n := r.Aborts["reconnaissance"]; n == 0 || n+r.Aborts["constraint"] != r.AbortedAttempts {
		t.Errorf("aborts %v; want some for reconnaissance and none because of others", r.Aborts)
	}
}

// The coordinator log protocol writes fewer log entries than two-phase commit.
func TestCalvinCommits(t *testing.T) {
	entries := map[string]float64{}
	for _, commit := range []string{"coordinator-log", "two-phase"} {
		r := runOne(t, specOf(t, "protocol=calvin", "logic=client", "replication=quorum", "distribution=zipfian", "keys=1000", "ops=6", "read=0", "update=1", "requests=800", "commit="+commit)[0])
		mustBeOK(t, r)
		if r.AbortedAttempts != 0 {
			t.Errorf("%s: aborts %v", commit, r.Aborts)
		}
		entries[commit] = float64(r.Resources.LogEntries) / float64(r.Committed)
	}
	// A commit at n shards takes n log entries under coordinator-log, and 2n-1 under two-phase commit, so the
	// difference is n-1. Six rows that are placed at random on three shards touch about 2.7 shards on average. The
	// expected difference is therefore about 1.7.
	if d := entries["two-phase"] - entries["coordinator-log"]; d < 1.5 || d > 2 {
		t.Errorf("entries a commit: %v", entries)
	}
}

// Calvin must pass all checks when leaders crash while transactions scan, insert and delete. The cluster has five
// nodes, so no shard has a replica on every node.
func TestCalvinSurvivesCrashes(t *testing.T) {
	for i, plan := range []string{"n1@40ms+400ms,n2@900ms+500ms", "n1@31ms+1s,n4@32ms+2s", "n3@25ms+200ms,n5@33ms+300ms", "n2@27ms+300ms,n1@600ms+1s"} {
		if !suite.Samples(t, 4, i) {
			continue
		}
		commit := []string{"coordinator-log", "two-phase"}[i%2]
		r := runOne(t, specOf(t, "protocol=calvin", "logic=client", "commit="+commit, "shards=5", "machines=5", "keys=60", "distribution=uniform", "ops=4", "clients=12", "requests=500", "warmup=10ms",
			"scan=0.2", "insert=0.2", "update=0.3", "workload-param=delete=0.1", "workload-param=scan-length-max=8", "crash="+plan, fmt.Sprint("seed=", i+1))[0])
		mustBeOK(t, r)
		for reason, n := range r.Aborts { // order: the entries are independent
			if n > 0 && !strings.Contains("leader-change rpc-timeout reconnaissance constraint", reason) {
				t.Errorf("%s: %d attempts aborted for %s", plan, n, reason)
			}
		}
		if r.Aborts["leader-change"]+r.Aborts["rpc-timeout"] == 0 {
			t.Errorf("%s: no attempt was lost: the test shows nothing", plan)
		}
	}
}

// Under Calvin, transactions acquire their locks one after another, in batch order. Only the time for a transaction's
// own locks must count as its CPU service time. The wait for the earlier transactions, half of the batch on average,
// must count as CPU queueing. Here each batch has 200 transactions, and acquiring one transaction's locks takes 30 µs
// of CPU time.
func TestCalvinLocksInTurn(t *testing.T) {
	const ops, batch, locks = 10, 200, 30 * time.Microsecond
	r := runOne(t, specOf(t, "protocol=calvin", "logic=client", "replication=quorum", "distribution=uniform", "keys=10000000", "shards=1", "cpus=64", "clients=2000", "rate=20000",
		"read=1", fmt.Sprint("ops=", ops), "cpu-op=constant:20us", "cpu-check=3us", "cpu-message=0s", "cpu-sequence=0s", "cpu-schedule=0s", "requests=3000", "warmup=100ms")[0])
	mustBeOK(t, r)
	each := func(p wire.Part) time.Duration { return time.Duration(r.Breakdown[p]) / time.Duration(r.Committed) }
	own := (1+ops)*20*time.Microsecond + locks
	if got := each(wire.PartCPUService); got > own || got < own-locks {
		t.Errorf("%v of the processor for a request, want %v: its place, its operations and its locks", got, own)
	}
	if got := each(wire.PartCPUQueue); got > batch*locks/2 || got < batch*locks/3 {
		t.Errorf("%v in the processor's queue, want nearly %v: the locks of those before it", got, batch*locks/2)
	}
}

// The expected latency under Calvin as published (logic=node) is calculated by hand. A request waits for
// the end of its epoch, is logged once, and then reads, executes and writes without further waits.
func TestCalvinAtNodes(t *testing.T) {
	const epoch, requests = 10 * time.Millisecond, 2000
	r := runOne(t, specOf(t, "protocol=calvin", "logic=node", "replication=none", "shards=1", "machines=1", "replicas=1", "clients=1",
		"distribution=uniform", "ops=4", "read=0", "rmw=1", "think=exponential:50ms", "cpu-op=constant:20us", "cpu-commit=constant:30us",
		"cpu-check=0s", "cpu-message=0s", "cpu-apply=0s", "fsync=constant:500us", "disk-bandwidth=0", fmt.Sprint("requests=", requests), "warmup=0s")[0])
	mustBeOK(t, r)
	each := func(p wire.Part) time.Duration { return time.Duration(r.Breakdown[p]) / time.Duration(r.Committed) }
	off := 4 * float64(epoch) / math.Sqrt(12*requests)
	if wait := each(wire.PartLockWait); math.Abs(float64(wait-epoch/2)) > off {
		t.Errorf("waits %v for its place on average, want %v within %v", wait, epoch/2, time.Duration(off))
	}
	if got, want := each(wire.PartDisk), 500*time.Microsecond; got != want {
		t.Errorf("disk %v, want %v: the batch", got, want)
	}
	if got, want := each(wire.PartCPUService), (4+4)*20*time.Microsecond+(6+5)*time.Microsecond; got != want {
		t.Errorf("processor %v, want %v: four reads, four writes, the sequencer, the scheduler", got, want)
	}
	if got := each(wire.PartCommit); got != 0 {
		t.Errorf("%v for a vote", got)
	}
}

// A request takes four message delays, whatever its number of operations. The request goes to a node, the node sends
// its batch to the shards, the shards exchange their rows, and the result returns to the client.
func TestCalvinMessageDelays(t *testing.T) {
	const oneWay = 20 * time.Millisecond
	r := runOne(t, specOf(t, "protocol=calvin", "logic=node", "replication=none", "shards=4", "machines=4", "clients=4", "requests=200",
		"distribution=uniform", "network=20ms", "param=calvin.epoch=1ms")[0])
	mustBeOK(t, r)
	if got := time.Duration(r.Latency.P50NS); got < 4*oneWay || got > 4*oneWay+3*time.Millisecond {
		t.Errorf("takes %v, want four ways", got)
	}
}

// A node crashes at a different time in each run, while transactions execute at their shards. The next
// leader must re-execute every transaction whose input is in the log but whose outcome is not.
func TestCalvinReexecutesAfterFailover(t *testing.T) {
	for i := range 12 {
		if !suite.Samples(t, 3, i) {
			continue
		}
		crash := fmt.Sprintf("crash=n%d@%dus+200ms", i%3+1, 600+i*1600)
		r := runOne(t, specOf(t, "protocol=calvin", "logic=node", "replication=raft", "workload=bank", "distribution=uniform", "keys=20", "clients=8",
			"requests=60", "warmup=0s", "workload-param=audit=0.2", fmt.Sprint("shards=", 1+i%4), crash)[0])
		if r.Verdict != reports.VerdictOK || r.Committed+r.RolledBack < 60 {
			t.Errorf("%s: %s %s, %d committed", crash, r.Verdict, r.Why, r.Committed)
		}
	}
}

// If rows have been inserted into or deleted from a scanned range since the reconnaissance, the
// transaction aborts at all shards.
func TestCalvinAbortsOnStaleReconnaissance(t *testing.T) {
	r := runWith(t, "protocol=calvin", "logic=node", "distribution=uniform", "keys=30", "ops=3", "read=0", "rmw=0.2", "scan=0.4", "update=0.2", "workload-param=delete=0.2",
		"workload-param=scan-length-max=10", "requests=500")
	mustBeOK(t, r)
	if r.AbortedAttempts == 0 || r.Aborts["reconnaissance"] != r.AbortedAttempts {
		t.Errorf("%d attempts aborted: %v", r.AbortedAttempts, r.Aborts)
	}
}
