package regress

import (
	"slices"
	"testing"
	"time"

	"interleave/reports/analysis/metric"
	"interleave/reports/result/fake"
)

func TestLateCommitsChangeGoodput(t *testing.T) {
	p := pair{old: fake.WithDeadline("2pl", time.Second, 9000, 9000), new: fake.WithDeadline("2pl", time.Second, 9000, 9000)}
	p.new.Misses.Committed = 9000
	changes := changesOf([]pair{p}, Tolerance{})
	for name, want := range map[string]float64{metric.Goodput: 900, metric.Missed: 0.55} {
		if !slices.ContainsFunc(changes, func(c Change) bool { return c.id.Name == name && c.New == want && c.worsened() }) {
			t.Errorf("%s has not worsened to %v", name, want)
		}
	}
}
