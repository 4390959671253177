package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// scripted is a policy whose behaviour the running test sets. Such tests are not parallel.
type scripted struct {
	next    func(policy.Queue) *policy.Request
	backoff func(*policy.Ended) (time.Duration, bool)
}

func (s scripted) Next(q policy.Queue) *policy.Request           { return s.next(q) }
func (s scripted) Backoff(a *policy.Ended) (time.Duration, bool) { return s.backoff(a) }

var policyScript scripted

func init() {
	policy.Register(&policy.Policy{
		Name: "scripted", Hints: true,
		NewAdmission: func(policy.Env) policy.Admission { return policyScript },
		NewRetry:     func(policy.Env) policy.Retry { return policyScript },
	})
}

// While every attempt times out, the server receives attempts × rate operations per second. Its queue drains only if that is
// below its capacity of 20.
func TestStormPersistsExactlyAboveCapacity(t *testing.T) {
	storm := "shards=1 replicas=1 machines=1 ops=1 read=1 cpus=1 cpu-op=50ms clients=256 fault=surge=5:clients@20s+10s " +
		"retry=immediate attempt-timeout=750ms duration=" + suite.Choose(t, "300s ", "900s ")
	for _, c := range firstCases(t, 2, []struct{ rate, attempts int }{{8, 2}, {8, 3}, {8, 1}, {9, 2}, {11, 2}, {6, 3}, {6, 4}}) {
		// A deadline or a pipeline would otherwise limit each client to one queued operation.
		for _, other := range []string{"", "deadline=2200ms", "pipeline=true"} {
			if other != "" && c.rate != 8 {
				continue
			}
			r := runAbandoning(t, fmt.Sprint(storm, other, " rate=", c.rate, " max-attempts=", c.attempts))
			mustBeOK(t, r)
			// Only the first 20 s or so commit anything in a storm that persists.
			if persists, want := r.Committed < uint64(30*c.rate), c.rate*c.attempts > 20; persists != want {
				t.Errorf("%+v %s: %d commits; want a lasting storm: %v", c, other, r.Committed, want)
			}
		}
	}
}

func TestTimeoutsCommitNothingTwice(t *testing.T) {
	for _, settings := range []string{"", "protocol=occ", "protocol=bamboo", "logic=node", "protocol=calvin logic=client attempt-timeout=40ms", "protocol=cockroach"} {
		// A commit takes far longer than the timeout. The checks count the effects of each request.
		r := runAbandoning(t, "workload=bank keys=20 clients=6 requests=150 network=exp:300us fsync=10ms attempt-timeout=3ms "+settings)
		mustBeOK(t, r)
		if r.Aborts["attempt-timeout"] == 0 || r.GivenUp > 0 {
			t.Errorf("%s: aborts %v, %d given up", settings, r.Aborts, r.GivenUp)
		}
	}
}

// oneServer serves a request in the time of its commit.
const oneServer = "protocol=none replication=none shards=1 network=0s bandwidth=0 fsync=0s cpu-op=0s cpu-check=0s cpu-message=0s keys=100 check=false "

var bothQueues = []string{"clients=1", "clients=500 mpl=1"}

// At twice the capacity of 1,000/s, FIFO starts a request when it is about to expire, and LIFO when it has just arrived.
func TestLIFOKeepsGoodput(t *testing.T) {
	for _, queue := range bothQueues {
		goodput := func(order string, rate int) float64 {
			r := runAbandoning(t, fmt.Sprint(oneServer, queue, " cpu-commit=1ms ops=1 update=1 deadline=50ms duration=3s admission-order=", order, " rate=", rate))
			mustBeOK(t, r)
			return *r.Goodput
		}
		if fifo, lifo := goodput("fifo", 2000), goodput("lifo", 2000); fifo > 300 || lifo < 990 {
			t.Errorf("%s: the goodput is %v under fifo and %v under lifo", queue, fifo, lifo)
		}
		if fifo, lifo := goodput("fifo", 300), goodput("lifo", 300); fifo != lifo {
			t.Errorf("%s: under light load, the goodput is %v under fifo and %v under lifo", queue, fifo, lifo)
		}
	}
}

