package sim_test

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

func costCheck(r *reports.Result) result.Check {
	return r.Checks[slices.IndexFunc(r.Checks, func(c result.Check) bool { return c.Name == result.CostCheck })]
}

// The data disks must limit every protocol to about 300 transactions per second. Three disks can transfer 3,000 pages
// per second, and each transaction needs ten pages.
func TestDisksLimitEveryProtocol(t *testing.T) {
	for _, settings := range []string{
		"protocol=2pl read=1", "protocol=2pl-ordered read=1", "protocol=calvin read=1", "protocol=foundationdb read=1",
		"protocol=2pl update=1 page-writes=commit", "protocol=calvin rmw=1 ops=5 page-writes=commit", "protocol=spanner update=1 page-writes=commit",
	} {
		r := runOne(t, specOf(t, strings.Fields(settings+" distribution=uniform replication=quorum page-io=1ms clients=12 requests=300")...)[0])
		if mustBeOK(t, r); math.Abs(r.Throughput/300-1) > 0.1 {
			t.Errorf("%s: %.0f txn/s, want about 300", settings, r.Throughput)
		}
	}
}

func TestForcedPageWritesAreRefusedWhereNoCommitWaits(t *testing.T) {
	s := spec.New()
	if err := s.Load("s.yaml", []byte("protocol: [2pl, foundationdb]\ndistribution: uniform\npage-io: 1ms\npage-writes: [later, commit]")); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if notes := strings.Join(s.Notes(), "\n"); err != nil || len(runs) != 3 || !strings.Contains(notes, "skipping page-writes commit with protocol foundationdb: it applies writes") {
		t.Errorf("%d runs, %v, notes %q", len(runs), err, notes)
	}
}

func TestGrowingBacklogIsUnstable(t *testing.T) {
	for settings, want := range map[string]string{
		"protocol=foundationdb update=1 page-io=1ms":       "data disks",
		"protocol=2pl update=1 page-io=1ms":                "data disks",
		"protocol=foundationdb update=1 cpus=1 cpu-op=1ms": "CPUs",
		"protocol=2pl update=1 cpus=1 cpu-op=1ms":          "",
		"protocol=2pl page-io=1ms":                         "",
		"protocol=2pl update=1 page-io=1ms data-disks=64":  "",
	} {
		r := runOne(t, specOf(t, strings.Fields(settings+" distribution=uniform replication=quorum clients=12 requests=400")...)[0])
		if r.Unstable() != (want != "") || !strings.Contains(r.Unsteady(), want) {
			t.Errorf("%s: unstable %v (%s), want it for %q", settings, r.Unstable(), r.Unsteady(), want)
		}
	}
}

func TestEveryProtocolChargesTheCPUTimeOfAClass(t *testing.T) {
	for _, protocol := range []string{"2pl", "2pl-ordered", "calvin", "aria", "spanner", "tidb", "cockroach", "foundationdb", "etcd"} {
		r := runOne(t, specOf(t, "protocol="+protocol, "classes=a:1:ops=10,update=1,cpu-op=1ms", "distribution=uniform", "replication=quorum", "clients=1", "requests=20")[0])
		mustBeOK(t, r)
	}
}

// These protocols apply writes before the shards have logged them. After a majority of the nodes has crashed, the
// logs never commit those writes. The verdict must be a lack of progress, and not a failed data check.
func TestLostMajorityIsAStall(t *testing.T) {
	for _, protocol := range []string{"foundationdb", "calvin"} {
		r := runFaulty(t, "protocol="+protocol+" keys=100 clients=8 duration=2s think=20ms fault=crash:n1+n2@300ms")
		if !r.Verdict.NoProgress() {
			t.Errorf("%s: verdict %s (%s), want no progress", protocol, r.Verdict, r.Why)
		}
	}
}

// freeLocks is a controller that grants everything, and reports no work to be charged to the CPU.
type freeLocks struct{}

func (freeLocks) Access(*txnproto.Txn, *txnproto.Op) txnproto.Answer { return txnproto.Granted }
func (freeLocks) Prepare(*txnproto.Txn) txnproto.Answer              { return txnproto.Granted }
func (freeLocks) Finish(*txnproto.Txn, txnproto.Outcome)             {}

