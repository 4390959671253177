package rank

import (
	"fmt"
	"math"
	"testing"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func seedsOf(protocol string, throughputs ...float64) (runs []*result.Result) {
	for seed, mean := range throughputs {
		runs = append(runs, fake.Point(protocol, `"ops":1`, seed, mean, 1))
	}
	return runs
}

func TestRatioIsPairedBySeed(t *testing.T) {
	base := NewVariant("a", By{}, seedsOf("a", 100, 200, 300))
	for _, c := range []struct {
		runs []*result.Result
		want result.Interval
	}{
		{seedsOf("b", 200, 400, 600), result.Interval{Mean: 2}},                                        // The seeds differ widely, but agree on the ratio.
		{seedsOf("b", 210, 400, 590), result.Interval{Mean: 2, Half: 4.303 * 10 / math.Sqrt(3) / 200}}, // The residuals are 10, 0 and −10.
		{seedsOf("b", 300, 600), result.Interval{Mean: 3}},                                             // The third seed has no partner.
		{seedsOf("b", 500), result.Interval{Mean: 2.5, Half: stats.NoInterval}},
	} {
		got, ok := NewVariant("b", By{}, c.runs).RatioTo(base)
		if !ok || math.Abs(got.Mean-c.want.Mean) > 1e-9 || math.Abs(got.Half-c.want.Half) > 1e-4 {
			t.Errorf("got %+v (%v), want %+v", got, ok, c.want)
		}
	}
	if _, ok := base.RatioTo(NewVariant("c", By{}, []*result.Result{{}})); ok {
		t.Error("there is a ratio to a throughput of 0")
	}
}

// epochSweep has calvin at three epochs, and 2pl once, for each number of operations.
func epochSweep(ops ...int) (all []*result.Result) {
	for _, n := range ops {
		for _, epoch := range []string{"3ms", "1ms", "10ms"} {
			all = append(all, fake.Point("calvin", fmt.Sprintf(`"param":{"calvin.epoch":%q,"calvin.locks":"shared"},"ops":%d`, epoch, n), 1, 100, 1))
		}
		all = append(all, fake.Point("2pl", fmt.Sprintf(`"ops":%d`, n), 1, 100, 1))
	}
	return all
}

func TestViewChoosesItsAxis(t *testing.T) {
	for _, c := range []struct {
		results []*result.Result
		layout  dimension.Layout
		want    string // the axis, and the numbers of configurations and of rows
	}{
		{epochSweep(1), dimension.Layout{}, "epoch 3 2"},
		{epochSweep(1), dimension.Layout{X: "protocol"}, " 1 4"},
		{epochSweep(1, 2), dimension.Layout{}, "epoch 6 2"},
		{epochSweep(1, 2, 3), dimension.Layout{}, "ops 3 4"},
		{epochSweep(1, 2, 3), dimension.Layout{X: "calvin.epoch"}, "epoch 9 2"},
		{epochSweep(1, 2), dimension.Layout{Panels: "epoch"}, "ops 6 2"},
		{fake.CommitSweep("2pl", ""), dimension.Layout{X: "commit"}, "commit 2 1"},
	} {
		v, err := NewView(By{}, c.results, c.layout)
		if got := fmt.Sprintf("%s %d %d", v.Axis.Name(), len(v.Configurations), len(v.Rows())); got != c.want || err != nil {
			t.Errorf("%+v: got %q and %v, want %q", c.layout, got, err, c.want)
		}
		for i := range v.Configurations {
			if n := len(v.Configurations[i].Variants); n != len(v.Rows()) {
				t.Errorf("%+v: %v has %d of %d rows", c.layout, v.Configurations[i].Values, n, len(v.Rows()))
			}
		}
	}
}

func TestViewRefusesUnknownNames(t *testing.T) {
	for l, want := range map[dimension.Layout]string{
		{X: "locks"}:              `x: "locks" is not swept: want one of ops, epoch, protocol`,
		{Panels: "seed"}:          `panels: "seed" is not swept: want one of ops, epoch, protocol, metric`,
		{X: "ops", Panels: "ops"}: "panels: ops is also the x-axis: want another dimension, or metric",
		{RelativeTo: "occ"}:       `relative-to: "occ" is not a row: want one of calvin, 2pl`,
	} {
		if _, err := NewView(By{}, epochSweep(1, 2), l); fmt.Sprint(err) != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

// The stored form of a crossover has all workload parameters as one setting.
func TestCrossoverAlongAWorkloadParameter(t *testing.T) {
	var all []*result.Result
	for i, lead := range []float64{-50, 50} {
		at := fmt.Sprintf(`"workload-param":{"hot-ops":"0.%d","variant":"x"}`, i+1)
		all = append(all, fake.Point("a", at, 1, 100, 1), fake.Point("b", at, 1, 100+lead, 1))
	}
	found := Compare(By{}, all).Crossovers()
	if len(found) != 1 {
		t.Fatalf("got %d crossovers", len(found))
	}
	if got := found[0].stored(By{}.Metric()); got.Setting != "workload-param" || got.From != "hot-ops=0.1, variant=x" || got.To != "hot-ops=0.2, variant=x" {
		t.Errorf("got %+v", got)
	}
}
