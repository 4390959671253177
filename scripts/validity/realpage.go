package main

import (
	"fmt"
	"slices"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/render/caltext"
)

// The errors beyond which a cell is listed as a miss.
const throughputTolerance, abortTolerance = 0.15, 0.05

// missesTable lists the development and held-out cells that exceed a tolerance.
func missesTable(sets map[string][]measuredCell) string {
	targeted := slices.Concat(sets[contendedSet], sets[heldOutSet])
	misses := slices.DeleteFunc(slices.Clone(targeted), func(c measuredCell) bool {
		return c.within(comparedThroughput, throughputTolerance) && c.within(comparedAborts, abortTolerance)
	})
	return cellTable(misses, comparedThroughput, comparedAborts)
}

func summaryTable(sets map[string][]measuredCell) string {
	var b strings.Builder
	b.WriteString("| Cells | Count | Throughput: median error | Within 15% | Largest | Abort rate: largest error, points | p99: median error |\n|---|--:|--:|--:|--:|--:|--:|")
	row := func(name string, cells []measuredCell, keep func(*measuredCell) bool) {
		if cells = selected(cells, keep); len(cells) == 0 {
			return
		}
		throughput := accuracyOf(cells, comparedThroughput)
		within := slices.DeleteFunc(slices.Clone(cells), func(c measuredCell) bool { return !c.within(comparedThroughput, throughputTolerance) })
		fmt.Fprintf(&b, "\n| %s | %d | %.1f%% | %d | %.0f%% | %.1f | %.0f%% |", name, len(cells), 100*throughput.Median, len(within),
			100*throughput.Largest, 100*accuracyOf(cells, comparedAborts).Largest, 100*accuracyOf(cells, comparedP99).Median)
	}
	all := func(*measuredCell) bool { return true }
	row("**Held-out cells**", sets[heldOutSet], all)
	row("**Development cells**", sets[contendedSet], all)
	for _, v := range variants {
		row(v, sets[contendedSet], func(c *measuredCell) bool { return c.variant() == v })
	}
	row("One client, with a delay", sets[otherSet], func(c *measuredCell) bool { return c.delay() > 0 })
	row("No delay", sets[otherSet], func(c *measuredCell) bool { return c.delay() == 0 })
	return b.String()
}

var metricHeads = map[metric.Metric]string{comparedThroughput: "txn/s", comparedAborts: "Abort rate", comparedOutage: "Longest gap"}

// cellTable shows each metric as measured, as predicted, and its error.
func cellTable(cells []measuredCell, metrics ...metric.Metric) string {
	if len(cells) == 0 {
		return "None."
	}
	var b strings.Builder
	b.WriteString("| System | Conditions | Runs |")
	for _, m := range metrics {
		b.WriteString(" " + metricHeads[m] + ": measured | Predicted | Error |")
	}
	b.WriteString("\n|---|---|--:|" + strings.Repeat("--:|", 3*len(metrics)))
	for i := range cells {
		c := &cells[i]
		fmt.Fprintf(&b, "\n| %s | %s | %d |", c.variant(), c.conditions(), len(c.FileRows))
		for _, m := range metrics {
			measured, predicted, errorText := caltext.WithIntervals(&c.Row, m)
			fmt.Fprintf(&b, " %s | %s | %s |", measured, predicted, errorText)
		}
	}
	return b.String()
}