// replaceController replaces the controller of a registered protocol with freeLocks until the test ends.
func replaceController(t *testing.T, name string) *txnproto.Protocol {
	p := redefine(t, name)
	p.New = func(txnproto.Host, txnproto.Params) txnproto.Controller { return freeLocks{} }
	return p
}

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "test-free-locks", Family: "test", Promise: "none", Help: "counts no work",
		New: func(txnproto.Host, txnproto.Params) txnproto.Controller { return freeLocks{} },
	})
}

func TestUndeclaredTimestampsAreRefused(t *testing.T) {
	p := replaceController(t, "test-free-locks")
	*p = *txnproto.BuiltinProtocol("2pl-waitdie")
	p.Name, p.Draws = "test-free-locks", 0
	run := specOf(t, "protocol="+p.Name)[0]
	if err := run.Set("timestamps", "oracle"); err != nil {
		t.Fatal(err)
	}
	if _, err := sim.Run(t.Context(), run, sim.Options{}); err == nil || !strings.Contains(err.Error(), "Protocol.Draws") {
		t.Errorf("got %v, want the missing declaration", err)
	}
}

func TestUnchargedChecks(t *testing.T) {
	run := func(protocol string) *reports.Result {
		return runOne(t, specOf(t, "protocol="+protocol, "distribution=uniform", "replication=none", "clients=1", "requests=50")[0])
	}
	p := replaceController(t, "2pl-nowait")
	if r := run(p.Name); r.Verdict != result.VerdictCost || !strings.HasPrefix(r.Why, "row checks: ") || costCheck(r).Status != result.CheckFailed {
		t.Errorf("built-in: verdict %s (%s), check %+v", r.Verdict, r.Why, costCheck(r))
	}
	p.Avoids = map[txnproto.Cost]string{txnproto.CostCheckCPU: "is lucky"}
	if r := run(p.Name); r.Verdict != reports.VerdictOK || !strings.Contains(costCheck(r).Detail, "it is lucky") {
		t.Errorf("declared: verdict %s (%s), check %+v", r.Verdict, r.Why, costCheck(r))
	}
	if r := run("test-free-locks"); r.Verdict != result.VerdictCost || !strings.Contains(r.Why, "must count its checks") {
		t.Errorf("external: verdict %s (%s), check %+v", r.Verdict, r.Why, costCheck(r))
	}
}

// A transaction that accesses four rows on one shard must take at least four times the setting cpu-check, whether the
// operations are sent separately or in one message.
func TestEveryCheckOfAMessageTakesItsTime(t *testing.T) {
	for _, settings := range []string{"protocol=2pl", "protocol=2pl pipeline=true", "protocol=2pl write-path=buffered", "protocol=2pl-ordered", "protocol=spanner"} {
		r := runOne(t, specOf(t, strings.Fields(settings+" distribution=uniform replication=none shards=1 clients=1 ops=4 update=1 cpu-check=100ms requests=5")...)[0])
		if mean := time.Duration(r.Latency.MeanNS); mean < 400*time.Millisecond {
			t.Errorf("%s: a transaction takes %v, want at least 400ms", settings, mean)
		}
	}
}

// This run ends while a message of the replication waits behind a lost one, so its receiver has yet to pay for it.
func TestMessagesBehindALostOneAreNotDue(t *testing.T) {
	r := runOne(t, specOf(t, strings.Fields(`protocol=2pl-basic param=detect-after=350ms param=detect-interval=350ms distribution=uniform keys=8 ops=1
		classes=reader:1:ops=2-4,read=1;writer:1:ops=1-2,rmw=0.5,update=0.5;mixed:1:ops=2-3,read=0.5,rmw=0.4,read-for-update=0.1
		clients=1 rate=5 backoff-max=700ms shards=2 replicas=2 rpcs-in-flight=128 network=five-regions nodes=3 region-delay=350ms
		leaders=washington followers=next loss=0.02 requests=1 warmup=0s seed=6`)...)[0])
	if check := costCheck(r); check.Status != result.CheckPassed {
		t.Errorf("%s: %s", check.Status, check.Detail)
	}
}
