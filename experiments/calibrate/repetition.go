package calibrate

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
)

// Repetitions disagree if they are further apart than this. Noise is rarely so large, but a failed run or twice the
// load is. Latencies, whose tails vary most, get the wider margin.
const (
	maxRateRatio       = 1.5
	maxLatencyRatio    = 3
	maxAbortDifference = 0.25
)

// maxDisagreements is how many rows get a note of their own.
const maxDisagreements = 3

// agree reports whether values can be repetitions of one measurement. It judges only throughput, latency and the abort
// rate, since counts of rare events and maxima vary widely by chance.
func agree(m metric.Metric, values ...float64) bool {
	low, high := slices.Min(values), slices.Max(values)
	switch {
	case m.Unit == metric.Rate:
		return high <= low*maxRateRatio
	case strings.HasPrefix(m.Name, "latency_") && m.Short != "max":
		return high <= low*maxLatencyRatio
	default:
		return m.Name != "abort_ratio" || high-low <= maxAbortDifference
	}
}

// noteDisagreements warns of rows whose mean stands for none of their measurements. It drops no measurement, because
// only the user knows whether a run has failed.
func (t *table) noteDisagreements(rows []*row, metrics []metric.Metric) {
	var further []*measurement
	noted := 0
	for _, r := range rows {
		i := slices.IndexFunc(metrics, func(m metric.Metric) bool { return r.values(m) != nil && !agree(m, r.values(m)...) })
		switch {
		case i < 0:
		case noted < maxDisagreements:
			noted++
			t.notes.add(t.disagreement(r, metrics[i]))
		default:
			further = append(further, r.suspects(metrics[i])...)
		}
	}
	if further != nil {
		t.notes.add("these rows also disagree with their repetitions: " + numbersOf(further))
	}
}

// disagreement returns the note on a row whose values of a metric disagree.
func (t *table) disagreement(r *row, m metric.Metric) string {
	values, suspects := r.values(m), r.suspects(m)
	subject := strings.TrimSpace(r.measurements[0].protocol + " " + m.Title())
	text := fmt.Sprintf("rows %s are averaged as repetitions, but their %s ranges from %s to %s",
		numbersOf(suspects), subject, m.Format(slices.Min(values)), m.Format(slices.Max(values)))
	if len(suspects) < len(values) {
		var outliers []string
		for _, one := range suspects {
			outliers = append(outliers, fmt.Sprintf("%s in row %d", m.Format(one.values[m]), one.Number))
		}
		text = fmt.Sprintf("the mean %s of rows %s includes %s, far from the median of %s: %s",
			subject, numbersOf(r.measurements), units.Plural(len(outliers), "outlier"), m.Format(stats.Median(values)), strings.Join(outliers, ", "))
	}
	var differing []string
	for i, c := range t.columns {
		if c.role == ignoredColumn && !c.renamed && r.differsIn(i) {
			differing = append(differing, strconv.Quote(cmp.Or(excerpt(c.heading), strconv.Itoa(i+1))))
		}
	}
	text += "; if a run failed, delete its values"
	if differing != nil {
		text += "; if an ignored column in which the rows differ (" + units.Values(differing) + ") is a setting, name it with --column"
	}
	return text
}

// suspects returns the measurements that are far from the median, if most are near it, and otherwise all that have
// the metric.
func (r *row) suspects(m metric.Metric) []*measurement {
	median := stats.Median(r.values(m))
	var all, far []*measurement
	for _, one := range r.measurements {
		if x, measured := one.values[m]; measured {
			all = append(all, one)
			if !agree(m, x, median) {
				far = append(far, one)
			}
		}
	}
	if far == nil || 2*len(far) >= len(all) {
		return all
	}
	return far
}

// differsIn reports whether the row's measurements have different cells in a column.
func (r *row) differsIn(column int) bool {
	return slices.ContainsFunc(r.measurements, func(m *measurement) bool { return m.Cells[column] != r.measurements[0].Cells[column] })
}

func numbersOf(measurements []*measurement) string {
	var numbers []string
	for _, m := range measurements {
		numbers = append(numbers, strconv.Itoa(m.Number))
	}
	return units.Values(numbers)
}
