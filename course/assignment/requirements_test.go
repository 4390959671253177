package assignment

import (
	"fmt"
	"testing"

	"interleave/experiments/prototest"
)

func TestRequirementsInWords(t *testing.T) {
	a := parse(t, "shards: 1\nrequire: starvation\nschedules:\n- {schedule: w1(x) w2(x), expect: T1 or T2 aborts}\nrun:\n  seed: 1..2 # few\n  ops: 5\ngoal: p99 < 1s\npoints: 9")
	var got string
	for _, r := range a.Requirements() {
		got += fmt.Sprintln(r.Worth, r.Title+r.Schedule, r.Text)
	}
	const want = `3 The protocol is correct. It passes all properties, at the isolation level serializable or a stronger one, on one shard. These may not be skipped: starvation.
3 w1(x) w2(x) T1 or T2 aborts
3 Each simulation has p99 < 1s. They run once everything else passes, with seed: 1..2, ops: 5.
`
	if got != want {
		t.Errorf("got\n%s", got)
	}
}

func TestBestCase(t *testing.T) {
	a := parse(t, "credit: all\nschedules:\n- {schedule: w1(x), expect: T1 commits}\nrun: {}\npoints: {properties: 1, schedules: 2, goal: 4}")
	for failed, want := range map[string]float64{"": 7, "schedule-1": 1, "isolation": 2, "run": 3} {
		var results []prototest.Result
		if failed != "" {
			results = append(results, prototest.Result{Name: failed, Status: prototest.Failed})
		}
		if got, _ := Score(a.BestCase(results)); got != want {
			t.Errorf("after a failure of %q: got %v, want %v", failed, got, want)
		}
	}
}
