package cli

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// rankableMetrics returns the metrics that --metric accepts.
func rankableMetrics() []metric.Metric {
	return slices.DeleteFunc(result.KnownMetrics(), func(m metric.Metric) bool { return m.Better == metric.Neither })
}

func metricItems() []item {
	var items []item
	for _, m := range rankableMetrics() {
		items = append(items, metricItem(m))
	}
	return items
}

// fieldItems are the fields of a run in the JSON result.
func fieldItems() []item {
	var items []item
	for _, m := range result.Fields() {
		items = append(items, item{m.Name, m.Help, "", nil})
	}
	return items
}

func fieldNamed(name string) (item, bool) {
	fields := fieldItems()
	at := slices.IndexFunc(fields, func(f item) bool { return f.name == input.Choice(name, []string{f.name}) })
	if at < 0 {
		return item{}, false
	}
	return fields[at], true
}

func metricItem(m metric.Metric) item {
	return item{m.String(), cmp.Or(m.Help, m.Title()), "", func(w io.Writer) {
		better := m.Better.String()
		if m.Better == metric.Neither {
			better += "; for --require and --until only"
		}
		describe(w, "%s: ", "better", better)
		if !strings.HasSuffix(m.Name, metric.PerCommitSuffix) {
			describe(w, "%s: ", "in CSV", m.Name)
		}
		if m.Total {
			describe(w, "%s: ", "per commit", m.PerCommit().String())
		}
		if m.PerClass {
			describe(w, "%s: ", "per class", "CLASS."+m.Short)
		}
		if m.Faults {
			describe(w, "%s: ", "requires", "--fault")
		}
	}}
}
