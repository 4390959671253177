package sim_test

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/event"
	"interleave/reports"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/txnproto"
)

// runAbandoning executes a short run. Later settings override earlier ones.
func runAbandoning(t *testing.T, settings string) *reports.Result {
	t.Helper()
	return runFlags(t, strings.Fields("protocol=2pl distribution=uniform replication=quorum warmup=0s "+settings))
}

func TestUnreachedDeadlineChangesNothing(t *testing.T) {
	for _, settings := range []string{"protocol=2pl-woundwait keys=30 ops=3", "rate=3000 clients=4 mpl=2 logic=node", "protocol=to keys=30 ops=3 retry-buffer=3"} {
		settings += " requests=200"
		if with, without := runAbandoning(t, settings+" deadline=1m"), runAbandoning(t, settings); with.Digest != without.Digest {
			t.Errorf("%s: the deadline changes the digest", settings)
		}
	}
}

func TestMissingEveryDeadlineIsNoFailure(t *testing.T) {
	for _, settings := range []string{
		"deadline=50us requests=500",
		"deadline=1ms logic=node rate=20000 clients=4 mpl=2 requests=500",
		"deadline=1s workload-param=op-think=2s clients=2 duration=10m",
		"deadline=1ms clients=2 think=5ms duration=600ms fault=crash:leader0@100ms " + fastTimeouts,
	} {
		r := runAbandoning(t, settings)
		mustBeOK(t, r)
		if r.Committed > 0 || *r.Missed != 1 {
			t.Errorf("%s: %d commits, and the missed share is %v", settings, r.Committed, *r.Missed)
		}
	}
}

// Four clients offer four times the work that the CPU can do. Unless each has at most one operation in its queue, the
// wait of the patient class grows throughout the run.
func TestAbandonedOperationsDoNotPileUp(t *testing.T) {
	r := runAbandoning(t, "replication=none shards=1 cpus=1 cpu-op=1ms clients=5 dedicated-clients=true duration=1s "+
		"classes=hasty:4:ops=2,read=1;patient:1:ops=1,read=1 deadline=hasty=1ms")
	mustBeOK(t, r)
	if r.Latency.MaxNS > 30e6 || r.Committed < 50 {
		t.Errorf("%d commits, with latencies of up to %d ns", r.Committed, r.Latency.MaxNS)
	}
}

// No call lasts long enough to time out, but the clients must still leave a failed node.
func TestFailoverWithDeadlineBelowTimeout(t *testing.T) {
	for _, settings := range []string{
		"fault=crash:leader0@50ms", "fault=partition:leader0@50ms", "fault=crash:leader0@50ms logic=node",
		"fault=one-way:nodes/leader0@50ms logic=node", "fault=one-way:leader0/nodes@50ms logic=node", "fault=pause:leader0@50ms logic=node",
		"fault=crash:follower0@50ms read-path=follower protocol=si read=1 staleness=100ms",
		"fault=crash:leader0@50ms protocol=percolator", "fault=crash:service=oracle@50ms protocol=si timestamps=oracle",
		"fault=crash:leader0@50ms protocol=cockroach", "fault=crash:leader0@50ms protocol=foundationdb",
	} {
		r := runAbandoning(t, fastTimeouts+"rpc-timeout=50ms deadline=30ms clients=3 ops=2 think=20ms warmup=1s duration=1500ms "+settings)
		mustBeOK(t, r)
		if *r.Missed > 0 {
			t.Errorf("%s: long after the failover, the missed share is %.2f", settings, *r.Missed)
		}
	}
}

// forgetful has one lock for the whole shard, and keeps it if its holder aborts.
type forgetful struct {
	host  txnproto.Host
	queue []*txnproto.Txn // the holder, and then the waiters
}

func init() {
	p := *txnproto.MustProtocol("none")
	p.Name = "broken-forgetful"
	p.New = func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return &forgetful{host: h} }
	txnproto.Register(&p)
}

func (f *forgetful) Access(tx *txnproto.Txn, _ *txnproto.Op) txnproto.Answer {
	if !slices.Contains(f.queue, tx) {
		f.queue = append(f.queue, tx)
	}
	if f.queue[0] != tx {
		return txnproto.Waiting
	}
	return txnproto.Granted
}

