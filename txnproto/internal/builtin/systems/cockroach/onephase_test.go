package cockroach_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
)

func explain(t *testing.T, settings string) sim.ExplainCounts {
	t.Helper()
	n, err := sim.Explain(t.Context(), runOf(t, "ops=2 "+settings))
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func messages(r *reports.Result, kind string) uint64 {
	for _, m := range r.Resources.Messages {
		if m.Kind == kind {
			return m.Count
		}
	}
	return 0
}

// TestCommitPaths counts what a transaction on two rows takes. Each read is a round trip.
func TestCommitPaths(t *testing.T) {
	type counts struct {
		roundTrips         float64
		logWrites, entries int
	}
	const oneShard, twoShards = "shards=1 ", "shards=2 workload-param=txn-shards=2 "
	for settings, want := range map[string]counts{
		oneShard + "update=1": {1, 1, 1},
		oneShard + "rmw=1":    {2 + 1, 1, 1},
		oneShard + "update=1 param=parallel-commit=false": {1, 1, 1},
		oneShard + "update=1 " + immediate:                {2 + 1, 1, 2 + 1},
		// Two intents, the staging record, the commit and a resolution.
		twoShards + "update=1":                             {1, 1, 5},
		twoShards + "update=1 param=parallel-commit=false": {2, 2, 4},
	} {
		n := explain(t, settings)
		if got := (counts{n.RoundTrips, n.LogWrites, n.LogEntries}); got != want {
			t.Errorf("%s: got %+v, want %+v", settings, got, want)
		}
	}
}

// The anchor's intents and its staging record are one Raft command in CockroachDB, so they share a sync.
func TestParallelCommitTakesOneSync(t *testing.T) {
	if n := explain(t, "replicas=1 fsync=10ms shards=2 workload-param=txn-shards=2 update=1"); n.Latency.Truncate(time.Millisecond) != 10*time.Millisecond {
		t.Errorf("latency %v, want one sync of 10 ms", n.Latency)
	}
}

func TestOnePhaseWritesAreCharged(t *testing.T) {
	const settings = "shards=1 update=1 "
	base := explain(t, settings+"cpu-op=1ms")
	if got := explain(t, settings+"cpu-op=4ms").CPU - base.CPU; got != 2*3*time.Millisecond {
		t.Errorf("3 ms more for each of two writes add %v of CPU time", got)
	}
	if got := explain(t, settings+"workload-param=value-bytes=1000000").Log; got <= base.Log {
		t.Errorf("large rows take %v to log, and small ones %v", got, base.Log)
	}
	r := run(t, settings+"ops=2 page-io=10ms clients=1 requests=20 extend=none")
	if i := slices.IndexFunc(r.Costs, func(b result.CostBound) bool { return b.Name == "page writes" }); i < 0 || r.Costs[i].Charged < r.Committed*uint64(20*time.Millisecond) {
		t.Errorf("%d commits of two rows cost %+v", r.Committed, r.Costs)
	}
}

// Without reads, the leaseholder moves a pushed commit forward by itself: CockroachDB's server-side refresh.
func TestPushedBlindWritesTakeOnePhase(t *testing.T) {
	r := run(t, "shards=1 keys=4 ops=2 update=1 clients=8 requests=200 extend=none")
	if c := r.ProtocolExtra; c["pushed-writes"] == 0 || c["one-phase-commits"] < r.Committed || c["intent-time"] > 0 || r.AbortedAttempts > 0 {
		t.Errorf("%d commits, counters %v, aborts %v: want pushed writes, all in one phase", r.Committed, c, r.Aborts)
	}
}

func TestPushedCommitFallsBack(t *testing.T) {
	for _, shards := range []string{"shards=1", "shards=3"} {
		r := run(t, shards+" keys=30 ops=3 read=0.6 update=0.4 clients=8 requests=300 extend=none param=push-delay=5ms")
		c := r.ProtocolExtra
		if c["one-phase-commits"] == 0 || c["pushed-batches"] == 0 || c["intent-time"] == 0 || messages(r, "end-txn") == 0 || r.Aborts["validation"] == 0 {
			t.Errorf("%s: counters %v, aborts %v: want one-phase commits, and refreshes that succeed and fail", shards, c, r.Aborts)
		}
	}
}

// Each transaction stages its record while its other write waits for the other's intent. Only status
// recovery can abort it.
func TestDeadlockOfStagedTransactions(t *testing.T) {
	r := run(t, "shards=2 keys=4 ops=2 workload-param=txn-shards=2 update=1 clients=4 think=exp:20ms network=exp:1ms requests=400 extend=none param=push-delay=20ms")
	if r.Aborts["deadlock"] == 0 || len(r.Aborts) > 1 || r.ProtocolExtra["status-recoveries"] == 0 {
		t.Errorf("aborts %v, counters %v: want only deadlocks, broken by status recovery", r.Aborts, r.ProtocolExtra)
	}
}

// TestAmbiguousCommit interrupts a single transaction. Its writes arrive at 10 ms, reach the followers at
// 20 ms, and are answered at 30 ms. It must be retried if and only if one of them was lost.
func TestAmbiguousCommit(t *testing.T) {
	const settings = free + "ops=2 update=1 clients=1 per-client=1 replication=raft network=10ms election-timeout=200ms rpc-timeout=100ms "
	const oneShard, twoShards = "shards=1 fault=", "shards=2 workload-param=txn-shards=2 fault="
	for fault, lost := range map[string]bool{
		oneShard + "crash:leader0@5ms+1s":           true,
		oneShard + "partition:leader0/nodes@5ms+1s": true,
		oneShard + "crash:leader0@25ms+1s":          false,
		oneShard + "client-death:c0@15ms+1s":        false,
		oneShard + "duplicate=1:all@0s+1s":          false,
		twoShards + "crash:leader0@5ms+1s":          true,
		twoShards + "crash:leader1@5ms+1s":          true,
		twoShards + "crash:leader0@25ms+1s":         false,
		twoShards + "crash:leader1@25ms+1s":         false,
		twoShards + "client-death:c0@15ms+1s":       false,
		twoShards + "duplicate=1:all@0s+1s":         false,
	} {
		if r := run(t, settings+fault); r.Committed != 1 || (r.AbortedAttempts > 0) != lost {
			t.Errorf("%s: %d commits, aborts %v; want one commit, and a retry: %t", fault, r.Committed, r.Aborts, lost)
		}
	}
}

// A pusher with priority starts status recovery at once, so its query can overtake a write. That write must
// then fail.
func TestRecoveryPreventsLateWrite(t *testing.T) {
	r := run(t, "replicas=1 fsync=0s shards=2 keys=8 classes=low:2:ops=2,update=1;high:1:ops=2,update=1 priority=high=1 "+
		"clients=8 think=exp:20ms network=exp:2ms requests=1500 extend=none")
	if r.ProtocolExtra["status-recoveries"] == 0 || r.Aborts["wounded"] == 0 {
		t.Errorf("counters %v, aborts %v: want recoveries that abort", r.ProtocolExtra, r.Aborts)
	}
}

// After a timeout, the rollback can overtake the one-phase commit, which must then fail.
func TestRollbackPreventsLateCommit(t *testing.T) {
	r := run(t, "replication=raft replicas=1 fsync=0s shards=1 keys=1000 ops=2 read=0.5 update=0.5 clients=32 election-timeout=500ms "+
		"rpc-timeout=20ms duration=3s backoff-max=1ms fault=delay=35ms:clients/nodes@0s+3s seed=2")
	if r.Aborts["rpc-timeout"] == 0 || r.ProtocolExtra["one-phase-commits"] == 0 {
		t.Errorf("counters %v, aborts %v: want timeouts and one-phase commits", r.ProtocolExtra, r.Aborts)
	}
}

func TestDepartures(t *testing.T) {
	const short = "clients=8 requests=200 extend=none param=push-delay=5ms "
	phrases := map[string]string{
		"release": "before its resolution", "pushed": "pushed commit", "restart": "restarts", "failover": "leader change", "pipelining": "pipelining=false",
	}
	for settings, want := range map[string][]string{
		short + "keys=10000000":                                             nil,
		short + "keys=10000000 param=pipelining=false":                      nil, // it selects one-phase=false
		short + "keys=10000000 param=pipelining=false param=one-phase=true": {"pipelining"},
		short + immediate + "keys=10000000 param=pipelining=false":          nil,
		short + "shards=1 keys=4 ops=2 update=1":                            nil,
		short + immediate + "keys=8 ops=2 update=1":                         {"release"},
		short + "shards=1 keys=30 ops=3 read=0.6 update=0.4":                {"pushed", "restart"},
		"keys=10000000 clients=4 replication=raft election-timeout=50ms rpc-timeout=20ms duration=300ms fault=crash:leader0@20ms+200ms": {"failover"},
	} {
		notes := strings.Join(run(t, settings).Notes, "\n")
		var got []string
		for _, name := range slices.Sorted(maps.Keys(phrases)) {
			if strings.Contains(notes, phrases[name]) {
				got = append(got, name)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: departures %v, want %v:\n%s", settings, got, want, notes)
		}
	}
}
