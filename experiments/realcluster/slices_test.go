package realcluster_test

import (
	"maps"
	"testing"

	"interleave/experiments/realcluster"
	"interleave/experiments/realcluster/load"
	"interleave/reports/result"
)

// inThreeSlices returns the result after each slice.
func inThreeSlices(t *testing.T, c *realcluster.Cluster, settings string) (results []*result.Result) {
	plan, config := planOf(settings)
	plan.NoSync, config.Progress = true, &load.Progress{}
	for range 3 {
		r := must(c.Run(plan, config))
		if r.Verdict != result.VerdictOK || r.Isolation.Transactions < r.Committed {
			t.Fatalf("%s: %s (%s), and %d of %d commits were checked", settings, r.Verdict, r.Why, r.Isolation.Transactions, r.Committed)
		}
		results = append(results, r)
	}
	return results
}

func TestSlicesContinueTheRun(t *testing.T) {
	c := newCluster(t)
	const alone = "protocol=2pl clients=1 ops=3 "
	sliced, whole := inThreeSlices(t, c, alone+"requests=5")[2], passing(t, c, alone+"requests=15")
	if sliced.Committed != 15 || !maps.Equal(messages(sliced), messages(whole)) {
		t.Errorf("three slices sent %v, but one run %v", messages(sliced), messages(whole))
	}

	// A client that loses a conflict backs off for the rest of the run.
	contended := inThreeSlices(t, c, "protocol=2pl-nowait keys=1 ops=1 update=1 shards=1 start-spread=1ns requests=10 backoff=1h backoff-max=1h")
	if first, last := contended[0], contended[2]; last.OldestNS < last.VirtualNS-first.VirtualNS || last.AbortedAttempts >= 8 {
		t.Errorf("after %d aborts, the oldest request has waited for %d of %d ns", last.AbortedAttempts, last.OldestNS, last.VirtualNS)
	}

	for _, settings := range []string{"protocol=2pl-woundwait " + everyOperation, "protocol=to workload=tpcc", "protocol=occ mix=d"} {
		inThreeSlices(t, c, settings+" replicas=1 requests=10")
	}
}