func TestQueueThatIgnoresPrioritiesIsNoted(t *testing.T) {
	const classes = "classes=fg:1:ops=2;bg:1:ops=8 requests=200 "
	for settings, want := range map[string]bool{
		"mpl=2 priority=fg=1 admission-order=fifo": true, "mpl=2 priority=fg=1": false, "clients=2 rate=400 priority=fg=1 admission-order=lifo": true,
		"mpl=2": false, "priority=fg=1": false, "mpl=2 priority=fg=1 admission-order=priority protocol=occ": false,
	} {
		if r := runAbandoning(t, classes+settings); hasNote(r, finding.QueueIgnoresPriorities) != want || hasNote(r, finding.PrioritiesIgnored) {
			t.Errorf("%s: %q", settings, r.Notes)
		}
	}
}

func TestHintsChangeNothing(t *testing.T) {
	for settings, hinted := range map[string]bool{
		"keys=40 ops=3": true, "keys=40 ops=3 protocol=occ fresh-keys=true": true, "mix=D rate=3000": true, "workload=bank keys=20": true,
		"workload=smallbank": true, "workload=smallbank protocol=calvin pipeline=true": true, "workload=queue": false,
		"workload=tpcc": true, "workload=tpcc pipeline=true rate=200": true, "workload=tpcc workload-param=variant=benchbase": true,
		"workload=tpcc workload-param=variant=dbx1000 workload-param=transactions=new-order=1,payment=1": true,
	} {
		run := func(order string) *reports.Result {
			return runFlags(t, strings.Fields("protocol=2pl replication=quorum warmup=0s clients=6 mpl=4 requests=40 "+settings+" admission-order="+order))
		}
		policyScript.next = policy.Queue.First
		with, without := run("scripted"), run("fifo")
		mustBeOK(t, with)
		if with.Digest != without.Digest || with.ValueDigest != without.ValueDigest {
			t.Errorf("%s: the hints have changed the run", settings)
		}
		if hasNote(with, finding.KeyHints) != hinted || hasNote(with, finding.NoKeyHints) == hinted ||
			hasNote(with, finding.RetriesWithoutHints) != strings.Contains(settings, "fresh-keys") {
			t.Errorf("%s: %q", settings, with.Notes)
		}
	}
}

func hints(r *policy.Request, key txnproto.Key) bool {
	return slices.ContainsFunc(r.Hints, func(op txnproto.Op) bool { return op.Key == key })
}

// On one shard, a transaction has released its locks when its client learns of the commit.
func TestDisjointHintsNeverConflict(t *testing.T) {
	policyScript.next = func(q policy.Queue) *policy.Request {
		for r := range q.Waiting() {
			if !slices.ContainsFunc(q.Running(), func(o *policy.Request) bool {
				return slices.ContainsFunc(o.Hints, func(op txnproto.Op) bool { return hints(r, op.Key) })
			}) {
				return r
			}
		}
		return nil
	}
	for _, settings := range []string{"ops=3 rmw=1", "ops=3 rmw=1 rate=1500", "workload=bank", "workload=smallbank"} {
		settings += " protocol=occ shards=1 keys=20 requests=300"
		with, without := runAbandoning(t, settings+" admission-order=scripted"), runAbandoning(t, settings)
		mustBeOK(t, with)
		if with.AbortedAttempts > 0 || without.AbortedAttempts == 0 {
			t.Errorf("%s: %d aborts with the policy, and %d without", settings, with.AbortedAttempts, without.AbortedAttempts)
		}
	}
}

