package pool

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/sim/spec"
)

func TestLongestRunsStartFirst(t *testing.T) {
	took := map[string]time.Duration{"2pl": 2, "to": 9, "occ": 1}
	var jobs []Job
	for seed := range rng.Seed(3) {
		for _, protocol := range []string{"2pl", "to", "occ"} {
			jobs = append(jobs, NewJob(spec.Run{Protocol: protocol, Workload: "ycsb", Seed: seed}))
		}
	}
	jobs[2].Mode = OnBoth
	order := func(parallel int) (started []int) {
		q := newQueue(jobs, parallel)
		for i, ok := q.next(); ok; i, ok = q.next() {
			started = append(started, i)
			q.ended(i, took[jobs[i].Spec.Protocol])
		}
		return started
	}
	// The replay, a probe of each protocol, and then the other seeds of to, 2pl and occ.
	if got, want := order(2), []int{2, 5, 1, 0, 4, 7, 3, 6, 8}; !slices.Equal(got, want) {
		t.Errorf("in parallel: got %v, want %v", got, want)
	}
	if got := order(1); len(got) != len(jobs) || !slices.IsSorted(got) {
		t.Errorf("one at a time: got %v, want the given order", got)
	}
}
