package sim_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
)

func TestWaitForASlowDetectorIsNoStall(t *testing.T) {
	r := skewed(t, "protocol=2pl keys=4 ops=2 rmw=1 read=0 clients=4 requests=60 warmup=0s max-virtual-time=100h param=detect=wait param=detect-after=5m")
	if r.Verdict != reports.VerdictOK || r.VirtualNS < int64(5*time.Minute) {
		t.Errorf("%s after %d ns, want ok after at least one detection: %s", r.Verdict, r.VirtualNS, r.Why)
	}
}

// A log entry that waits for a latch is in no queue of the network, a CPU or a disk.
func TestWaitForASlowLatchIsNoStall(t *testing.T) {
	r := skewed(t, "protocol=2pl-ordered workload-param=delete=0.3 theta=0.8 keys=4 ops=2 clients=1 shards=1 latch=100s requests=100 warmup=0s max-virtual-time=1000h seed=573462")
	if r.Verdict != reports.VerdictOK {
		t.Errorf("%s: %s", r.Verdict, r.Why)
	}
}

// A program that the shards execute thinks there, and not in its client.
func TestThinkTimeAtAShardIsNoStall(t *testing.T) {
	for _, settings := range []string{
		"protocol=calvin param=epoch=1s workload-param=op-think=5m",
		"protocol=slog workload-param=op-think=5m",
		"protocol=detock workload-param=op-think=5m",
	} {
		r := runOne(t, specOf(t, strings.Fields(settings+" distribution=uniform ops=2 clients=2 requests=3 warmup=0s max-virtual-time=100h")...)[0])
		if r.Verdict != reports.VerdictOK || r.VirtualNS < int64(5*time.Minute) {
			t.Errorf("%s: %s after %d ns: %s", settings, r.Verdict, r.VirtualNS, r.Why)
		}
	}
}

func TestRetriesInZeroTimeAreALivelock(t *testing.T) {
	for _, settings := range firstCases(t, 1, []string{"protocol=sqlite retry-discount=1", "protocol=sqlite cpu-op=0s"}) {
		settings += " logic=node distribution=uniform keys=4 ops=2 clients=4 shards=1 requests=50 warmup=0s "
		r := runOne(t, specOf(t, strings.Fields(settings+"retry=immediate")...)[0])
		if r.Verdict != reports.VerdictLivelocked || !strings.Contains(r.Why, "retried in zero time") {
			t.Errorf("%s: %s: %s", settings, r.Verdict, r.Why)
		}
		mustBeOK(t, runOne(t, specOf(t, strings.Fields(settings+"retry=exponential")...)[0])) // as the verdict advises
	}
}

func TestDeadClientKeepsItsShareOfAFiniteWorkload(t *testing.T) {
	for _, replicas := range []string{"1", "3"} {
		r := runFlags(t, strings.Fields("protocol=si workload=queue keys=30 clients=2 shards=1 think=100ms fault=client-death:c0@500ms duration=30s replicas="+replicas))
		excused := slices.ContainsFunc(r.Checks, func(c result.Check) bool { return c.Reason == result.SkipFaultsPreventProgress })
		if r.Verdict != reports.VerdictStalled || !excused {
			t.Errorf("%s replicas: %s, want a stall under which progress is not required: %+v", replicas, r.Verdict, r.Checks)
		}
	}
}

func TestOutageOverTheWholeWindow(t *testing.T) {
	r := skewed(t, "protocol=2pl replication=raft theta=0 clients=4 crash=n1@50ms,n2@50ms warmup=100ms duration=3s")
	if r.Verdict != reports.VerdictStalled || r.Overloaded() || !strings.Contains(statuses(r), "progress skipped") {
		t.Errorf("verdict %s (%s), overloaded %v", r.Verdict, statuses(r), r.Overloaded())
	}
}

func TestOutageIsNotReportedAsLivelock(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=2pl", "distribution=uniform", "crash=n1@100ms,n2@100ms", "max-virtual-time=3s")[0])
	if !strings.Contains(r.Why, "without a leader") || strings.Contains(r.Why, "livelock") {
		t.Errorf("verdict %s: %s", r.Verdict, r.Why)
	}
}

// A run whose operations use SKIP LOCKED must still be reported as livelocked, with its starved transactions. Before
// progressMonitor.wereStarved distinguishes starvation from a stall, it waits for lock timeouts to expire. SKIP
// LOCKED sets no timeout, so it must not delay that decision.
func TestStarvationWithAWaitClause(t *testing.T) {
	s := specOf(t, strings.Fields(`protocol=ssi param=conflict=first-committer param=detect=wait param=detect-after=50ms param=detect-interval=5ms
		timestamps=oracle workload-param=op-think=lognormal:250µs,2 workload-param=scan-length-min=2 workload-param=scan-lengths=uniform
		workload-param=delete=0.2 workload-param=undo=0.2 workload-param=value-bytes=250 workload-param=wait=skip-locked distribution=zipfian
		keys=6 ops=4 rmw=0.2 classes=reader:1:ops=2-3,read=1;writer:1:ops=1,rmw=1;mixed:1:ops=2-4,read=0.3,scan=0.2,update=0.3,insert=0.1,delete=0.1
		clients=16 backoff=2.5ms backoff-max=10ms shards=2 machines=5 replication=none commit=two-phase network=uniform:0s,2ms cpu-op=5µs
		cpu-commit=exp:500µs cpu-check=0s cpu-message=0s cpu-apply=0s fsync=1ms disk-bandwidth=0 requests=3000 warmup=0s seed=173184`)...)[0]
	r, err := sim.Run(t.Context(), s, sim.Options{})
	if err != nil || r.Verdict != reports.VerdictLivelocked || !strings.Contains(r.Why, "starved: T") {
		t.Errorf("%v: %s: %s", err, r.Verdict, r.Why)
	}
}

// The retries saturate the CPU, so each holder of the only row is slow, and sees over a thousand aborts. It commits nevertheless.
func TestSlowLockHoldersAreNoLivelock(t *testing.T) {
	mustBeOK(t, skewed(t, "protocol=2pl-nowait retry=immediate keys=1 ops=1 read=0 rmw=1 clients=600 cpus=1 cpu-message=50us warmup=0s requests=40"))
}
