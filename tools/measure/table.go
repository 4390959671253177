package main

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/experiment/accuracy"
	"interleave/reports"
	"interleave/sim/spec"
	"interleave/txnproto/client"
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

func cellOf(seeds []*pair) accuracy.Cell {
	var measured, predicted []accuracy.Sample
	for _, p := range seeds {
		measured, predicted = append(measured, accuracy.Of(p.measured)), append(predicted, accuracy.Of(p.predicted))
	}
	return accuracy.Cell{Measured: accuracy.Mean(measured), Predicted: accuracy.Mean(predicted)}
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
	paragraph("Calibrated with one client: %s per message beyond the delay, %s of CPU per operation, %s per fsync",
		units.Time(int64(s.costs.overhead)), units.Time(int64(s.costs.cpu)), units.Time(int64(s.costs.fsync)))
	metrics := []accuracy.Metric{accuracy.Throughput, accuracy.AbortRate, accuracy.P99}
	heads := []string{"", "txn/s", "abort rate", "p99 latency"}
	if slices.ContainsFunc(s.pairs, func(p *pair) bool { return p.given.HasFaults() }) {
		metrics, heads = append(metrics, accuracy.LongestGap), append(heads, "longest gap")
	}
	groups := s.cells()
	var cells []accuracy.Cell
	for _, seeds := range groups {
		cell, table := cellOf(seeds), layout.Table{Heads: heads, Names: 1}
		rows := [][]string{{"measured"}, {"predicted"}, {"error"}}
		for _, m := range metrics {
			rows[0], rows[1], rows[2] = append(rows[0], cell.Measured.Text(m)), append(rows[1], cell.Predicted.Text(m)), append(rows[2], cell.ErrorText(m))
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
	if errors := accuracy.ErrorsOf(cells, accuracy.Throughput); len(cells) > 1 {
		paragraph("Throughput error in %d cells: median %.1f%%, largest %.1f%%", len(cells), 100*errors.Median(), 100*errors.Max())
	}
	paragraph("± is the 95%% confidence interval. The abort rate's error is in points.")
	if !s.failed() {
		paragraph("Passed on the real servers: isolation, reads, durability, invariant")
	}
	return b.String()
}

func warnings(seeds []*pair, cell *accuracy.Cell) (all []string) {
	busiest := 0.0
	for _, p := range seeds {
		busiest = max(busiest, p.measured.Measured.CPUUtilization)
		for _, r := range []*reports.Result{p.measured, p.predicted} {
			if r.Verdict.Failed() {
				all = append(all, fmt.Sprintf("FAILED: %s, seed %d: %s: %s", r.Setting("protocol"), p.given.Seed, r.Verdict, r.Why))
			}
		}
	}
	if busiest >= busyMachine {
		all = append(all, fmt.Sprintf("note: the machine's CPUs were %.0f%% busy, which the model does not know; use fewer clients or --jobs, or a longer delay", 100*busiest))
	}
	if !cell.Measured[accuracy.Throughput].HasInterval() || !cell.Predicted[accuracy.Throughput].HasInterval() {
		all = append(all, "note: no confidence interval; use a longer --duration, or --seed 1..5")
	}
	return all
}

// failed reports whether a run on either side has failed.
func (s *study) failed() bool {
	return slices.ContainsFunc(s.pairs, func(p *pair) bool { return p.measured.Verdict.Failed() || p.predicted.Verdict.Failed() })
}
