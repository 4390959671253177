package regress_test

import (
	"slices"
	"testing"

	"interleave/reports/analysis/regress"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestNamedMetrics(t *testing.T) {
	tail := func(r *result.Result, v int64) { r.Latency.P999NS = v * milli }
	deadlocks := func(r *result.Result, v int64) { r.Deadlocks = uint64(v) }
	longer := func(r *result.Result, v int64) { r.Deadlocks, r.Committed = uint64(v), uint64(100*v) }
	fairness := func(r *result.Result, v int64) {
		if v > 0 {
			r.Fairness.Clients = new(float64(v) / 100)
		}
	}
	five := func(v int64) []int64 { return slices.Repeat([]int64{v}, 5) }
	for _, c := range []struct {
		metric, row string
		set         func(*result.Result, int64)
		old, new    []int64
		want        regress.Assessment
	}{
		// The logarithms give t = 4 with 8 degrees of freedom: p = 0.004 after the choice between two tests, which a
		// correction for the four usual metrics would not leave significant.
		{"p99.9", "p99.9 latency", tail, five(20), []int64{420, 420, 420, 420, 20}, regress.Regression},
		{"p99.9", "p99.9 latency", tail, five(420), five(20), regress.Improvement},
		{"p99.9", "p99.9 latency", tail, []int64{20}, []int64{30}, regress.SeedsNeeded},
		{"deadlocks", "deadlocks per commit", deadlocks, five(100), five(120), regress.Regression},
		{"deadlocks", "deadlocks per commit", longer, five(100), five(120), regress.NotAssessed},
		{"fairness_clients", "client fairness", fairness, five(99), five(80), regress.Regression},
		{"fairness_clients", "client fairness", fairness, five(99), five(0), regress.OneSided},
	} {
		m, err := result.KnownMetrics().Parse(c.metric)
		if err != nil {
			t.Fatal(err)
		}
		old, new := fake.Seeds("a", c.set, c.old...), fake.Seeds("b", c.set, c.new...)
		usual, _ := regress.Compare(old, new, regress.Uniform(0.05))
		got, _ := regress.Compare(old, new, regress.Uniform(0.05).Testing(m))
		changes := got.Changed[0].Changes
		if last := changes[len(changes)-1]; last.Name != c.row || last.Assessment != c.want || got.Worse() != (c.want == regress.Regression) {
			t.Errorf("%s from %v to %v: %s is assessed as %v, want %v", c.metric, c.old, c.new, last.Name, last.Assessment, c.want)
		}
		if usual.Worse() || got.Tests != usual.Tests {
			t.Errorf("%s: the usual metrics have %d tests instead of %d, or fail", c.metric, got.Tests, usual.Tests)
		}
	}
}
