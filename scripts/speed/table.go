//go:build unix

package main

import (
	"fmt"
	"slices"
	"strings"
)

// row is the result of a benchmark. Samples with the same index are a pair.
type row struct {
	benchmark
	samples [sides][]sample
}

const rowFormat = "%-11s%10s%9s%10s%9s%9s%8s  %s"

func header(commit string) string {
	return fmt.Sprintf("%-11s%19.17s%19s%17s\n"+rowFormat+"\n", "", commit, "working tree", "ratio",
		"benchmark", "CPU", "peak", "CPU", "peak", "speed", "peak", "speed range")
}

func median(values []float64) float64 {
	values = slices.Sorted(slices.Values(values))
	return (values[(len(values)-1)/2] + values[len(values)/2]) / 2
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
	return median(cpu), median(peak), !slices.ContainsFunc(r.samples[side], func(s sample) bool { return !s.complete() })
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
		speed, memory = fmt.Sprintf("%.2f×", median(ratios)), fmt.Sprintf("%.2f×", peak[current]/peak[baseline])
		if len(ratios) > 1 {
			spread = fmt.Sprintf("%.2f–%.2f", slices.Min(ratios), slices.Max(ratios))
		}
	}
	return strings.TrimRight(fmt.Sprintf(rowFormat, append(cells, speed, memory, spread)...), " ")
}

// growth formats what ten times the size costs on each side.
func growth(rows []row) string {
	var b strings.Builder
	for _, large := range rows {
		i := slices.IndexFunc(rows, func(r row) bool { return r.name == large.tenTimes })
		if i < 0 {
			continue
		}
		if b.Len() == 0 {
			b.WriteString("\nratio to a tenth of the size\n")
		}
		line := fmt.Sprintf("%-11s", large.name)
		for side := range sides {
			cpu, peak := "", ""
			smallCPU, smallPeak, smallComplete := rows[i].cost(side)
			if seconds, megabytes, complete := large.cost(side); complete && smallComplete {
				cpu, peak = fmt.Sprintf("%.1f×", seconds/smallCPU), fmt.Sprintf("%.2f×", megabytes/smallPeak)
			}
			line += fmt.Sprintf("%10s%9s", cpu, peak)
		}
		b.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	return b.String()
}
