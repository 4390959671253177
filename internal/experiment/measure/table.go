package measure

import (
	"encoding/csv"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/runset"
)

// Table returns the measurements that passed their checks, as CSV for simulate calibrate. The last column has the
// command of the prediction, and with it all settings.
func (s *Study) Table() string {
	metrics := []string{"throughput", "abort_ratio", "latency_p50_ns", "latency_p99_ns", "starved"}
	rows := [][]string{slices.Concat([]string{"protocol", "clients", "seed"}, metrics, []string{"command"})}
	for pair := range slices.Chunk(s.Results, 2) {
		predicted, measured := pair[0], pair[1]
		if measured.Verdict.Failed() {
			continue
		}
		row := []string{predicted.Protocol(), strconv.Itoa(predicted.Settings().Clients), predicted.Settings().Seed.String()}
		for _, name := range metrics {
			cell := ""
			if value, defined := measured.Measure(metric.All, name); defined {
				cell = strconv.FormatFloat(value, 'f', -1, 64)
			}
			row = append(row, cell)
		}
		rows = append(rows, append(row, runset.CommandWithRule(predicted)))
	}
	var text strings.Builder
	_ = csv.NewWriter(&text).WriteAll(rows) // A Builder does not fail.
	return text.String()
}
