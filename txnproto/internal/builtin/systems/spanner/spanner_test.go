package spanner_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto/engine/wire"
)

// run simulates spanner with settings of the form NAME=VALUE.
func run(t *testing.T, settings string) *reports.Result {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq("protocol=spanner warmup=0s " + settings) {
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
	return r
}

func mustPass(t *testing.T, settings string) *reports.Result {
	t.Helper()
	r := run(t, settings)
	if r.Verdict != reports.VerdictOK || r.Committed == 0 {
		t.Fatalf("%s %s, %d commits: %s", r.Verdict, r.Why, r.Committed, r.Command)
	}
	return r
}

const (
	ms = time.Millisecond
	// alone has one client, and no costs but 10 ms for each message. A log write then takes 20 ms.
	alone = "distribution=uniform clients=1 extend=none network=10ms bandwidth=0 fsync=0s cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s "
	one   = "shards=1 ops=2 "
	two   = "shards=2 ops=2 workload-param=txn-shards=2 "
)

func mean(r *reports.Result) time.Duration { return time.Duration(r.Latency.MeanNS).Round(ms / 10) }

func part(r *reports.Result, p wire.Part) time.Duration {
	return time.Duration(r.Breakdown.Share(p) * float64(r.Latency.MeanNS)).Round(ms / 10)
}

// The counts follow from sections 4.2.1 and 4.2.2.
func TestMessageDelays(t *testing.T) {
	for settings, want := range map[string]time.Duration{
		one + "read=0 update=1": 1 + 2 + 1,               // commit, commit record, outcome
		two + "read=0 update=1": 1 + 2 + 1 + 2 + 1,       // commit, prepare record, vote, commit record, outcome
		two + "read=0 rmw=1":    2*2 + 1 + 2 + 1 + 2 + 1, // after two reads
		one + "read=1":          2 * 2,
		two + "read=1":          2 * 2,
	} {
		r := mustPass(t, alone+"replication=quorum requests=4 think=100ms "+settings)
		if mean(r) != want*10*ms || part(r, wire.PartTimestamp) != 0 {
			t.Errorf("%s: %v, of which %v is commit wait: want %d delays, which hide it", settings, mean(r), part(r, wire.PartTimestamp), want)
		}
	}
}

func TestCommitWaitOverlapsReplication(t *testing.T) {
	const logWrite = 20 * ms
	for _, epsilon := range []time.Duration{4 * ms, 10 * ms, 25 * ms} {
		r := mustPass(t, alone+one+"replication=quorum requests=4 read=0 update=1 clock-skew="+epsilon.String())
		perCommit := func(counter string) time.Duration {
			return time.Duration(r.ProtocolExtra[counter] / r.ProtocolExtra["commit-waits"]).Round(ms / 10)
		}
		exposed := max(0, 2*epsilon-logWrite)
		if got := perCommit("commit-wait-time"); got != 2*epsilon {
			t.Errorf("ε = %v: commit wait %v, want 2ε", epsilon, got)
		}
		if mean(r) != 20*ms+logWrite+exposed || part(r, wire.PartTimestamp) != exposed || perCommit("commit-wait-exposed") != exposed {
			t.Errorf("ε = %v: latency %v, timestamp wait %v, counter %v: want %v after the log write",
				epsilon, mean(r), part(r, wire.PartTimestamp), perCommit("commit-wait-exposed"), exposed)
		}
	}
}

const contended = "replication=quorum distribution=uniform clients=8 keys=12 requests=200 extend=none "

// Writers that lock nothing before they commit can deadlock only when some have prepared.
func TestPreparedTransactionsAreWounded(t *testing.T) {
	r := mustPass(t, contended+"ops=3 read=0 update=1 param=blind-writes=exclusive")
	if r.ProtocolExtra["prepared-wounds"] == 0 || len(r.Aborts) != 1 || r.Aborts["wounded"] == 0 {
		t.Errorf("%d wounds of prepared transactions, aborts %v: want some, and no other reason", r.ProtocolExtra["prepared-wounds"], r.Aborts)
	}
}

const readersAndWriters = "classes=writer:1:ops=1,update=1;reader:1:ops=2,read=1 "

func TestReadersTakeNoLocks(t *testing.T) {
	r := mustPass(t, contended+readersAndWriters)
	if reader := r.Classes[1]; reader.Name != "reader" || reader.Aborted != 0 || r.ProtocolExtra["safe-time-waits"] == 0 || r.ProtocolExtra["last-ts-reads"] == 0 {
		t.Errorf("%s: aborts %v, counters %v: want no abort, and reads that wait for safe time and that use LastTS", reader.Name, reader.Aborts, r.ProtocolExtra)
	}
}

func TestClockBound(t *testing.T) {
	const jump = "replication=raft distribution=uniform clients=4 keys=6 think=2ms duration=150ms fault=clock-jump=30ms:nodes@20ms+100ms "
	for settings, exceeded := range map[string]bool{
		contended + "clock-skew=20ms":                         false,
		contended + "clock-skew=20ms param=epsilon-ratio=0.1": true,
		jump + "param=epsilon-ratio=9":                        false, // 36 ms
		jump:                                                  true,
	} {
		r := run(t, settings+" seed=2 "+readersAndWriters)
		explained := strings.Contains(r.Why+strings.Join(r.Notes, ""), "the clock bound was exceeded")
		if exceeded && r.Verdict != reports.VerdictIsolation || !exceeded && r.Verdict != reports.VerdictOK || explained != exceeded {
			t.Errorf("%s: %s: %s; notes %q", r.Command, r.Verdict, r.Why, r.Notes)
		}
	}
}

// The commit record is durable after at most 60 ms, and a new leader is elected long before the commit
// wait of 800 ms is over. It must complete both the commit and the wait.
func TestLeaderCrashDuringCommitWait(t *testing.T) {
	for _, settings := range []string{one + "fault=crash:leader0@90ms", two + "fault=crash:leader0@90ms", two + "fault=crash:leader1@90ms"} {
		r := mustPass(t, alone+"replication=raft per-client=1 read=0 update=1 clock-skew=1ms param=epsilon-ratio=400 election-timeout=100ms rpc-timeout=50ms "+settings)
		if r.Committed != 1 || r.AbortedAttempts != 0 || mean(r) < 800*ms {
			t.Errorf("%s: %d commits after %v, aborts %v: want the first attempt to commit, after 2ε", settings, r.Committed, mean(r), r.Aborts)
		}
	}
}
