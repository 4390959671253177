package search

import (
	"fmt"
	"slices"

	"interleave/internal/base/message"
	"interleave/reports/analysis/metric"
	"interleave/sim/spec"
)

// CheckMetrics refuses a metric by which runs like r cannot be compared.
func CheckMetrics(r *spec.Run, metrics ...metric.Metric) error {
	for _, m := range metrics {
		if err := checkMetric(m, r); err != nil {
			return err
		}
	}
	return nil
}

func checkMetric(m metric.Metric, r *spec.Run) error {
	switch err := spec.CheckMetricScope(r, m); {
	case err != nil:
		return err
	case m.NeedsBaseline():
		return fmt.Errorf("metric %s compares two runs, so a search cannot use it: want throughput", m)
	case m.Faults && !r.Faults().Any():
		return message.Errorf("metric %s is measured only under faults: want %v", m, message.Setting("fault"))
	case m.Total && r.Precision > 0:
		return message.Errorf("metric %s grows with the length of a run, which %v varies: want %v or %v",
			m, message.Setting("precision"), message.Setting("requests"), message.Setting("duration"))
	default:
		return nil
	}
}

// AnyDeadline reports whether any of the runs sets a deadline.
func AnyDeadline(runs ...spec.Run) bool {
	return slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Deadline != "" })
}
