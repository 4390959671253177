package metric_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

var known = result.KnownMetrics()

func TestComparisons(t *testing.T) {
	for _, c := range []struct {
		dialect           metric.Dialect
		text, class, name string
		op                metric.Operator
		bound             float64
		relative          bool
	}{
		{metric.Threshold, "P99 < 50 ms", metric.All, "latency_p99_ns", "<", 50e6, false},
		{metric.Threshold, "long.p99.9≤1s", "long", "latency_p99.9_ns", "<=", 1e9, false},
		{metric.Threshold, "Pay.sql.abort rate<7%", "Pay.sql", "abort_ratio", "<", 0.07, false},
		{metric.Threshold, "latency.p99_ns<1e6", metric.All, "latency_p99_ns", "<", 1e6, false},
		{metric.Threshold, "“throughput >= 1.5k/s”", metric.All, "throughput", ">=", 1500, false},
		{metric.Threshold, "all.unavailable == 0", metric.All, "unavailable_ns", "=", 0, false},
		{metric.Constraint, "throughput >= 90%", metric.All, "throughput", ">=", 0.9, true},
		{metric.Constraint, "p99 <= 120%", metric.All, "latency_p99_ns", "<=", 1.2, true},
		{metric.Constraint, "abort_ratio <= 90%", metric.All, "abort_ratio", "<=", 0.9, false},
		{metric.Constraint, "abort_ratio <= 110% of best", metric.All, "abort_ratio", "<=", 1.1, true},
		{metric.Until, "aborts_per_commit > 50%", metric.All, "aborts_per_commit", ">", 0.5, false},
		{metric.Until, "latency > 1s", metric.All, "latency_mean_ns", ">", 1e9, false},
		{metric.Goal, "longest_wait_ns<=2e+9", metric.All, "longest_wait_ns", "<=", 2e9, false},
		{metric.Goal, "starved<5", metric.All, "starved", "<", 5, false},
	} {
		all, err := c.dialect.Parse(known, c.text)
		if err != nil {
			t.Errorf("%s: %v", c.text, err)
		} else if x := all[0]; x.Metric.Class != c.class || x.Metric.Name != c.name || x.Op != c.op || x.Bound != c.bound || x.Relative != c.relative {
			t.Errorf("%s: got %#v", c.text, x)
		}
	}
}

func TestErrors(t *testing.T) {
	for _, c := range []struct {
		dialect    metric.Dialect
		text, want string
	}{
		{metric.Threshold, "", "<, <=, >, >= or ="},
		{metric.Threshold, "1ms < p99 < 5ms", "join several with 'and'"},
		{metric.Threshold, "throughput > 1,000", "want METRIC"},
		{metric.Threshold, "p99 => 5ms", `operator "=>" is unknown`},
		{metric.Threshold, "long.starvd < 1%", `did you mean "long.starved"`},
		{metric.Threshold, "colour > 1", "throughput, abort_ratio, mean, p50"},
		{metric.Threshold, "long.deadlocks = 0", "not measured per class"},
		{metric.Threshold, "p99 < 50", "want a duration"},
		{metric.Threshold, "p99 < -5ms", "want a duration"},
		{metric.Threshold, "abort_ratio < 10", "from 0 to 1"},
		{metric.Threshold, "throughput > 90%", "want a rate"},
		{metric.Threshold, "throughput > NaN", "want a rate"},
		{metric.Until, "throughput > 90% of best", "want a rate"},
		{metric.Constraint, "throughput > 110%", "higher is better"},
		{metric.Constraint, "p99 < 90%", "lower is better"},
		{metric.Constraint, "p99 < 50", `want a duration, such as 50ms, or "N% of best"`},
		{metric.Constraint, "window > 90%", "no best value"},
		{metric.Constraint, "aborts_per_commit < 150%", `1.5 for the absolute value, or "150% of best"`},
	} {
		if _, err := c.dialect.Parse(known, c.text); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: got %v, want %s", c.text, err, c.want)
		}
	}
	m, _ := known.Parse("lnog.p99")
	if err := m.CheckClass([]string{"short", "long"}); err == nil || !strings.HasSuffix(err.Error(), "short, long, all") {
		t.Errorf("unknown class: %v", err)
	}
}

