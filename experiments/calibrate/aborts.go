package calibrate

import (
	"fmt"
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// abortsPerSecond is not a metric of the simulator. It marks a column until deriveAbortRates converts it.
var abortsPerSecond = metric.Metric{Class: metric.All, Name: "aborts_per_s", Short: "aborts", Unit: metric.Rate}

// abortsWord matches the heading of such a column, without its unit.
var abortsWord = whole(totalWord + `?` + countWord + `?` + txnWord + `?abort(?:s|ed)?(?:` + txnWord + `|attempts|rate|throughput|tput)?`)

// deriveAbortRates replaces aborts per second by their share of all attempts, unless a measurement already has that.
func (t *table) deriveAbortRates() error {
	share := result.AbortRateMetric.Metric
	for _, m := range t.measurements {
		aborts, measured := m.values[abortsPerSecond]
		delete(m.values, abortsPerSecond)
		if _, given := m.values[share]; given || !measured {
			continue
		}
		commits, known := m.values[result.ThroughputMetric.Metric]
		if !known {
			i := slices.IndexFunc(t.columns, func(c column) bool { return c.metric == abortsPerSecond && c.protocol == m.protocol })
			return cellError(m.Number, i, fmt.Errorf("%s: the abort rate also depends on the commits: want a throughput in this row", t.columns[i].heading))
		}
		if attempts := aborts + commits; attempts > 0 {
			m.values[share] = aborts / attempts
			t.notes.add("computing the abort rate as aborts / (aborts + throughput)")
		}
	}
	for i := range t.columns {
		if t.columns[i].metric == abortsPerSecond {
			t.columns[i].metric = share
		}
	}
	return nil
}
