package sim_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// sweepOf returns the spec of the given flags, of which a repeated one is swept.
func sweepOf(t *testing.T, flags string) *spec.Spec {
	t.Helper()
	s := spec.New()
	for flag := range strings.FieldsSeq(flags) {
		name, value, _ := strings.Cut(flag, "=")
		if err := s.Add(name, value); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

// checkHarmless requires that a disk that is 10% slower for a millisecond changes throughput by at most the given share.
func checkHarmless(t *testing.T, flags, at string, most float64) {
	t.Helper()
	checkHarmlessFault(t, flags, "slow-disk=1.1:n1@"+at+"+1ms", most)
}

func checkHarmlessFault(t *testing.T, flags, fault string, most float64) {
	t.Helper()
	runs, err := sweepOf(t, flags+" distribution=uniform fault=none fault="+fault).Expand()
	if err != nil {
		t.Fatal(err)
	}
	var results []*reports.Result
	for _, r := range runs {
		results = append(results, runOne(t, r))
	}
	for _, r := range result.WithLosses(results) {
		mustBeOK(t, r)
		if want := !strings.Contains(flags, "failure-detection=false") || r.Faulted(); (r.ExactSetting("failure-detection") == "true") != want {
			t.Errorf("%s: want the CSV to show failure detection: %t", r.Command, want)
		}
		switch a := r.Availability; {
		case a == nil:
		case a.ThroughputLost == nil:
			t.Errorf("%s has no baseline", r.Command)
		case math.Abs(*a.ThroughputLost) > most:
			t.Errorf("%s: %.1f%% lost, want at most %v%%", r.Command, 100**a.ThroughputLost, 100*most)
		}
	}
}

func TestEachTimeoutHasItsBaseline(t *testing.T) {
	// With the shorter timeout, many attempts time out in the tail of the latency.
	checkHarmless(t, "protocol=2pl clients=2 network=lognormal:1ms,1 rpc-timeout=8ms,200ms duration=1s", "990ms", 0)
}

func TestQueuedCallsDoNotTimeOut(t *testing.T) {
	for _, flags := range []string{"protocol=calvin", "protocol=2pl logic=node", "protocol=2pl logic=node admission=idle-cpu", "protocol=tidb"} {
		r := runOne(t, specOf(t, strings.Fields(flags+" distribution=uniform ops=2 cpus=1 cpu-message=20ms duration=6s failure-detection=true")...)[0])
		mustBeOK(t, r)
		if timeouts, queries := r.Aborts["rpc-timeout"], messages(r, "status"); timeouts+queries > 0 || r.Committed == 0 {
			t.Errorf("%s: %d commits, %d timeouts and %d queries for an outcome, want commits only", flags, r.Committed, timeouts, queries)
		}
	}
}

// One CPU needs 30 s for the first operations of 300 clients.
func TestStallAtSaturatedHardware(t *testing.T) {
	const flags = "protocol=2pl distribution=uniform ops=2 clients=300 shards=1 replication=none cpus=1 cpu-op=100ms warmup=0s duration="
	const advice = "--duration 4m shows whether the requests are only queued at saturated hardware"
	if r := runOne(t, specOf(t, strings.Fields(flags+"20s")...)[0]); !strings.Contains(r.Why, advice) {
		t.Errorf("got %q, want %q", r.Why, advice)
	}
	mustBeOK(t, runOne(t, specOf(t, strings.Fields(flags+"4m")...)[0]))
}

// Each request follows a long idle time, and is open for more than one interval of the watchdog, at its first operation.
func TestIdleTimeIsNoStall(t *testing.T) {
	for _, load := range []string{"think=exp:20m", "rate=0.001"} {
		const flags = "protocol=2pl distribution=uniform ops=1 clients=1 replication=none network=3s requests=20 warmup=0s max-virtual-time=100h "
		mustBeOK(t, runOne(t, specOf(t, strings.Fields(flags+load)...)[0]))
	}
}

func TestOnlyEqualSettingsAreCompared(t *testing.T) {
	const buffered = "protocol=silo distribution=zipfian retry-buffer=8 "
	if _, err := sweepOf(t, buffered+"fault=none fault=slow-disk=1.1:n1@2s+1ms").Expand(); err == nil || !strings.Contains(err.Error(), "retry-buffer") {
		t.Errorf("a buffer for the baseline alone: got %v, want a refusal", err)
	}
	s := sweepOf(t, buffered+"logic=client,node")
	if _, err := s.Expand(); err != nil || !slices.Contains(s.Notes(), "retry-buffer 8 has no effect with logic node") {
		t.Errorf("error %v and notes %q, want a note on the buffer", err, s.Notes())
	}
}

// The statements run on n1, which does not hear from the leader n3. The client does, between its attempts.
func TestClientLeavesANodeThatCannotReachTheLeader(t *testing.T) {
	for _, fault := range []string{"one-way:n3/n1", "one-way:n1/n3", "partition:n1/n3"} {
		for _, seed := range []string{"3", "901264"} {
			r := runOne(t, specOf(t, strings.Fields("protocol=2pl workload=sql clients=1 think=exp:30ms backoff-max=50ms shards=1 machines=3 replication=raft "+
				"network=rtt:a=0.1/1/2;b=1.2/0.1/0.5;c=2/0.5/0.1 leaders=c client-zones=c election-timeout=50ms rpc-timeout=10ms "+
				"duration=1s warmup=0s fault="+fault+"@234ms seed="+seed)...)[0])
			if mustBeOK(t, r); r.AbortedAttempts > 3 {
				t.Errorf("%s: %d aborts, want the client to move after two timeouts", r.Command, r.AbortedAttempts)
			}
		}
	}
}

// Attempts that wait for the unreachable leader hold table locks, so most aborts are lock timeouts.
func TestUnreachableLeaderIsNoLivelock(t *testing.T) {
	r := runOne(t, specOf(t, strings.Fields("protocol=2pl param=granularity=table param=lock-timeout=15ms workload=sql clients=8 logic=client "+
		"think=exp:22ms backoff-max=25ms max-attempts=3 shards=3 replicas=2 placement=range network=exp:1ms cpu-message=0s election-timeout=50ms "+
		"rpc-timeout=10ms duration=2.242s warmup=0s seed=968339 fault=partition:leader0/clients@1ms")...)[0])
	progress := r.Checks[slices.IndexFunc(r.Checks, func(c result.Check) bool { return c.Name == result.ProgressCheck })]
	if r.Aborts["lock-timeout"] <= r.Aborts["rpc-timeout"] || r.Verdict == reports.VerdictLivelocked || progress.Reason != result.SkipFaultsPreventProgress {
		t.Errorf("%s with the aborts %v and the check %+v, want the partition to explain the lack of progress", r.Verdict, r.Aborts, progress)
	}
}
