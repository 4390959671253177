package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/txnproto"
)

// fastFailover has the settings of a short run in which the leader of shard s1 crashes.
const fastFailover = "replication=raft clients=4 warmup=0s election-timeout=100ms rpc-timeout=20ms fault=crash:leader0@200ms+100ms duration=600ms "

func runFaulty(t *testing.T, settings string) *reports.Result {
	t.Helper()
	return runOne(t, specOf(t, strings.Fields(settings)...)[0])
}

// statuses lists the checks that did not pass.
func statuses(r *reports.Result) string {
	var all []string
	for _, c := range r.Checks {
		if c.Status != result.CheckPassed {
			all = append(all, c.Name+" "+string(c.Status))
		}
	}
	return strings.Join(all, ", ")
}

// TestChecksPassOnEveryWritePath runs the data checks with each of the ways in which a write is reported to the
// audit.Ledger.
func TestChecksPassOnEveryWritePath(t *testing.T) {
	for _, settings := range []string{
		"protocol=2pl-ordered workload=bank",
		"protocol=calvin logic=node workload=bank",
		"protocol=to-thomas keys=20 ops=3 update=1",
		"protocol=si pipeline=true logic=node keys=100 ops=4 insert=0.2 workload-param=delete=0.3",
		"protocol=2pl keys=50 ops=4 update=1 workload-param=undo=0.5",
		"protocol=postgres sql=tpcb-like",
	} {
		r := runFaulty(t, fastFailover+"think=8ms "+settings)
		mustBeOK(t, r)
		want := 10
		if strings.Contains(settings, "delete") {
			want-- // with inserts and deletes, YCSB has no invariant
		}
		if len(r.Checks) != want || statuses(r) != "" {
			t.Errorf("%s: %+v", settings, r.Checks)
		}
	}
}

func TestRunWithoutFaultsHasNoAvailability(t *testing.T) {
	r := runFaulty(t, "protocol=2pl requests=20 fault=none")
	if len(r.Checks) != 9 || statuses(r) != "" || r.Availability != nil || r.Isolation.Promised != "serializable" {
		t.Errorf("checks %v, availability %v, level %s", r.Checks, r.Availability, r.Isolation.Promised)
	}
}

func TestRealTimeOrderIsCheckedWhereItHolds(t *testing.T) {
	for settings, want := range map[string]string{
		"protocol=2pl":                 "strict-serializable",
		"protocol=silo":                "strict-serializable",
		"protocol=to":                  "strict-serializable",
		"protocol=to timestamps=clock": "serializable",
		"protocol=tictoc":              "serializable", // not strict: a reader's commit timestamp may be in the past
	} {
		r := runFaulty(t, fastFailover+"ops=4 think=10ms "+settings)
		if mustBeOK(t, r); r.Isolation.Promised != want || r.Isolation.Found != want {
			t.Errorf("%s: guaranteed %s, observed %s; want %s", settings, r.Isolation.Promised, r.Isolation.Found, want)
		}
	}
}

// amnesic is no-wait 2PL with a deliberate bug that appears after a failover. Its "bug" field selects which bug.
type amnesic struct {
	txnproto.Wrapper
	bug string
}

func init() {
	sound := txnproto.MustProtocol("2pl-nowait")
	for _, bug := range []string{"blocks", "redirects", "conflicts", "drops-write"} {
		p := *sound
		p.Name = "failover-" + bug
		p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
			c := sound.New(h, params)
			if h.Now().Sub(0) < 200*time.Millisecond {
				return c
			}
			return &amnesic{txnproto.Wrapper{Controller: c}, bug}
		}
		txnproto.Register(&p)
	}
}

func (a *amnesic) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	answer := a.Controller.Access(tx, op)
	switch a.bug {
	case "blocks":
		return txnproto.Waiting
	case "redirects":
		return txnproto.Abort(txnproto.LeaderChange)
	case "conflicts":
		return txnproto.Abort(txnproto.NoWait)
	default:
		return answer
	}
}

func (a *amnesic) Prepare(tx *txnproto.Txn) txnproto.Answer {
	if len(tx.Puts) > 0 {
		tx.DropLastPut()
	}
	return a.Controller.Prepare(tx)
}

func TestBugsAfterFailover(t *testing.T) {
	for _, c := range []struct {
		settings, checks, why string
		verdict               reports.Verdict
	}{
		{"protocol=failover-blocks", "progress failed", "last asked s1 for key", reports.VerdictUnrecovered},
		{"protocol=failover-redirects", "progress failed", "last asked s1 for key", reports.VerdictUnrecovered},
		// The node restarts well after the failover. A commit that was in flight at the crash would otherwise count as a recovery.
		{"protocol=failover-conflicts fault=crash:leader0@200ms+400ms duration=800ms", "progress failed", "lost a conflict", reports.VerdictLivelocked},
		{"protocol=failover-drops-write check=false ops=1", "isolation skipped, durability failed", "on s1 was never installed", reports.VerdictDurability},
		{"protocol=failover-drops-write check=false ops=8", "isolation skipped, durability failed, atomicity failed", "on s1 is not", reports.VerdictAtomicity},
	} {
		r := runFaulty(t, fastFailover+"distribution=uniform update=1 think=2ms "+c.settings)
		if r.Verdict != c.verdict || statuses(r) != c.checks || !strings.Contains(r.Why, c.why) {
			t.Errorf("%s: %s (%s): %s", c.settings, r.Verdict, statuses(r), r.Why)
		}
	}
}

// The reported failover, outage and recovery times must agree with the election timeout. A follower starts an election
// 1 to 2 election timeouts after the last heartbeat. That heartbeat precedes the crash by at most a tenth of an
// election timeout.
func TestAvailabilityAgreesWithTimeouts(t *testing.T) {
	r := runFaulty(t, "protocol=2pl distribution=uniform clients=4 warmup=0s election-timeout=300ms rpc-timeout=20ms fault=crash:leader0@200ms duration=1200ms")
	mustBeOK(t, r)
	a := r.Availability
	if len(a.Failovers) != 1 || len(a.Outages) != 1 || a.RecoveryNS == nil {
		t.Fatalf("%+v", a)
	}
	failover := time.Duration(a.Failovers[0].DurationNS)
	if failover < 270*time.Millisecond || failover > 620*time.Millisecond || a.Failovers[0].Shard != "s1" {
		t.Errorf("failover: %+v", a.Failovers[0])
	}
	for name, ns := range map[string]int64{"unavailable time": a.UnavailableNS, "time to recover": *a.RecoveryNS} {
		if d := time.Duration(ns); d < failover-10*time.Millisecond || d > failover+200*time.Millisecond {
			t.Errorf("%s is %v, with a failover of %v", name, d, failover)
		}
	}
	if r.Confidence.Throughput.Known() || r.Unsteady() != "" {
		t.Errorf("confidence interval %+v, unsteady %q", r.Confidence.Throughput, r.Unsteady())
	}
}

func TestOutageIsNoLivelock(t *testing.T) {
	for _, logic := range []string{"client", "node"} {
		r := runFaulty(t, "protocol=2pl clients=4 warmup=0s duration=1s election-timeout=100ms rpc-timeout=20ms fault=partition:nodes@0s logic="+logic)
		if ns := r.Availability.UnavailableNS; r.Verdict != reports.VerdictStalled || ns < 99e7 || statuses(r) != "progress skipped" {
			t.Errorf("logic %s: %s (%s), unavailable for %v: %s", logic, r.Verdict, statuses(r), time.Duration(ns), r.Why)
		}
	}
}
