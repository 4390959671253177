package regress

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// DefaultTolerance is the tolerance of simulate compare and simulate nightly.
const DefaultTolerance = 0.05

// Tolerance has the largest change of each metric that does not count as a regression. It is relative to the old
// value, except for a metric that is itself a share, where it is an absolute difference (see commonShare).
type Tolerance struct {
	Default float64
	Metrics []MetricTolerance // the exceptions
	// Named has metrics to test besides the usual ones. A metric with an exception is tested too. See Tolerance.Testing.
	Named []metric.Metric
}

// MetricTolerance is the tolerance of one metric. That of a total also covers the groups that have none of their own.
type MetricTolerance struct {
	Metric metric.Metric
	Share  float64
}

// Uniform returns the same tolerance for all metrics.
func Uniform(share float64) Tolerance { return Tolerance{Default: share} }

// ToleranceSyntax describes what ParseTolerance accepts.
const ToleranceSyntax = "a percentage from 0 to 1000, such as 2% or 0.5%, or a list such as 5%,p99=15%"

// ParseTolerance reads a list such as "5%,p99=15%,long.p99=30%".
func ParseTolerance(text string) (Tolerance, error) {
	t, seen := Uniform(DefaultTolerance), map[string]bool{}
	for item := range strings.SplitSeq(text, ",") {
		at := strings.LastIndex(item, "=")
		number, hasSign := strings.CutSuffix(strings.TrimSpace(item[at+1:]), "%")
		percent, err := strconv.ParseFloat(input.Number(number), 64)
		// Between 0 and 1 the percent sign is required, because 0.05 may mean 5%.
		if valid := err == nil && percent >= 0 && percent <= 1000 && (hasSign || percent == 0 || percent >= 1); !valid {
			return t, fmt.Errorf("%q is not allowed: want %s", text, ToleranceSyntax)
		}
		subject := "all metrics"
		if at < 0 {
			t.Default = percent / 100
		} else {
			m, err := parseTested(item[:at])
			if err != nil {
				return t, err
			}
			subject = m.String()
			t.Metrics = append(t.Metrics, MetricTolerance{m, percent / 100})
		}
		if seen[subject] {
			return t, fmt.Errorf("%q has two values for %s: want one", text, subject)
		}
		seen[subject] = true
	}
	return t, nil
}

// parseTested reads the name of a metric, and returns the form in which it is tested.
func parseTested(name string) (metric.Metric, error) {
	m, err := result.KnownMetrics().Parse(name)
	if err == nil && m.Better == metric.Neither {
		err = fmt.Errorf("metric %q only describes a run: want one for which higher or lower is better, such as p99", name)
	}
	return testedForm(m), err
}

// Testing returns a copy of t under which m is tested too. Higher or lower values of m must be better.
func (t Tolerance) Testing(m metric.Metric) Tolerance {
	if m = testedForm(m); !slices.Contains(t.Named, m) {
		t.Named = append(slices.Clip(t.Named), m)
	}
	return t
}

// named returns the metrics that the user has named, with or without a tolerance.
func (t Tolerance) named() []metric.Metric {
	all := slices.Clone(t.Named)
	for _, own := range t.Metrics {
		if !slices.Contains(all, own.Metric) {
			all = append(all, own.Metric)
		}
	}
	return all
}

// Check returns an error if t names a class or a zone that is tested in none of the results, or if t.Named has a
// metric of faults or deadlines although no result has any.
func (t Tolerance) Check(results []*result.Result) error {
	groups := []string{metric.All}
	for _, r := range results {
		groups = append(groups, runset.Groups(r)...)
	}
	slices.Sort(groups)
	groups = slices.Compact(groups)
	known := input.Printable(strings.Join(groups, ", "))
	for _, own := range t.Metrics {
		if !slices.ContainsFunc(groups, own.names) && !definedIn(results, own.Metric) {
			return fmt.Errorf("tolerance: %q names no class or zone that is tested: want one of %s", own.Metric, known)
		}
	}
	for _, m := range t.Named {
		switch {
		case !slices.ContainsFunc(results, func(r *result.Result) bool { return r.MeasuredClass(m.Class) != nil }):
			return fmt.Errorf("metric: %q names no class or zone of the runs: want one of %s", m, known)
		case m.Faults && !slices.ContainsFunc(results, func(r *result.Result) bool { return r.Availability != nil }):
			return fmt.Errorf("metric: %q is measured only in runs with faults: want runs with a fault or a crash", m)
		case m.Name == metric.Missed && !result.HasDeadlines(results...):
			return fmt.Errorf("metric: %q is measured only with a deadline: want runs with a deadline", m)
		}
	}
	return nil
}

// Undefined returns the metrics that t names, but that cannot be tested because none of the results has a value.
func (t Tolerance) Undefined(results []*result.Result) []metric.Metric {
	return slices.DeleteFunc(t.named(), func(m metric.Metric) bool { return definedIn(results, m) })
}

func definedIn(results []*result.Result, m metric.Metric) bool {
	return slices.ContainsFunc(results, func(r *result.Result) bool { _, defined := m.Of(r); return defined })
}

// names reports whether the tolerance is that of the group, in any of its spellings.
func (t MetricTolerance) names(group string) bool {
	return input.Identifier(t.Metric.Class, []string{group}) == group
}

// entry returns the index of the exception that applies to a metric, or -1.
func (t Tolerance) entry(m metric.Metric) int {
	names := []string{m.Name, nameInGroups(m)}
	if m.Name == medianLatency.id.Name && m.Class == metric.All { // It stands in for the mean.
		names = append(names, result.MeanLatencyMetric.Name)
	}
	for _, name := range names {
		for _, group := range []string{m.Class, metric.All} {
			if at := slices.IndexFunc(t.Metrics, func(own MetricTolerance) bool { return own.Metric.Name == name && own.names(group) }); at >= 0 {
				return at
			}
		}
	}
	return -1
}

// Of returns the tolerance of a metric.
func (t Tolerance) Of(m *Metric) float64 {
	if at := t.entry(m.id); at >= 0 {
		return t.Metrics[at].Share
	}
	return t.Default
}

// With returns a copy in which the value that applies to a metric is replaced.
func (t Tolerance) With(m *Metric, share float64) Tolerance {
	t.Metrics = slices.Clone(t.Metrics)
	if at := t.entry(m.id); at >= 0 {
		t.Metrics[at].Share = share
	} else {
		t.Default = share
	}
	return t
}

// String returns the tolerance exactly, as ParseTolerance reads it. It omits t.Named.
func (t Tolerance) String() string {
	percent := func(x float64) string { return strconv.FormatFloat(math.Round(x*1e8)/1e6, 'f', -1, 64) + "%" }
	text := percent(t.Default)
	for _, own := range t.Metrics {
		text += "," + input.Printable(own.Metric.String()) + "=" + percent(own.Share)
	}
	return text
}
