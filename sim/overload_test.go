package sim_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/result"
)

// In the fluid model, a surge of factor k and length d leaves a backlog of (kλ − μ)d, which drains at the rate μ − λ.
func TestSurgeDrainsAsAFluid(t *testing.T) {
	const capacity, seeds = 2000.0, 3
	const server = "protocol=2pl replication=none shards=1 machines=1 network=0s fsync=0s distribution=uniform ops=1 read=1 " +
		"cpus=1 cpu-op=500us cpu-commit=0s cpu-message=0s clients=4 check=false warmup=0s duration=9s "
	for _, c := range firstCases(t, 1, []struct{ rate, factor float64 }{{400, 12}, {1000, 4}, {1600, 2}}) {
		peak, drain := c.factor*c.rate-capacity, capacity-c.rate
		var recovery, backlog, fluid float64
		for _, run := range specOf(t, strings.Fields(fmt.Sprintf("%srate=%v fault=surge=%v:clients@2s+1s seed=1..%d", server, c.rate, c.factor, seeds))...) {
			r := runOne(t, run)
			if mustBeOK(t, r); r.RecoveryVerdict() != result.Recovered {
				t.Fatalf("rate %v: %+v", c.rate, r.Availability.Backlog)
			}
			recovery += float64(*r.Availability.RecoveryNS) / 1e9 / seeds
			for i, n := range r.OverTime.Backlog {
				at := float64(int64(i+1)*r.OverTime.StepNS) / 1e9
				backlog, fluid = backlog+float64(n), fluid+max(0, min(peak*(at-2), peak-drain*(at-3)))
			}
		}
		want := 1 + peak/drain
		t.Logf("rate %v: recovery after %.2f s, against %.2f s; the mean backlog is %.3f times the model's", c.rate, recovery, want, backlog/fluid)
		if math.Abs(recovery/want-1) > 0.07 || math.Abs(backlog/fluid-1) > 0.12 {
			t.Errorf("rate %v differs from the fluid model", c.rate)
		}
	}
}

func mustSummarize(t *testing.T, r *result.Result, phrases ...string) {
	t.Helper()
	var b strings.Builder
	if err := reports.WriteAnswer(&b, []*result.Result{r}, reports.Width); err != nil {
		t.Fatal(err)
	}
	for _, want := range phrases {
		if !strings.Contains(strings.Join(strings.Fields(b.String()), " "), want) {
			t.Errorf("want %q in:\n%s", want, b.String())
		}
	}
}

func TestCollapseOfAClosedLoopIsNamed(t *testing.T) {
	r := runWith(t, strings.Fields("replication=raft protocol=2pl distribution=uniform keys=300 clients=400 think=exp:1s fault=pause:n1@2s+500ms duration=5s")...)
	if collapsed, _ := result.CollapsedMetric.Lookup(r); collapsed != 1 || r.RecoveryVerdict() != result.Collapsed {
		t.Errorf("the metric is %v, with %+v", collapsed, r.Availability)
	}
	mustSummarize(t, r, "collapsed", "main overhead: lock wait")
}

func TestFewRequestsSufficeForATimeToRecover(t *testing.T) {
	const system = "replication=raft protocol=2pl distribution=uniform "
	for _, settings := range []string{
		"rate=100 fault=pause:n1@500ms+300ms duration=2500ms", // few requests before the fault
		"rate=50 fault=pause:n1@2s+300ms duration=3s seed=2",  // few after it
	} {
		a := runWith(t, strings.Fields(system+settings)...).Availability
		if a.RecoveryNS == nil || math.Abs(float64(*a.RecoveryNS)-300e6) > 20e6 {
			t.Errorf("%s: %+v, want a recovery as the pause ends", settings, a)
		}
	}
	for _, load := range []string{"rate=100", "clients=2"} {
		r := runWith(t, strings.Fields(system+load+" fault=pause:n1@20ms+300ms duration=1s")...)
		mustSummarize(t, r, "baseline too short", "start the first fault later")
	}
}
