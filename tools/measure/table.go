package main

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/caltext"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/engine/client"
)

// busyMachine is the CPU utilization from which queueing for the shared CPUs distorts a measurement.
const busyMachine = 0.5

// cells groups the pairs that differ only in their seed.
func (s *study) cells() (cells [][]*pair) {
	index := map[string]int{}
	for _, p := range s.pairs {
		run := p.given
		run.Seed = 0
		i, known := index[run.Identity()]
		if !known {
			i, cells = len(cells), append(cells, nil)
			index[run.Identity()] = i
		}
		cells[i] = append(cells[i], p)
	}
	return cells
}

// compare sets the measurements of a cell beside their predictions.
func compare(seeds []*pair, metrics []metric.Metric) (row calreport.Row) {
	var measured, predicted []*reports.Result
	for _, p := range seeds {
		measured, predicted = append(measured, p.measured), append(predicted, p.predicted)
	}
	row.Measured, row.MeasuredHalf = calreport.Estimates(metrics, measured)
	row.Predicted, row.PredictedHalf = calreport.Estimates(metrics, predicted)
	return row
}

// title names a run by its protocol, and by the settings that tell it from the others.
func (s *study) title(run *spec.Run) string {
	title := run.Protocol
	for _, name := range supported {
		for value := range strings.SplitSeq(run.Get(name), "\n") { // parameters have a line each
			differs := func(p *pair) bool {
				other := p.given.Get(name)
				return (other != "" || name == "fault") && !slices.Contains(strings.Split(other, "\n"), value)
			}
			switch {
			case name == "protocol" || name == "seed" || value == "" || strings.HasPrefix(name, "backoff") && run.Retry == client.RetryImmediate || !slices.ContainsFunc(s.pairs, differs):
			case strings.HasSuffix(name, "param"):
				title += ", " + strings.TrimPrefix(value, run.Protocol+".")
			default:
				title += ", " + name + " " + value
			}
		}
	}
	return title
}

// text is the comparison for the terminal.
func (s *study) text() string {
	var b strings.Builder
	paragraph := func(format string, args ...any) {
		b.WriteString(strings.Join(layout.Fill("", "  ", strings.Fields(fmt.Sprintf(format, args...)), layout.ScreenWidth), "\n") + "\n")
	}
	paragraph("%s on loopback, %s", s.server, units.Plural(runtime.NumCPU(), "CPU"))
	paragraph("Calibrated with one client: %s per message beyond the delay and --cpu-message, %s of CPU per operation, %s per fsync",
		units.Time(int64(s.costs.overhead)), units.Time(int64(s.costs.cpu)), units.Time(int64(s.costs.fsync)))
	metrics := []metric.Metric{result.ThroughputMetric.Metric, result.AbortRateMetric.Metric, result.P99Metric.Metric}
	heads := []string{"", "txn/s", "abort rate", "p99 latency"}
	if slices.ContainsFunc(s.pairs, func(p *pair) bool { return p.given.Faults().Any() }) {
		metrics, heads = append(metrics, result.KnownMetrics().MustParse("longest_outage")), append(heads, "longest gap")
	}
	groups := s.cells()
	var cells []calreport.Row
	for _, seeds := range groups {
		cell, table := compare(seeds, metrics), layout.Table{Heads: heads, Names: 1}
		rows := [][]string{{"measured"}, {"predicted"}, {"error"}}
		for _, m := range metrics {
			measured, predicted, errorText := caltext.WithIntervals(&cell, m)
			rows[0], rows[1], rows[2] = append(rows[0], measured), append(rows[1], predicted), append(rows[2], errorText)
		}
		table.Rows, cells = rows, append(cells, cell)
		b.WriteString("\n")
		paragraph("%s: %.3g round trips per request, as in the model", s.title(&seeds[0].given), seeds[0].roundTrips)
		b.WriteString(table.Text(layout.ScreenWidth))
		for _, warning := range warnings(seeds, &cell) {
			paragraph("%s", warning)
		}
	}
	b.WriteString("\n")
	if a := calreport.AccuracyOf(cells, result.ThroughputMetric.Metric); a.Rows > 1 {
		paragraph("Throughput error in %d cells: median %.1f%%, largest %.1f%%", a.Rows, 100*a.Median, 100*a.Largest)
	}
	paragraph("± is the 95%% confidence interval. pp is percentage points.")
	if !s.failed() {
		paragraph("Passed on the real servers: isolation, reads, durability, invariant")
	}
	return b.String()
}

func warnings(seeds []*pair, cell *calreport.Row) (all []string) {
	busiest := 0.0
	for _, p := range seeds {
		busiest = max(busiest, p.measured.Measured.CPUUtilization)
		for _, r := range []*reports.Result{p.measured, p.predicted} {
			if r.Verdict.Failed() {
				all = append(all, fmt.Sprintf("FAILED: %s, seed %d: %s: %s", r.Settings().ProtocolLabel, p.given.Seed, r.Verdict, r.Why))
			}
		}
	}
	if busiest >= busyMachine {
		all = append(all, fmt.Sprintf("note: the machine's CPUs were %.0f%% busy, which the model does not know; use fewer clients or --jobs, or a longer delay", 100*busiest))
	}
	_, measuredHasInterval := cell.MeasuredHalf[result.ThroughputMetric.Name]
	if _, predictedHasInterval := cell.PredictedHalf[result.ThroughputMetric.Name]; !measuredHasInterval || !predictedHasInterval {
		all = append(all, "note: no confidence interval; use a longer --duration, or --seed 1..5")
	}
	return all
}

// failed reports whether a run on either side has failed.
func (s *study) failed() bool {
	return slices.ContainsFunc(s.pairs, func(p *pair) bool { return p.measured.Verdict.Failed() || p.predicted.Verdict.Failed() })
}