func TestRetryPolicySeesTheConflictAndGivesUp(t *testing.T) {
	for _, settings := range []string{"protocol=2pl-nowait", "protocol=occ", "protocol=to logic=node", "protocol=silo retry-buffer=2"} {
		policyScript.backoff = func(a *policy.Ended) (time.Duration, bool) {
			if !a.KeyKnown || !hints(&a.Request, a.Key) || a.Reason == txnproto.NoReason || a.Attempt > 2 || a.Age < time.Duration(a.Attempt-1)*time.Millisecond {
				t.Errorf("%s: %+v", settings, a)
			}
			return time.Millisecond, a.Attempt < 2
		}
		settings += " keys=20 ops=2 rmw=1 requests=200"
		got, want := runAbandoning(t, settings+" retry=scripted"), runAbandoning(t, settings+" retry=fixed jitter=0 max-attempts=2")
		if got.GivenUp == 0 || got.Digest != want.Digest {
			t.Errorf("%s: %d given up, want %d and the same events as with the built-in policy", settings, got.GivenUp, want.GivenUp)
		}
	}
}

func TestAdmissionPolicyLimitsTheRate(t *testing.T) {
	var due event.Time
	policyScript.next = func(q policy.Queue) *policy.Request {
		if q.Now() < due {
			q.WakeAfter(due.Sub(q.Now()))
			return nil
		}
		due = q.Now().Add(50 * time.Millisecond)
		return q.First()
	}
	r := runAbandoning(t, "admission-order=scripted clients=3 duration=5s")
	if mustBeOK(t, r); r.Committed != 100 {
		t.Errorf("%d commits, want 100", r.Committed)
	}
}

func TestDeferralsAreNotBlamedOnTheClients(t *testing.T) {
	policyScript.next = func(q policy.Queue) *policy.Request {
		if len(q.Running()) >= 2 {
			return nil
		}
		return q.First()
	}
	for clients, byPolicy := range map[int]bool{2: false, 200: true} {
		r := runAbandoning(t, fmt.Sprint("admission-order=scripted rate=400 requests=300 clients=", clients))
		overhead := rank.NewVariant("2pl", rank.By{}, []*reports.Result{r}).MainOverhead()
		if hasNote(r, finding.AdmissionDeferred) != byPolicy || hasNote(r, finding.ClientLimit) == byPolicy || (overhead.Share > 0.5) != byPolicy {
			t.Errorf("%d clients: %+v, %q", clients, overhead, r.Notes)
		}
	}
}

func TestPolicyThatNeverAdmitsIsReported(t *testing.T) {
	for i, poll := range []time.Duration{0, 10 * time.Millisecond} {
		policyScript.next = func(q policy.Queue) *policy.Request {
			if r := q.First(); r.ID < 10 {
				return r
			}
			if poll > 0 {
				q.WakeAfter(poll)
			}
			return nil
		}
		for j, settings := range []string{"", "rate=100", "duration=1s", "deadline=100ms", "rate=100 deadline=100ms", "replication=raft fault=pause:n1@100ms+100ms duration=1s"} {
			if !suite.Samples(t, 3, i, j) {
				continue
			}
			r := runAbandoning(t, "admission-order=scripted clients=4 "+settings)
			if r.Verdict != reports.VerdictStalled || !strings.Contains(r.Why, "admission policy scripted has started no request") {
				t.Errorf("%s, polling after %v: %s: %s", settings, poll, r.Verdict, r.Why)
			}
		}
	}
}

// OCC has no priorities, and the queue for a client is part of the system only if the user chose the number of clients.
func TestOnlyAChosenQueueUsesPriorities(t *testing.T) {
	const settings = "protocol=occ network=three-zones fsync=0s keys=2000 classes=urgent:1:ops=4,rmw=1;bulk:9:ops=4,rmw=1 priority=urgent=1 rate=1500 requests=800 "
	for clients, ignored := range map[string]bool{"": true, "clients=1000": true, "clients=12": false, "mpl=12": false} {
		if r := runAbandoning(t, settings+clients); hasNote(r, finding.PrioritiesIgnored) != ignored {
			t.Errorf("%q: %q", clients, r.Notes)
		}
	}
}