func (f *forgetful) HoldsLocks() bool { return len(f.queue) > 0 }

func (f *forgetful) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (f *forgetful) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	switch i := slices.Index(f.queue, tx); {
	case i == 0 && o == txnproto.Aborted:
		f.queue[0] = nil
	case i >= 0:
		f.queue = slices.Delete(f.queue, i, i+1)
		if i == 0 && len(f.queue) > 0 {
			f.host.Resolve(f.queue[0], txnproto.Granted)
		}
	}
}

func TestDeadlinesDoNotHideALeakedLock(t *testing.T) {
	const settings = "protocol=broken-forgetful shards=1 clients=3 ops=2 update=1 workload-param=op-think=exp:5ms duration=500ms "
	for more, want := range map[string]reports.Verdict{
		"deadline=1s":   reports.VerdictOK,
		"deadline=20ms": reports.VerdictStalled,
		"deadline=20ms fault=slow-disk=2:n1@10ms+10ms " + fastTimeouts: reports.VerdictUnrecovered,
		// Here the deadline is the intended way to end a deadlock.
		"deadline=20ms protocol=2pl param=detect=off keys=2": reports.VerdictOK,
	} {
		r := runAbandoning(t, settings+more)
		if r.Verdict != want || want != reports.VerdictOK && !strings.Contains(r.Why, "waits for key") {
			t.Errorf("%s: got %s, want %s: %s", more, r.Verdict, want, r.Why)
		}
	}
}

// The only request is abandoned, so nobody waits for its lock.
func TestLeakedLockWithoutWaiters(t *testing.T) {
	r := runAbandoning(t, "protocol=broken-forgetful shards=1 clients=1 per-client=1 workload-param=op-think=1s deadline=20ms")
	if r.Verdict != reports.VerdictStalled || !strings.Contains(r.Why, "s1 still holds locks") {
		t.Errorf("%s: %s", r.Verdict, r.Why)
	}
}

// A request whose program was drawn in the queue still runs with the variables of its session.
func TestQueuedScriptsKeepTheirSessions(t *testing.T) {
	const script = "update t set n = n + 1 where id = :client_id;\nupdate t set n = n + 1 where id = :client_id;"
	withFiles(t, map[string]string{
		"schema.sql": "create table t (id int primary key, n int);\ninsert into t select i, 0 from generate_series(0, 99) i;",
		"a.sql":      script, "b.sql": script,
	})
	for _, logic := range []string{"logic=client", "logic=node"} {
		r := runOne(t, specOf(t, "protocol=postgres", "sql=a.sql+b.sql", "schema=schema.sql", "holds=select sum(n) = 0 from t where id >= 2",
			"clients=2", "rate=10000", "deadline=a=2ms,b=20ms", "warmup=0s", "requests=500", logic)[0])
		mustBeOK(t, r)
		if r.Committed == 0 || r.GivenUp == 0 {
			t.Errorf("%s: %d requests committed and %d were abandoned: want some of each", logic, r.Committed, r.GivenUp)
		}
	}
}

func TestTimelinesOfAbandonedRequests(t *testing.T) {
	run := specOf(t, strings.Fields("protocol=2pl distribution=uniform keys=8 ops=3 clients=4 rate=20000 deadline=3ms warmup=0s duration=30ms")...)[0]
	record := func(k timeline.Keeper) {
		if _, err := sim.Run(t.Context(), run, sim.Options{Timeline: timeline.New(k)}); err != nil && !errors.Is(err, sim.ErrInterrupted) {
			t.Fatal(err)
		}
	}
	record(timeline.NewTrace(io.Discard))
	all := &timeline.Stretch{To: event.Never / 100}
	record(all)
	i := slices.IndexFunc(all.Attempts, func(a *timeline.Attempt) bool { return a.Reason.String() == "deadline" })
	if i < 0 {
		t.Fatal("no attempt was abandoned")
	}
	life := &timeline.Life{Request: all.Attempts[i].Request}
	record(life)
	if text := life.Text("test", false); !strings.Contains(text, "abandoned at its deadline (age 3") {
		t.Errorf("want the deadline in:\n%s", text)
	}
}
