package etcd_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

const (
	delay = 10 * time.Millisecond
	// onlyDelays makes message delays the only cost.
	onlyDelays = " network=10ms bandwidth=0 fsync=0s cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s"
)

func run(t *testing.T, settings string) *reports.Result {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq("protocol=etcd distribution=uniform warmup=0s " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != reports.VerdictOK || r.Committed == 0 {
		t.Fatalf("%s %s, %d commits: %s", r.Verdict, r.Why, r.Committed, r.Command)
	}
	return r
}

func sent(r *reports.Result, kind string) uint64 {
	for _, m := range r.Resources.Messages {
		if m.Kind == kind {
			return m.Count
		}
	}
	return 0
}

// TestUncontended has the counts of v3_server.go and stm.go for a transaction on four keys. A request,
// a ReadIndex and a log write each take one round trip.
func TestUncontended(t *testing.T) {
	const update, read, blind = "rmw=1", "read=1", "update=1"
	for _, c := range []struct {
		client, reads, mix          string
		requests, readIndexes, logs uint64
	}{
		{"txn", "linearizable", update, 2, 1, 1},
		{"txn", "linearizable", read, 1, 1, 0},
		{"txn", "linearizable", blind, 1, 0, 1},
		{"txn", "serializable", update, 2, 0, 1},
		{"txn", "serializable", read, 1, 0, 0},
		{"stm", "linearizable", update, 5, 1, 1},
		{"stm", "linearizable", read, 5, 2, 0},
		{"stm", "linearizable", blind, 1, 0, 1},
		{"stm", "serializable", update, 5, 0, 1},
		{"stm", "serializable", read, 5, 0, 0},
	} {
		r := run(t, fmt.Sprintf("param=client=%s param=reads=%s classes=only:1:ops=4,%s", c.client, c.reads, c.mix)+
			" replication=quorum clients=1 requests=5 extend=none"+onlyDelays)
		want := 2 * delay * time.Duration(c.requests+c.readIndexes+c.logs)
		if got := time.Duration(r.Latency.MeanNS); got.Round(delay/10) != want {
			t.Errorf("%v: latency %v, want %v", c, got, want)
		}
		if got := r.Resources.LogEntries; got != c.logs*r.Committed {
			t.Errorf("%v: %d log entries for %d commits", c, got, r.Committed)
		}
	}
}

const hotKeys = " replication=quorum clients=4 keys=2 ops=2 read=0 requests=40 extend=none retry=immediate" + onlyDelays

// Entries for the same keys follow each other through the log without waiting.
func TestCommitsArePipelined(t *testing.T) {
	r := run(t, "update=1"+hotKeys)
	if got := time.Duration(r.Latency.MaxNS); got.Round(delay/10) != 4*delay || r.AbortedAttempts != 0 {
		t.Errorf("longest latency %v and %d aborts, want %v and none", got, r.AbortedAttempts, 4*delay)
	}
}

// A commit that fails takes as long as one that succeeds, and has a log entry.
func TestFailedCommitsAreReplicated(t *testing.T) {
	r := run(t, "param=reads=serializable rmw=1"+hotKeys)
	if got := time.Duration(r.AttemptLatency.MeanNS); got.Round(delay/10) != 6*delay {
		t.Errorf("an attempt takes %v, want %v", got, 6*delay)
	}
	const inFlight = 4
	if failed := r.ProtocolExtra["failed-entries"]; r.AbortedAttempts < r.Committed || failed+inFlight < r.AbortedAttempts || failed > r.AbortedAttempts+inFlight {
		t.Errorf("%d failed entries for %d aborts and %d commits", failed, r.AbortedAttempts, r.Committed)
	}
}

func TestSTMRetriesWithoutReading(t *testing.T) {
	const keys, clients = 2, 4
	r := run(t, "param=client=stm rmw=1"+hotKeys)
	if gets := sent(r, "op"); r.AbortedAttempts < 2*clients || gets > keys*(r.Committed+clients) {
		t.Errorf("%d gets for %d commits and %d aborts, want %d for each request", gets, r.Committed, r.AbortedAttempts, keys)
	}
}

// The first transaction's entry leaves the leader at 10 ms, and reaches the followers at 20 ms. The
// client repeats its txn to the next leader, which knows from its log whether that has committed.
func TestLeaderCrashDuringCommit(t *testing.T) {
	for at, aborts := range map[string]uint64{"5ms": 1, "25ms": 0} {
		r := run(t, "clients=1 read=0 update=1 duration=1500ms election-timeout=200ms rpc-timeout=50ms fault=crash:leader0@"+at+"+1s"+onlyDelays)
		if r.AbortedAttempts != aborts {
			t.Errorf("crash at %s: %d aborts, want %d", at, r.AbortedAttempts, aborts)
		}
	}
}

func TestWorkloads(t *testing.T) {
	for _, settings := range []string{
		"workload=bank keys=10", "workload=smallbank param=client=stm keys=10 retry=immediate",
		"keys=20 classes=phantoms:1:ops=4,scan=0.4,insert=0.2,delete=0.2,update=0.2",
		"keys=20 param=client=stm param=reads=serializable logic=node classes=phantoms:1:ops=4,scan=0.4,insert=0.2,delete=0.2,update=0.2",
	} {
		if r := run(t, settings+" replication=quorum clients=6 requests=100 extend=none"); r.Aborts["validation"] == 0 {
			t.Errorf("%s: no guard has failed", settings)
		}
	}
}
