//go:build slow

package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/sim"
)

// A run with an arrival rate just above capacity must be reported as unstable. The capacity of 24 clients on uniform
// keys is about 3,620 requests a second. With max-open, excess arrivals are rejected, so even a much higher rate must be stable.
func TestLoadJustAboveCapacity(t *testing.T) {
	if r := skewed(t, "protocol=2pl theta=0 clients=24 rate=3750"); !r.Unstable() || r.Confidence.P99NS.Known() {
		t.Errorf("unstable %v, p99 %+v", r.Unstable(), r.Confidence.P99NS)
	}
	if r := skewed(t, "protocol=2pl theta=0 rate=8000 max-open=100 requests=2000"); r.Unstable() || !strings.Contains(strings.Join(r.Notes, ";"), "% of the arrivals were rejected") {
		t.Errorf("admission control: unstable %v, notes %q", r.Unstable(), r.Notes)
	}
}

// Starvation must be reported as a livelock, and not as a deadlock. Here lock upgrades overtake the waiters in a
// lock's queue for as long as retries arrive. The blocked operations proceed once the retries stop.
func TestStarvationIsALivelock(t *testing.T) {
	s := specOf(t, strings.Fields(`protocol=mv2pl param=detect=wait param=detect-after=15ms param=detect-interval=15ms param=granularity=table
		param=update-lock=u param=victim=fewest-locks timestamps=oracle oracle-service=exp:500µs workload=tpcc workload-param=remote-lines=0.1
		workload-param=remote-payments=0.9 workload-param=transactions=new-order=1,payment=1 workload-param=value-bytes=50 workload-param=warehouses=3
		clients=12 logic=node write-path=buffered retry=immediate shards=2 replication=quorum read-path=read-index network=lognormal:100µs,1.5
		bandwidth=0 cpus=8 serve=granted cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=25ns fsync=0s requests=200 warmup=0s seed=808564`)...)[0]
	r, err := sim.Run(t.Context(), s, sim.Options{})
	if err != nil || r.Verdict != reports.VerdictLivelocked || !strings.Contains(r.Why, "starved: T") {
		t.Errorf("%v: %s: %s", err, r.Verdict, r.Why)
	}
}

func TestSlowProgressIsNoLivelock(t *testing.T) {
	for _, settings := range []string{
		// There are thousands of aborts per commit, but the holder of the only row keeps committing.
		"protocol=2pl-nowait retry=immediate keys=1 ops=1 read=0 rmw=1 clients=8 fsync=50ms warmup=0s requests=120",
		"protocol=2pl param=detect=wait param=detect-after=1s duration=30s",
		"protocol=2pl clients=1 think=1m duration=100s",
	} {
		mustBeOK(t, skewed(t, settings))
	}
}

func TestNoProgressIsAVerdict(t *testing.T) {
	for settings, want := range map[string]reports.Verdict{
		"protocol=to retry=immediate":                                           reports.VerdictLivelocked,
		"protocol=to retry=immediate duration=20s warmup=15s clients=8 keys=20": reports.VerdictLivelocked,
		// The livelock detector normally waits for two consecutive periods in which nearly all attempts abort (see
		// futileRounds). This run ends before then, but the livelock must still be reported.
		"protocol=to retry=immediate seed=6 duration=3s warmup=100ms initial-leaders=preset version=0.5.0": reports.VerdictLivelocked,
		// This run is livelocked although a few requests commit.
		"protocol=to retry=immediate theta=0 keys=5 ops=5 requests=200":                      reports.VerdictLivelocked,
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
