package percolator_test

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
	// delaysOnly makes every message take one delay, and so a replicated log write two.
	delaysOnly = "network=10ms bandwidth=0 fsync=0s cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s oracle-service=0s warmup=0s "
	// transfer reads and writes both rows of the database, which are on different shards.
	transfer = "shards=2 placement=range keys=2 ops=2 read=0 rmw=1 per-client=1 "

	tidb        = "protocol=tidb "
	retrying    = "param=pessimistic=true "
	pessimistic = retrying + "param=statement-retry=false "
	asyncCommit = "param=async-commit=true "
	onePhase    = "param=one-phase=true "
)

// run fails the test unless the run passes all checks.
func run(t *testing.T, settings string) *reports.Result {
	t.Helper()
	s := spec.New()
	if !strings.Contains(settings, "workload=") {
		settings += " distribution=uniform"
	}
	for setting := range strings.FieldsSeq("protocol=percolator " + settings) {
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

func TestLatencyInMessageDelays(t *testing.T) {
	const timestamp, read, lock, write = 2, 2, 2, 2 + 2
	for settings, want := range map[string]time.Duration{
		"":                             timestamp + 2*read + write + timestamp + write,
		"rmw=0 read=1":                 timestamp + 2*read,
		"rmw=0 update=1":               timestamp + write + timestamp + write,
		pessimistic + "rmw=0 update=1": timestamp + 2*lock + write + timestamp + write,
		asyncCommit:                    timestamp + 2*read + timestamp + write,
		onePhase:                       timestamp + 2*read + write + timestamp + write,
		"shards=1":                     timestamp + 2*read + write + timestamp + write,
		onePhase + "shards=1":          timestamp + 2*read + timestamp + write,
		pessimistic + asyncCommit:      timestamp + 2*(read+lock) + timestamp + write,
	} {
		r := run(t, delaysOnly+transfer+"clients=1 replication=quorum "+settings)
		if got := time.Duration(r.Latency.MeanNS); got.Round(delay/10) != want*delay {
			t.Errorf("%s: latency %v, want %d delays", settings, got, want)
		}
	}
}

// recovery is what a transaction does about the locks of a dead client.
type recovery struct {
	forward, back uint64 // prewrites resolved
	afterTTL      bool
}

// TestClientDeathAtEveryStep kills c0 between any two of its steps. c1 then runs the same transaction
// while c0 is still down. The run's checks compare the outcome that c0 learns later with the rows.
func TestClientDeathAtEveryStep(t *testing.T) {
	const ttl = 400 * time.Millisecond
	for _, c := range []struct {
		settings string
		// c0 sends its prewrites, the message that commits, and its decision after these numbers of delays.
		prewrite, commit, decide int
		before, after            recovery // of a death before and after it sends the message that commits
	}{
		{"", 6, 12, 16, recovery{back: 2, afterTTL: true}, recovery{forward: 1}},
		{pessimistic, 10, 16, 20, recovery{back: 2, afterTTL: true}, recovery{forward: 1}},
		{retrying, 6, 12, 16, recovery{back: 2, afterTTL: true}, recovery{forward: 1}},
		{tidb, 8, 8, 12, recovery{}, recovery{forward: 2, afterTTL: true}},
		{asyncCommit, 8, 8, 12, recovery{}, recovery{forward: 2, afterTTL: true}},
		{onePhase + "shards=1", 8, 8, 12, recovery{}, recovery{}},
	} {
		for step := 1; step <= c.decide+1; step += 2 {
			var want recovery
			switch {
			case c.prewrite < step && step < c.commit:
				want = c.before
			case c.commit < step && step < c.decide:
				want = c.after
			}
			r := run(t, fmt.Sprintf("%s clients=2 param=lock-ttl=%v rpc-timeout=60ms fault=client-death:c1@0s+250ms,client-death:c0@%v+1200ms %s",
				delaysOnly+transfer, ttl, time.Duration(step)*delay, c.settings))
			got := recovery{r.ProtocolExtra["locks-rolled-forward"], r.ProtocolExtra["locks-rolled-back"], time.Duration(r.LockWaitNS) > ttl/2}
			if got != want || r.Committed != 2 || time.Duration(r.LockWaitNS) > ttl {
				t.Errorf("got %+v, want %+v; %d commits, waits of %v: %s", got, want, r.Committed, time.Duration(r.LockWaitNS), r.Command)
			}
		}
	}
}

// The decision for the secondary is lost, and nobody meets the lock: the run ends at once, or the next
// transaction comes much later. The final checks need the write.
func TestLockThatNobodyMeets(t *testing.T) {
	for mode, decide := range map[string]time.Duration{"": 16 * delay, asyncCommit: 12 * delay} {
		settings := fmt.Sprintf("%s param=lock-ttl=100ms fault=loss=1:clients/nodes@%v+4ms", delaysOnly+transfer+mode, decide-time.Millisecond)
		run(t, "clients=1 "+settings)
		r := run(t, "clients=2 "+settings+",client-death:c1@0s+700ms")
		if n := r.ProtocolExtra["locks-rolled-forward"]; n == 0 || r.LockWaits > 0 {
			t.Errorf("%d locks rolled forward after %d waits, want some after none: %s", n, r.LockWaits, r.Command)
		}
	}
}

// A commit that takes many TTLs keeps its locks, because of its heartbeats.
func TestHeartbeats(t *testing.T) {
	r := run(t, delaysOnly+transfer+"replication=quorum clients=3 per-client=3 read=0.5 rmw=0.5 param=lock-ttl=4ms")
	if checks, expired := r.ProtocolExtra["status-checks"], r.ProtocolExtra["locks-rolled-back"]; checks == 0 || expired > 0 {
		t.Errorf("%d locks expired after %d status checks, want none after some", expired, checks)
	}
}

// The primary's prewrite is delayed until c1 has met the secondary's expired lock, and rolled it back. If
// it then succeeded, an async commit would be acknowledged without its second write.
func TestRollbackRecordFencesLatePrewrite(t *testing.T) {
	var fenced uint64
	for _, leader := range []string{"leader0", "leader1"} { // either may be the primary
		r := run(t, delaysOnly+transfer+asyncCommit+"rmw=0 update=1 clients=2 param=lock-ttl=50ms rpc-timeout=4s "+
			"fault=client-death:c1@0s+150ms,delay=3s:clients/"+leader+"@38ms+5ms")
		fenced += r.Aborts["lock-expired"]
	}
	if fenced != 1 {
		t.Errorf("%d prewrites met a rollback record, want 1", fenced)
	}
}

// As under si, reads for update prevent the write skew that plain reads allow.
func TestReadForUpdate(t *testing.T) {
	const skewed = "replication=quorum clients=8 keys=6 ops=3 update=0.4 requests=60 extend=none warmup=0s "
	for _, settings := range []string{"", pessimistic, asyncCommit + onePhase, "protocol=si "} {
		if r := run(t, skewed+settings+"read=0.6"); len(r.Isolation.Anomalies) == 0 {
			t.Errorf("no write skew: %s", r.Command)
		}
		if r := run(t, skewed+settings+"read=0 workload-param=read-for-update=0.6"); len(r.Isolation.Anomalies) > 0 {
			t.Errorf("%s: %s", r.Isolation.Anomalies[0].Name, r.Command)
		}
	}
}

// Under async commit, both shards keep a commit record. Each collects them in batches of 64.
func TestGarbageCollection(t *testing.T) {
	r := run(t, delaysOnly+transfer+asyncCommit+"replication=quorum clients=1 per-client=200")
	if n := r.ProtocolExtra["records-collected"]; n < 2*(200-64) || n > 2*200 {
		t.Errorf("%d of 400 records were collected, want all but one batch at each shard", n)
	}
}
