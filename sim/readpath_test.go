package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/txnproto/engine/wire"
)

const (
	delay     = 10 * time.Millisecond
	twoShards = "shards=2 workload-param=txn-shards=2 workload-param=remote=1 "
	onlyLinks = "network=10ms bandwidth=0 fsync=0s disk-bandwidth=0 cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s distribution=uniform warmup=0s "
)

// TestReadPathMessageDelays checks the latency of a transaction with two operations under each read path, in one-way
// message delays. A round trip to a leader, a round of heartbeats and a log write take two delays each.
func TestReadPathMessageDelays(t *testing.T) {
	for _, c := range []struct {
		settings string
		// The fields lease and index are the expected latencies under read-path=lease and read-path=read-index, in
		// message delays. The field heartbeat is the number of delays that read-index spends on heartbeats.
		lease, index, heartbeat int
	}{
		{"protocol=2pl shards=1 read=1", 2 + 2, 4 + 4, 4},
		{"protocol=2pl shards=1 read=1 replication=raft", 2 + 2, 4 + 4, 4},
		{"protocol=2pl shards=1 read=1 replication=none", 2 + 2, 2 + 2, 0},
		{"protocol=2pl shards=1 read=1 machines=5 replicas=5", 2 + 2, 4 + 4, 4},
		{"protocol=2pl shards=1 read=1 pipeline=true", 2, 4, 2},     // one message has both reads
		{"protocol=2pl shards=1 update=1", 2 + 2 + 4, 2 + 2 + 4, 0}, // blind writes, and a logged commit
		{"protocol=2pl shards=1 rmw=1", 4 + 4 + 4, 6 + 6 + 4, 4},    // each rmw is a read and a write
		{"protocol=occ shards=1 rmw=1 write-path=buffered", 2 + 2 + 4, 4 + 4 + 4, 4},
		{twoShards + "protocol=occ update=1 write-path=buffered", 8, 8, 0},
		{twoShards + "protocol=2pl rmw=1 commit=parallel", 4 + 4 + 6, 6 + 6 + 6, 4},
		{"protocol=occ shards=1 read=1", 2 + 2 + 2, 4 + 4 + 4, 6},    // validation is not logged
		{twoShards + "protocol=2pl read=1", 2 + 2 + 2, 4 + 4 + 4, 6}, // both shards validate in parallel
		{twoShards + "protocol=si read=1", 2 + 2, 4 + 4, 4},          // a snapshot needs no validation
		{twoShards + "protocol=2pl rmw=1", 4 + 4 + 8, 6 + 6 + 8, 4},  // two-phase commit logs at both shards
	} {
		runs := specOf(t, strings.Fields(onlyLinks+"replication=quorum clients=1 ops=2 requests=5 read-path=lease,read-index "+c.settings)...)
		lease, index := runOne(t, runs[0]), runOne(t, runs[1])
		mustBeOK(t, index)
		if got := [2]int64{lease.Latency.MeanNS, index.Latency.MeanNS}; got != [2]int64{int64(delay) * int64(c.lease), int64(delay) * int64(c.index)} {
			t.Errorf("%s: latencies are %d ns, want %d and %d delays", c.settings, got, c.lease, c.index)
		}
		if extra := index.Breakdown[wire.PartReplication] - lease.Breakdown[wire.PartReplication]; extra != 5*delay*time.Duration(c.heartbeat) {
			t.Errorf("%s: five requests wait %v longer for replication, want %d delays each", c.settings, extra, c.heartbeat)
		}
		if index.Resources.LogEntries != lease.Resources.LogEntries || messages(lease, "heartbeat") > 0 {
			t.Errorf("%s: read-index writes to the log, or a lease sends heartbeats", c.settings)
		}
	}
}

// Under read-index, a read-only participant does not log its vote, so it must confirm its leadership with a round of
// heartbeats. The test checks this through the maximum latency, in message delays. The slowest kind of transaction
// reads at one shard (4 delays) and writes at another (2). Its commit takes a round trip from the client (2), a
// prepare (2) with a round of heartbeats (2), and a log write (2). The total is 14 delays. A transaction with two
// reads or two writes takes only 12.
func TestUnloggedVoteWaitsForHeartbeats(t *testing.T) {
	r := runOne(t, specOf(t, strings.Fields(onlyLinks+twoShards+"protocol=2pl replication=quorum read-path=read-index clients=1 ops=2 read=0.5 update=0.5 requests=20")...)[0])
	if got := time.Duration(r.Latency.MaxNS).Round(time.Millisecond); got != 14*delay {
		t.Errorf("the longest latency is %v, want 14 delays", got)
	}
}

// Under read-index, concurrent reads must share rounds of heartbeats. A busy leader always has one round in progress,
// which takes four messages and 20 ms whatever the number of reads. A read cannot use the round that is in progress
// when the read arrives, so it waits for one and a half rounds on average.
func TestConcurrentReadsShareRounds(t *testing.T) {
	r := runOne(t, specOf(t, strings.Fields(onlyLinks+"protocol=2pl replication=quorum read-path=read-index shards=1 ops=1 read=1 rate=1000 clients=200 duration=1s")...)[0])
	if n := messages(r, "heartbeat"); n < 196 || n > 200 {
		t.Errorf("%d heartbeats for %d reads in one second, want about 200", n, r.Committed)
	}
	if wait := r.Breakdown[wire.PartReplication] / time.Duration(r.Committed); wait < 29*time.Millisecond || wait > 31*time.Millisecond {
		t.Errorf("a Poisson arrival waits %v, want one and a half rounds", wait)
	}
}

// The clock of the leader n1 jumps back while n1 is cut off, so n1 still trusts its lease after a successor has been
// elected. Lease reads are then stale, but reads under read-index must not be.
func TestReadIndexSurvivesABrokenLease(t *testing.T) {
	const plan = "shards=1 keys=20 ops=1 update=0.03 clients=48 think=60ms duration=700ms election-timeout=100ms rpc-timeout=20ms seed=4 warmup=100ms " +
		"fault=partition:n1/nodes@200ms,clock-jump=-300ms:n1@210ms,partition:n1/clients@380ms+25ms"
	if r := runSettings(t, plan); r.Verdict != reports.VerdictIsolation || !strings.Contains(r.Why, "G-realtime") {
		t.Errorf("with a lease the verdict is %s, want stale reads", r.Verdict)
	}
	mustBeOK(t, runSettings(t, strings.Replace(plan, "clock-jump=-300ms:n1@210ms,", "", 1)))
	r := runSettings(t, plan+" read-path=read-index")
	mustBeOK(t, r)
	if r.Aborts["leader-change"] == 0 {
		t.Errorf("aborts are %v, want the reads that waited when n1 stepped down", r.Aborts)
	}
}
