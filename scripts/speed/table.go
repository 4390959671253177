//go:build unix

package main

import (
	"fmt"
	"slices"
	"strings"

	"interleave/reports/analysis/stats"
)

// The inputs of a feature.
const (
	small = iota
	large
	inputs
)

// row is the result of a feature. Samples with the same index are a pair.
type row struct {
	feature
	samples [sides][inputs][]sample
}

const header = "| Feature | Interface | Size | CPU time | At 10× | Growth | Of memory | Against the baseline |\n|---|---|--:|--:|--:|--:|--:|--:|"

// String formats the row in Markdown.
func (r row) String() string {
	own, old := r.samples[current], r.samples[baseline]
	cpu := func(s sample) float64 { return s.cpu.Seconds() }
	memory := func(s sample) float64 { return float64(s.peakBytes) }
	against := strings.TrimSuffix(ratio("%.2f×", cpu, own[small], old[small])+", "+ratio("%.2f×", cpu, own[large], old[large]), "–, –")
	return fmt.Sprintf("| `%s` | %s | %d | %s | %s | %s | %s | %s |", r.name, r.via, r.size, cpuTime(own[small]), cpuTime(own[large]),
		ratio("%.1f×", cpu, own[large], own[small]), ratio("%.1f×", memory, own[large], own[small]), against)
}

func isIncomplete(s sample) bool { return s.timedOut || s.failed }

// cpuTime formats the median.
func cpuTime(samples []sample) string {
	var seconds []float64
	for _, s := range samples {
		seconds = append(seconds, s.cpu.Seconds())
	}
	if slices.ContainsFunc(samples, isIncomplete) {
		return fmt.Sprintf("> %.0f s", slices.Min(seconds))
	}
	return fmt.Sprintf("%.2f s", stats.Median(seconds))
}

// ratio formats the median ratio of a cost in pairs of samples, unless one is missing or incomplete.
func ratio(format string, cost func(sample) float64, over, under []sample) string {
	if len(under) == 0 || slices.ContainsFunc(slices.Concat(over, under), isIncomplete) {
		return "–"
	}
	var ratios []float64
	for i := range over {
		ratios = append(ratios, cost(over[i])/cost(under[i]))
	}
	return fmt.Sprintf(format, stats.Median(ratios))
}
