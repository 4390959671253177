package loadsearch

import (
	"testing"
	"time"

	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestPeakCountsGoodputOfSustainedLoads(t *testing.T) {
	for commits, eligible := range map[int]bool{9500: true, 8500: false} {
		r := fake.WithDeadline("2pl", time.Second, commits, commits)
		r.Misses.Committed = r.Committed / 2
		if e := estimateOf(&point{results: []*result.Result{r}}, nil); e.eligible() != eligible || e.throughput != r.Throughput/2 {
			t.Errorf("%d commits of 10,000: %+v", commits, e)
		}
	}
}