type values map[string]float64

func (v values) Measure(class, name string) (float64, bool) {
	x, ok := v[class+"."+name]
	return x, ok
}

func TestBounds(t *testing.T) {
	run := values{"all.throughput": 100, "long.starved": 0.1}
	for text, want := range map[string]bool{ // order: independent cases
		"throughput>=100": true, "long.starved<=10%": true, "throughput = 100": true, "throughput < 101": true,
		"throughput > 100": false, "long.starved < 10%": false,
	} {
		all, err := metric.Threshold.Parse(known, text)
		if err != nil {
			t.Fatal(err)
		}
		if value, _ := all[0].Metric.Of(run); all[0].Holds(value) != want || all[0].Negated().Holds(value) == want {
			t.Errorf("%s: want %v, and the opposite of its negation", text, want)
		}
	}
	all, _ := metric.Constraint.Parse(known, "throughput >= 50%, throughput_lost <= 150% of best")
	if a, b := all[0].Resolve(200).Bound, all[1].Resolve(-0.5).Bound; a != 100 || b != -0.25 {
		t.Errorf("resolved bounds are %v and %v, want 100 and -0.25", a, b)
	}
}

func TestNamesReadBack(t *testing.T) {
	for _, m := range known {
		for _, name := range []string{m.Name, m.String()} {
			if got, err := known.Parse(name); err != nil || got != m {
				t.Errorf("%s is read as %v, %v", name, got, err)
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("long.p99 < 50ms and throughput >= 90% of best")
	f.Fuzz(func(t *testing.T, text string) {
		all, err := metric.Constraint.Parse(known, text)
		if err != nil {
			return
		}
		if again, err := metric.Constraint.Parse(known, all.String()); err != nil || !slices.Equal(again, all) {
			t.Fatalf("%v is read back as %v, %v", all, again, err)
		}
	})
}

func TestBoundsOfEachDialect(t *testing.T) {
	for text, want := range map[string]string{ // the initials of the dialects that accept the text
		"starved < 1": "TCGU", "starved < 1.01": "GU", "starved > 0": "TCGU", "starved > -0.1": "G", "starved < x%": "",
		"deadlocks < 5/s": "U", "deadlocks < Inf": "", "p99 < 120%": "C", "latency_p99_ns < 1ms": "TCGU",
		"throughput >= 100%": "CU", "throughput > 100%": "U", "throughput <= 100%": "U", "throughput > 0%": "CU", "throughput > -1%": "",
		"p99 <= 100%": "C", "p99 < 100%": "", "p99 >= 100%": "",
		"throughput > 0.9 of best": "", "throughput > x% of best": "", "aborts_per_commit < 150% of best": "C",
	} {
		got := ""
		for i, d := range []metric.Dialect{metric.Threshold, metric.Constraint, metric.Goal, metric.Until} {
			if _, err := d.Parse(known, text); err == nil {
				got += "TCGU"[i : i+1]
			}
		}
		if got != want {
			t.Errorf("%s is accepted by %q, want %q", text, got, want)
		}
	}
}

func TestOperators(t *testing.T) {
	for op, want := range map[metric.Operator][3]bool{"<": {0: true}, "<=": {0: true, 1: true}, "=": {1: true}, ">=": {1: true, 2: true}, ">": {2: true}} {
		if got := [3]bool{op.Holds(1, 2), op.Holds(2, 2), op.Holds(3, 2)}; got != want || !metric.HasOperator(string(op)) {
			t.Errorf("1, 2 and 3 %s 2: %v", op, got)
		}
	}
}

func TestMeanNeedsEveryRun(t *testing.T) {
	runs := []values{{"all.throughput": 100}, {"all.throughput": 300}, {}}
	for n, want := range []float64{0, 100, 200, 0} {
		if got, defined := metric.Mean(known.MustParse("throughput"), runs[:n]); got != want || defined != (want > 0) {
			t.Errorf("%d runs: %v, %v", n, got, defined)
		}
	}
}

func TestFormat(t *testing.T) {
	for _, c := range []struct {
		name  string
		value float64
		want  string
	}{
		{"throughput", 1200, "1,200/s"},
		{"p99", -51e6, "−51.0 ms"},
		{"starved", 0.125, "12.5%"},
		{"deadlocks", 0, "0"},
		{"deadlocks", 3, "3"},
		{"deadlocks", 0.25, "0.25"},
		{"deadlocks/commit", 0.001234, "0.00123"},
		{"deadlocks/commit", 0, "0.00"},
		{"deadlocks/commit", 1234, "1,234"},
	} {
		m := known.MustParse(c.name)
		if got, cell := m.Format(c.value), m.FormatCell(c.value); got != c.want || cell != strings.TrimSuffix(c.want, "/s") {
			t.Errorf("%+v: %q, and %q in a table", c, got, cell)
		}
	}
}

func TestStoredNames(t *testing.T) {
	for _, c := range []struct {
		name, heading, better string
		unit                  metric.Unit
	}{
		{"long.p99", "p99 latency of long", "lower", metric.Time},
		{"throughput", "Throughput", "higher", metric.Rate},
		{"deadlocks / Commit", "Deadlocks per commit", "lower", metric.Number},
		{"aborts_late", "Aborts late", "neither", metric.Count},
		{"counter_stall_ns/commit", "Counter stall per commit", "neither", metric.Time},
	} {
		if m, err := known.ParseStored(c.name); err != nil || m.Heading() != c.heading || m.Better.String() != c.better || m.Unit != c.unit || m.Total {
			t.Errorf("%+v: %#v, %v", c, m, err)
		}
	}
	for name, want := range map[string]string{
		"colour": "unknown", "colour/commit": "unknown", "deadlocks/hour": "unknown", ".p99": "unknown", "long_p99": "unknown", "": "unknown", "p99/commit": "want a total",
	} {
		if _, err := known.ParseStored(name); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", name, err, want)
		}
	}
	for help, want := range map[string]string{"": "", "probes": "probes, per commit"} {
		if got := (metric.Metric{Total: true, Help: help}).PerCommit().Help; got != want {
			t.Errorf("help is %q, want %q", got, want)
		}
	}
}

func TestUnknownNameListsFamiliesOnce(t *testing.T) {
	s := metric.Set{{Short: "aborts_per_commit", PerClass: true}}
	for _, name := range strings.Fields("aborts_a aborts_b breakdown_a breakdown_b counter_a fsyncs") {
		s = append(s, metric.Metric{Short: name, Total: true})
	}
	const want = "one of aborts_per_commit; or, without a class, aborts_REASON, breakdown_PART, counter_NAME, fsyncs"
	if _, err := s.Parse("colour"); err == nil || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestScope(t *testing.T) {
	for _, c := range []struct{ name, classesOrZones, want string }{
		{"p99", "", ""},
		{"long.p99", "short long", ""},
		{"NewOrder.p99", "new-order", ""},
		{"long.p99", "all", "has no classes"},
		{"ALL.p99", "all", "unknown"},
		{"local.p99", "local", ""},
		{"Local.p99", "local", "unknown"},
		{"local.p99", "long", "only with home regions"},
		{"long.share", "long multi-home", ""},
		{"long.share", "long", "only with home regions"},
		{"cross_zone_bytes", "a b", ""},
		{"cross_zone_bytes", "", "several zones"},
		{"zone:a.p99", "a b", ""},
		{"zone:c.p99", "b a b", "want one of a, b"},
	} {
		m := known.MustParse(c.name)
		check := m.CheckClass
		if m.NeedsZones() {
			check = m.CheckZones
		}
		if err := check(strings.Fields(c.classesOrZones)); (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%+v: %v", c, err)
		}
	}
	all, _ := metric.Threshold.Parse(known, "throughput_lost < 1%, recovery < 1s")
	if m := all.Metrics(); len(m) != 2 || !m[0].NeedsBaseline() || m[1].NeedsBaseline() {
		t.Errorf("of %v, only the first needs a baseline", m)
	}
}
