package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/sim"
)

func TestNoProgressIsAVerdict(t *testing.T) {
	for settings, want := range map[string]reports.Verdict{
		"protocol=to retry=immediate":                                                        reports.VerdictLivelocked,
		"protocol=to retry=immediate duration=20s warmup=15s clients=8 keys=20":              reports.VerdictLivelocked,
		"protocol=to retry=immediate seed=6 duration=3s warmup=100ms initial-leaders=preset": reports.VerdictLivelocked, // ends before two rounds
		"protocol=to retry=immediate theta=0 keys=5 ops=5 requests=200":                      reports.VerdictLivelocked, // with rare commits
		"protocol=2pl theta=1 param=detect=wait param=detect-after=1m duration=4s warmup=2s": reports.VerdictStalled,
	} {
		t.Run(settings, func(t *testing.T) {
			t.Parallel()
			r := skewed(t, settings)
			if r.Verdict != want || r.VirtualNS > int64(20*time.Second) || r.Confidence.Throughput.Known() {
				t.Errorf("%s after %d ns, want %s without an interval: %s", r.Verdict, r.VirtualNS, want, r.Why)
			}
		})
	}
}

func TestSlowProgressIsNoLivelock(t *testing.T) {
	for _, settings := range []string{
		// Thousands of aborts for each commit, while the holder of the one row commits.
		"protocol=2pl-nowait retry=immediate keys=1 ops=1 read=0 rmw=1 clients=8 fsync=50ms warmup=0s requests=120",
		"protocol=2pl param=detect=wait param=detect-after=1s duration=30s",
		"protocol=2pl clients=1 think=1m duration=100s",
	} {
		mustBeOK(t, skewed(t, settings))
	}
}

// With 24 sessions, 2pl commits about 900 requests a second and to about 1,450.
func TestUnstableIsNeverBest(t *testing.T) {
	over, under := skewed(t, "protocol=2pl rate=1200 requests=3000"), skewed(t, "protocol=to rate=1200 requests=3000")
	if !over.Unstable || under.Unstable {
		t.Fatalf("unstable: 2pl %v, to %v", over.Unstable, under.Unstable)
	}
	over.Throughput = 10 * under.Throughput
	var text strings.Builder
	if err := reports.WriteAnswer(&text, []*reports.Result{over, under}, 80); err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(text.String(), "  best ")
	_, rest, _ = strings.Cut(rest, "\n")
	if line, _, _ := strings.Cut(rest, "\n"); !strings.HasPrefix(line, "2pl ") || !strings.Contains(line, " unstable ") {
		t.Error(text.String())
	}
}

// The capacity on uniform keys is about 3,620 requests a second.
func TestLoadJustAboveCapacity(t *testing.T) {
	if r := skewed(t, "protocol=2pl theta=0 rate=3750"); !r.Unstable || r.Confidence.P99NS.Known() {
		t.Errorf("unstable %v, p99 %+v", r.Unstable, r.Confidence.P99NS)
	}
	if r := skewed(t, "protocol=2pl theta=0 rate=8000 max-open=100 requests=2000"); r.Unstable || !strings.Contains(strings.Join(r.Notes, ";"), "% of the arrivals were rejected") {
		t.Errorf("admission control: unstable %v, notes %q", r.Unstable, r.Notes)
	}
}

func TestOutageOverTheWholeWindow(t *testing.T) {
	if r := skewed(t, "protocol=2pl replication=raft theta=0 clients=4 crash=n1@50ms+5s,n2@50ms+5s duration=3s"); r.Verdict != reports.VerdictStalled || r.Overloaded {
		t.Errorf("verdict %s, overloaded %v", r.Verdict, r.Overloaded)
	}
}

func TestOutageIsNotReportedAsLivelock(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=2pl", "distribution=uniform", "crash=n1@100ms,n2@100ms", "max-virtual-time=3s")[0])
	if !strings.Contains(r.Why, "without a leader") || strings.Contains(r.Why, "livelock") {
		t.Errorf("verdict %s: %s", r.Verdict, r.Why)
	}
}

// Lock conversions overtake the queue for as long as retries arrive. That is starvation and no deadlock:
// the blocked operations go on once the retries stop.
func TestStarvationIsALivelock(t *testing.T) {
	s := specOf(t, strings.Fields(`protocol=mv2pl param=detect=wait param=detect-after=15ms param=detect-interval=15ms param=granularity=table
		param=update-lock=u param=victim=fewest-locks timestamps=oracle oracle-service=exp:500µs workload=tpcc workload-param=remote-lines=0.1
		workload-param=remote-payments=0.9 workload-param=transactions=new-order=1,payment=1 workload-param=value-bytes=50 workload-param=warehouses=3
		clients=12 logic=node write-path=buffered retry=immediate shards=2 replication=quorum read-path=read-index network=lognormal:100µs,1.5
		bandwidth=0 cpus=8 serve=granted cpu-op=0s cpu-commit=0s cpu-check=0s cpu-step=25ns fsync=0s requests=200 warmup=0s seed=808564`)...)[0]
	r, err := sim.Run(t.Context(), s, sim.Options{})
	if err != nil || r.Verdict != reports.VerdictLivelocked || !strings.Contains(r.Why, "starved: T") {
		t.Errorf("%v: %s: %s", err, r.Verdict, r.Why)
	}
}

// A wait clause sets no timer, so it must not delay the test that tells starvation from a stall.
func TestStarvationWithAWaitClause(t *testing.T) {
	s := specOf(t, strings.Fields(`protocol=ssi param=conflict=first-committer param=detect=wait param=detect-after=50ms param=detect-interval=5ms
		timestamps=oracle workload-param=op-think=lognormal:250µs,2 workload-param=scan-length-min=2 workload-param=scan-lengths=uniform
		workload-param=delete=0.2 workload-param=undo=0.2 workload-param=value-bytes=250 workload-param=wait=skip-locked distribution=zipfian
		keys=6 ops=4 rmw=0.2 classes=reader:1:ops=2-3,read=1;writer:1:ops=1,rmw=1;mixed:1:ops=2-4,read=0.3,scan=0.2,update=0.3,insert=0.1,delete=0.1
		clients=16 backoff=2.5ms backoff-max=10ms shards=2 machines=5 replication=none commit=two-phase network=uniform:0s,2ms cpu-op=5µs
		cpu-commit=exp:500µs cpu-check=0s fsync=1ms disk-bandwidth=0 requests=3000 warmup=0s seed=173184`)...)[0]
	r, err := sim.Run(t.Context(), s, sim.Options{})
	if err != nil || r.Verdict != reports.VerdictLivelocked || !strings.Contains(r.Why, "starved: T") {
		t.Errorf("%v: %s: %s", err, r.Verdict, r.Why)
	}
}
