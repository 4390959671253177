package cockroach_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	_ "interleave/txnproto/internal/builtin/systems/cockroach"
)

// strict-cockroach claims more than CockroachDB does.
func init() {
	p := *txnproto.BuiltinProtocol("cockroach")
	p.Name, p.Promise = "strict-cockroach", "strict-serializable"
	txnproto.Register(&p)
}

const (
	free = "fsync=0s cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s bandwidth=0 clock-skew=0s "
	// twoWrites is one client that writes a row on each of two shards.
	twoWrites = free + "shards=2 workload-param=txn-shards=2 ops=2 read=0 update=1 clients=1 "
	// immediate sends each write when it is issued, as in the RFC on parallel commit.
	immediate = "param=one-phase=false "
)

func runOf(t *testing.T, settings string) spec.Run {
	t.Helper()
	s := spec.New()
	for _, setting := range []string{"protocol=cockroach", "distribution=uniform", "replication=quorum", "warmup=0s"} {
		if name, _, _ := strings.Cut(setting, "="); !strings.Contains(" "+settings, " "+name+"=") {
			settings = setting + " " + settings
		}
	}
	for setting := range strings.FieldsSeq(settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	return runs[0]
}

func simulate(t *testing.T, settings string) *reports.Result {
	t.Helper()
	r, err := sim.Run(t.Context(), runOf(t, settings), sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func run(t *testing.T, settings string) *reports.Result {
	t.Helper()
	r := simulate(t, settings)
	if r.Verdict != reports.VerdictOK || r.Committed == 0 {
		t.Fatalf("%s %s, %d commits: %s", r.Verdict, r.Why, r.Committed, r.Command)
	}
	return r
}

// TestLatency counts message delays. A round trip takes 2, and so does a round of consensus.
func TestLatency(t *testing.T) {
	const delay, trip, consensus = 10 * time.Millisecond, 2, 2
	for settings, want := range map[string]time.Duration{
		"":                            2*trip + trip + consensus,
		"pipeline=true":               trip + trip + consensus,
		"param=parallel-commit=false": 2*trip + trip + trip + consensus, // QueryIntent precedes EndTxn
		"param=pipelining=false":      2*(trip+consensus) + trip + consensus,
	} {
		r := run(t, immediate+twoWrites+"network=10ms requests=4 extend=none think=1s "+settings)
		if got := time.Duration(r.Latency.MeanNS); got.Round(delay/10) != want*delay {
			t.Errorf("%q: latency %v, want %d delays", settings, got, want)
		}
	}
	r := run(t, free+"shards=2 ops=2 read=1 update=0 clients=1 network=10ms requests=4 extend=none")
	if got := time.Duration(r.Latency.MeanNS); got.Round(delay/10) != 2*trip*delay {
		t.Errorf("two reads take %v, want two round trips", got)
	}
}

// TestConsensusRounds checks the summary of the RFC on parallel commit. The gateway is next to both
// leaseholders, so only consensus takes time: 32 ms from Dallas to Washington.
func TestConsensusRounds(t *testing.T) {
	const round = 32 * time.Millisecond
	for settings, want := range map[string]struct{ latency, intents float64 }{
		"":                            {1, 2},
		"param=parallel-commit=false": {2, 2},
		"param=pipelining=false":      {3, 2.5}, // the first intent lasts three rounds, the second two
	} {
		r := run(t, immediate+twoWrites+"network=five-regions nodes=3 leaders=dallas client-zones=dallas requests=10 extend=none think=1s "+settings)
		latency := float64(r.Latency.MeanNS) / float64(round)
		intents := float64(r.ProtocolExtra["intent-time"]) / float64(2*r.Committed) / float64(round)
		if latency < 0.9*want.latency || latency > 1.15*want.latency || intents < 0.85*want.intents || intents > 1.15*want.intents {
			t.Errorf("%q: latency of %.2f rounds, and intents for %.2f; want %v", settings, latency, intents, want)
		}
	}
}

const skewed = "clock-skew=200ms network=2ms clients=8 keys=12 ops=2 read=0.5 update=0.5 think=exp:100ms requests=400 extend=none "

// Within max-offset no read is stale, which run checks, but transactions on different keys are reordered.
func TestSkewReordersTransactions(t *testing.T) {
	const unrelated = "clock-skew=200ms network=2ms clients=12 keys=6 think=exp:200ms requests=600 extend=none " +
		"classes=writer:2:ops=1,update=1;reader:1:ops=4,read=1,op-think=50ms"
	if r := run(t, unrelated); r.ProtocolExtra["uncertain-reads"] == 0 || r.Aborts["uncertainty"] == 0 {
		t.Errorf("counters %v, aborts %v: want uncertain reads, and restarts", r.ProtocolExtra, r.Aborts)
	}
	// The causal reverse: W1 ends before W2 begins, and a reader sees W2 but not W1. There must be no
	// restarts, since one may miss a write that is concurrent with its first attempt.
	r := simulate(t, "protocol=strict-cockroach max-attempts=1 "+unrelated)
	if a := r.Isolation.Anomalies; r.Verdict != reports.VerdictIsolation || len(a) != 1 || a[0].Name != "G-realtime" || !strings.Contains(a[0].Cycle[0], "cycle of 3") {
		t.Errorf("as strictly serializable: %s %v, want G-realtime in a cycle of three", r.Verdict, a)
	}
}

func TestSkewBeyondMaxOffset(t *testing.T) {
	r := simulate(t, skewed+"param=max-offset=1ms")
	if r.Verdict != reports.VerdictStaleRead || !strings.Contains(r.Why, "clock bound was exceeded") || len(r.Isolation.Anomalies) > 0 {
		t.Errorf("%s %s, anomalies %v: want a stale read in a serializable history", r.Verdict, r.Why, r.Isolation.Anomalies)
	}
}

func TestConflicts(t *testing.T) {
	const hot = immediate + "clients=6 keys=8 ops=3 requests=150 extend=none param=push-delay=5ms "
	r := run(t, hot+"read=0.4 update=0.3 rmw=0.3 pipeline=true")
	for _, name := range []string{"pushed-writes", "refreshes", "failed-refreshes", "pushes"} {
		if r.ProtocolExtra[name] == 0 {
			t.Errorf("no %s in %v", name, r.ProtocolExtra)
		}
	}
	if r.Aborts["deadlock"] == 0 {
		t.Errorf("no deadlock among %v", r.Aborts)
	}

	// A reader with priority pushes timestamps, so unlike a writer it aborts nobody by a push.
	const classes = "classes=low:1:ops=3,rmw=1;high:1:ops=2,%s=1 priority=high=1"
	if r := run(t, hot+fmt.Sprintf(classes, "update")); r.Aborts["wounded"] == 0 {
		t.Errorf("writers with priority: aborts %v", r.Aborts)
	}
	if r := run(t, hot+fmt.Sprintf(classes, "read")); r.Aborts["wounded"] > 0 || r.ProtocolExtra["refreshes"] == 0 {
		t.Errorf("readers with priority: aborts %v, counters %v", r.Aborts, r.ProtocolExtra)
	}
}

// TestStatusRecovery interrupts the first transaction. Its writes arrive at 10 and 30 ms, and are
// replicated 20 ms later. EndTxn arrives at 50 ms, and the gateway would make the commit explicit at 80 ms.
func TestStatusRecovery(t *testing.T) {
	const settings = immediate + twoWrites + "replication=raft network=10ms duration=2s election-timeout=200ms rpc-timeout=100ms param=txn-expiry=250ms "
	for fault, want := range map[string]struct{ recoveries, lost uint64 }{
		"client-death:c0@35ms+1s": {0, 0}, // pending, so it expires
		"client-death:c0@60ms+1s": {1, 0}, // implicitly committed, which the gateway learns after its restart
		// The anchor's new leader finds the staging record.
		"crash:leader0@75ms+1s": {1, 0},
		// The second write is answered but never replicated, so recovery aborts.
		"partition:leader1/nodes@25ms+1s,client-death:c0@60ms+1s": {1, 1},
	} {
		r := run(t, settings+"fault="+fault)
		if got := r.ProtocolExtra["status-recoveries"]; got != want.recoveries || r.Aborts["leader-change"] != want.lost {
			t.Errorf("%s: %d recoveries and aborts %v, want %v", fault, got, r.Aborts, want)
		}
	}
}

// The progress check must allow for the expiry of a dead gateway's record, however short the other timeouts.
func TestProgressAllowsForExpiry(t *testing.T) {
	r := simulate(t, "keys=4 ops=3 update=1 clients=4 replicas=1 election-timeout=20ms rpc-timeout=10ms duration=100ms "+
		"replication=raft seed=2 param=txn-expiry=20s fault=client-death:c0+c1@50ms")
	if r.Verdict != reports.VerdictOK || !slices.Contains(r.Checks, result.Check{Name: "progress", Status: result.CheckPassed}) {
		t.Errorf("verdict %s (%s), checks %v; want progress to pass", r.Verdict, r.Why, r.Checks)
	}
}
