package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/txnproto/engine/wire"
)

// TestAdmissionOnIdleCPU runs three transactions, A, B and C, that arrive together at one CPU. Each transaction
// consists of three reads of 1 ms.
//
//	Admission  Order of the jobs  End times (ms)  Waits for admission (ms)
//	immediate  A B C A B C A B C  7, 8, 9         0, 0, 0
//	idle-cpu   A A A B B B C C C  3, 6, 9         0, 3, 6
func TestAdmissionOnIdleCPU(t *testing.T) {
	for _, c := range []struct {
		admission       string
		latency, queued time.Duration // summed over the three transactions
	}{
		{"immediate", 24 * time.Millisecond, 0},
		{"idle-cpu", 18 * time.Millisecond, 9 * time.Millisecond},
	} {
		r := runOne(t, specOf(t, "admission="+c.admission, "protocol=2pl", "logic=node", "clients=3", "per-client=1",
			"distribution=uniform", "ops=3", "read=1", "shards=1", "machines=1", "replication=none", "network=0s", "fsync=0s",
			"cpus=1", "cpu-op=1ms", "cpu-commit=0s", "cpu-check=0s", "cpu-message=0s", "cpu-apply=0s", "cpu-step=0s")[0])
		mustBeOK(t, r)
		latency := time.Duration(r.Latency.SumNS).Round(time.Microsecond)
		queued := time.Duration(r.Breakdown[wire.PartAdmission]).Round(time.Microsecond)
		if r.Committed != 3 || latency != c.latency || queued != c.queued {
			t.Errorf("%s: %d commits in %v, %v of it queued; want 3 in %v, %v queued", c.admission, r.Committed, latency, queued, c.latency, c.queued)
		}
	}
}

// A request that still waits for admission at the end of the run has not been received, so the cost check must not
// expect CPU time for it. Here almost all clients wait.
func TestCostCheckOmitsRequestsAwaitingAdmission(t *testing.T) {
	mustBeOK(t, runOne(t, specOf(t, "admission=idle-cpu", "protocol=2pl", "logic=node", "clients=100", "distribution=uniform",
		"read=1", "shards=1", "machines=1", "replication=none", "cpus=1", "warmup=20ms", "requests=200")[0]))
}

func TestAdmissionWithoutEffectIsNoted(t *testing.T) {
	const common = "admission=idle-cpu protocol=2pl-nowait logic=node distribution=uniform replication=none cpus=1 warmup=1ms requests=50 "
	for settings, want := range map[string]string{
		"network=five-regions leaders=london+tokyo+sao-paulo client-zones=dallas clients=30": "at nodes that lead no shard",
		"shards=1 machines=3 clients=30":          "",
		"shards=1 machines=1 clients=1 think=1ms": "(no transaction arrived at busy CPUs)",
		"shards=3 machines=3 clients=30":          "",
	} { // order: the cases are independent
		notes := runOne(t, specOf(t, strings.Fields(common+settings)...)[0]).Notes
		if strings.Contains(strings.Join(notes, "\n"), "--admission has no effect "+want) != (want != "") {
			t.Errorf("%s: notes %q, want %q", settings, notes, want)
		}
	}
}
