package sim_test

import (
	"context"
	"sync"
	"testing"

	_ "interleave/internal/testutil/tuned"
	"interleave/sim"
	"interleave/sim/spec"
)

// Concurrent calls of Run give the same results as consecutive ones.
func TestConcurrentRuns(t *testing.T) {
	var runs []spec.Run
	for _, replication := range []string{"raft", "quorum"} {
		runs = append(runs, specOf(t, "protocol=2pl,occ", "distribution=uniform", "ops=3", "warmup=0s", "requests=50", "replication="+replication)...)
	}
	var alone []string
	for _, r := range runs {
		alone = append(alone, runOne(t, r).Digest)
	}
	digests := make([]string, 2*len(runs))
	var wg sync.WaitGroup
	for i := range digests {
		wg.Go(func() {
			res, err := sim.Run(context.Background(), runs[i%len(runs)], sim.WithShortPilot(sim.Options{}))
			if err != nil {
				t.Error(err)
				return
			}
			digests[i] = res.Digest
		})
	}
	wg.Wait()
	for i, d := range digests {
		if want := alone[i%len(runs)]; d != want {
			t.Errorf("%s: digest %s beside other runs, %s alone", runs[i%len(runs)].Command(), d, want)
		}
	}
}
