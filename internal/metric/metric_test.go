package metric

import (
	"slices"
	"strings"
	"testing"
)

func TestComparisons(t *testing.T) {
	for _, c := range []struct {
		dialect           Dialect
		text, class, name string
		op                Operator
		bound             float64
		relative          bool
	}{
		{Threshold, "P99 < 50 ms", All, "latency_p99_ns", "<", 50e6, false},
		{Threshold, "long.p99.9≤1s", "long", "latency_p99.9_ns", "<=", 1e9, false},
		{Threshold, "Pay.sql.abort rate<7%", "Pay.sql", "abort_ratio", "<", 0.07, false},
		{Threshold, "latency.p99_ns<1e6", All, "latency_p99_ns", "<", 1e6, false},
		{Threshold, "“throughput >= 1.5k/s”", All, "throughput", ">=", 1500, false},
		{Threshold, "all.unavailable == 0", All, "unavailable_ns", "=", 0, false},
		{Constraint, "throughput >= 90%", All, "throughput", ">=", 0.9, true},
		{Constraint, "p99 <= 120%", All, "latency_p99_ns", "<=", 1.2, true},
		{Constraint, "abort_ratio <= 90%", All, "abort_ratio", "<=", 0.9, false},
		{Constraint, "abort_ratio <= 110% of best", All, "abort_ratio", "<=", 1.1, true},
		{Until, "aborts_per_commit > 50%", All, "aborts_per_commit", ">", 0.5, false},
		{Until, "latency > 1s", All, "latency_mean_ns", ">", 1e9, false},
		{Goal, "longest_wait_ns<=2e+9", All, "longest_wait_ns", "<=", 2e9, false},
		{Goal, "starved<5", All, "starved", "<", 5, false},
	} {
		all, err := c.dialect.Parse(c.text)
		if err != nil {
			t.Errorf("%s: %v", c.text, err)
		} else if x := all[0]; x.Metric.Class != c.class || x.Metric.Name != c.name || x.Op != c.op || x.Bound != c.bound || x.Relative != c.relative {
			t.Errorf("%s: got %#v", c.text, x)
		}
	}
}

func TestErrors(t *testing.T) {
	for _, c := range []struct {
		dialect    Dialect
		text, want string
	}{
		{Threshold, "", "<, <=, >, >= or ="},
		{Threshold, "1ms < p99 < 5ms", "join several with 'and'"},
		{Threshold, "throughput > 1,000", "want METRIC"},
		{Threshold, "p99 => 5ms", `operator "=>" is unknown`},
		{Threshold, "long.starvd < 1%", `did you mean "long.starved"`},
		{Threshold, "speed > 1", "throughput, abort_ratio, mean, p50"},
		{Threshold, "long.deadlocks = 0", "not measured per class"},
		{Threshold, "p99 < 50", "want a duration"},
		{Threshold, "p99 < -5ms", "want a duration"},
		{Threshold, "abort_ratio < 10", "from 0 to 1"},
		{Threshold, "throughput > 90%", "want a rate"},
		{Threshold, "throughput > NaN", "want a rate"},
		{Until, "throughput > 90% of best", "want a rate"},
		{Constraint, "throughput > 110%", "higher is better"},
		{Constraint, "p99 < 90%", "lower is better"},
		{Constraint, "window > 90%", "no best value"},
		{Constraint, "aborts_per_commit < 150%", "1.5 for the absolute value, or '150% of best'"},
	} {
		if _, err := c.dialect.Parse(c.text); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: got %v, want %s", c.text, err, c.want)
		}
	}
	m, _ := Parse("lnog.p99")
	if err := m.CheckClass([]string{"short", "long"}); err == nil || !strings.HasSuffix(err.Error(), "short, long, all") {
		t.Errorf("unknown class: %v", err)
	}
}

type values map[string]float64

func (v values) Measure(class, name string) (float64, bool) {
	x, ok := v[class+"."+name]
	return x, ok
}

func TestMetBy(t *testing.T) {
	run := values{"all.throughput": 100, "long.starved": 0.1}
	for text, want := range map[string]bool{ // order: independent cases
		"throughput>=100,long.starved<=10%": true, "throughput = 100 && throughput < 101": true,
		"throughput > 100": false, "throughput > 1 AND long.starved < 10%": false, "short.starved < 1": false,
	} {
		if all, err := Threshold.Parse(text); err != nil || all.MetBy(run) != want {
			t.Errorf("%s: want %v (%v)", text, want, err)
		}
	}
	all, _ := Constraint.Parse("throughput >= 50%, throughput_lost <= 150% of best")
	if a, b := all[0].Resolve(200).Bound, all[1].Resolve(-0.5).Bound; a != 100 || b != -0.25 {
		t.Errorf("resolved bounds are %v and %v, want 100 and -0.25", a, b)
	}
}

func TestNamesReadBack(t *testing.T) {
	for _, m := range List() {
		for _, name := range []string{m.Name, m.String()} {
			if got, err := Parse(name); err != nil || got != m {
				t.Errorf("%s is read as %v, %v", name, got, err)
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("long.p99 < 50ms and throughput >= 90% of best")
	f.Fuzz(func(t *testing.T, text string) {
		all, err := Constraint.Parse(text)
		if err != nil {
			return
		}
		if again, err := Constraint.Parse(all.String()); err != nil || !slices.Equal(again, all) {
			t.Fatalf("%v is read back as %v, %v", all, again, err)
		}
	})
}
