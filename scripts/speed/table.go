//go:build unix

package main

import (
	"fmt"
	"slices"
	"strings"

	"interleave/reports/analysis/stats"
)

// row is the result of a benchmark. Samples with the same index are a pair.
type row struct {
	benchmark
	samples [sides][]sample
}

const rowFormat = "%-13s%10s%9s%10s%9s%9s%8s  %s"

func header(commit string) string {
	return fmt.Sprintf("%-13s%19.17s%19s%17s\n"+rowFormat+"\n", "", commit, "working tree", "ratio",
		"benchmark", "CPU", "peak", "CPU", "peak", "speed", "peak", "range")
}

// cost returns the median CPU seconds and peak megabytes of a side, and whether it has runs and
// all are complete.
func (r row) cost(side int) (seconds, megabytes float64, complete bool) {
	var cpu, peak []float64
	for _, s := range r.samples[side] {
		cpu, peak = append(cpu, s.cpu.Seconds()), append(peak, float64(s.peakBytes)/1e6)
	}
	if cpu == nil {
		return 0, 0, false
	}
	return stats.Median(cpu), stats.Median(peak), !slices.ContainsFunc(r.samples[side], func(s sample) bool { return !s.complete() })
}

// String formats the row. Ratios are given only between complete runs.
func (r row) String() string {
	cells, paired := []any{r.name}, true
	var peak [sides]float64
	for side, samples := range r.samples {
		seconds, megabytes, complete := r.cost(side)
		peak[side], paired = megabytes, paired && complete
		switch {
		case complete:
			cells = append(cells, fmt.Sprintf("%.2f s", seconds), fmt.Sprintf("%.0f MB", megabytes))
		case len(samples) == 0:
			cells = append(cells, "not run", "")
		case samples[0].timedOut:
			cells = append(cells, fmt.Sprintf("> %.0f s", seconds), "")
		default:
			cells = append(cells, "failed", "")
		}
	}
	speed, memory, spread := "", "", ""
	if paired {
		var ratios []float64
		for i, s := range r.samples[baseline] {
			ratios = append(ratios, s.cpu.Seconds()/r.samples[current][i].cpu.Seconds())
		}
		speed, memory = fmt.Sprintf("%.2f×", stats.Median(ratios)), fmt.Sprintf("%.2f×", peak[current]/peak[baseline])
		if len(ratios) > 1 {
			spread = fmt.Sprintf("%.2f–%.2f", slices.Min(ratios), slices.Max(ratios))
		}
	}
	return strings.TrimRight(fmt.Sprintf(rowFormat, append(cells, speed, memory, spread)...), " ")
}

// relativeCosts formats each side's cost of the benchmarks that have a reference, divided by that of the reference.
func relativeCosts(rows []row) string {
	var b strings.Builder
	for _, r := range rows {
		i := slices.IndexFunc(rows, func(o row) bool { return o.name == r.reference })
		if i < 0 {
			continue
		}
		if b.Len() == 0 {
			b.WriteString("\ncost relative to another benchmark\n")
		}
		line := fmt.Sprintf("%-13s", r.name)
		for side := range sides {
			cpu, peak := "", ""
			refCPU, refPeak, refComplete := rows[i].cost(side)
			if seconds, megabytes, complete := r.cost(side); complete && refComplete {
				if r.perMessage {
					seconds *= float64(rows[i].samples[side][0].messages) / float64(r.samples[side][0].messages)
				}
				cpu, peak = fmt.Sprintf("%.1f×", seconds/refCPU), fmt.Sprintf("%.2f×", megabytes/refPeak)
			}
			line += fmt.Sprintf("%10s%9s", cpu, peak)
		}
		if line += "  of " + r.reference; r.perMessage {
			line += ", per message"
		}
		b.WriteString(line + "\n")
	}
	return b.String()
}
