package main

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"text/template"

	"interleave/internal/experiment/accuracy"
)

//go:embed text/realsystems.txt
var realSystemsText string

// The errors beyond which a cell is listed as a miss.
const throughputTolerance, abortTolerance = 0.15, 0.05

// realSystemsSection returns the opening of the page.
func realSystemsSection(sets map[string][]realCell) (string, error) {
	targeted := slices.Concat(sets[contendedSet], sets[heldOutSet])
	misses := slices.DeleteFunc(slices.Clone(targeted), func(c realCell) bool {
		return errorsOf([]realCell{c}, accuracy.Throughput).Max() <= throughputTolerance && errorsOf([]realCell{c}, accuracy.AbortRate).Max() <= abortTolerance
	})
	var page strings.Builder
	err := template.Must(template.New("").Option("missingkey=error").Parse(realSystemsText)).Execute(&page, map[string]string{
		"Summary": summaryTable(sets), "Misses": cellTable(misses, accuracy.Throughput, accuracy.AbortRate, accuracy.P99),
		"Failover": cellTable(sets[failoverSet], accuracy.LongestGap),
	})
	return page.String(), err
}

func summaryTable(sets map[string][]realCell) string {
	var b strings.Builder
	b.WriteString("| Cells | Count | Throughput: median error | Within 15% | Largest | Abort rate: largest error, points | p99: median error |\n|---|--:|--:|--:|--:|--:|--:|")
	row := func(name string, cells []realCell, keep func(*realCell) bool) {
		if cells = slices.DeleteFunc(slices.Clone(cells), func(c realCell) bool { return !keep(&c) }); len(cells) == 0 {
			return
		}
		throughput := errorsOf(cells, accuracy.Throughput)
		fmt.Fprintf(&b, "\n| %s | %d | %.1f%% | %d | %.0f%% | %.1f | %.0f%% |", name, len(cells), 100*throughput.Median(), throughput.Within(throughputTolerance),
			100*throughput.Max(), 100*errorsOf(cells, accuracy.AbortRate).Max(), 100*errorsOf(cells, accuracy.P99).Median())
	}
	all := func(*realCell) bool { return true }
	row("**Contended, with a delay**", sets[contendedSet], all)
	for _, v := range variants {
		row(v, sets[contendedSet], func(c *realCell) bool { return c.variant() == v })
	}
	row("**Held out**", sets[heldOutSet], all)
	row("One client, with a delay", sets[otherSet], func(c *realCell) bool { return c.delay() > 0 })
	row("No delay", sets[otherSet], func(c *realCell) bool { return c.delay() == 0 })
	return b.String()
}

var metricHeads = [accuracy.NumMetrics]string{"txn/s", "Abort rate", "p99", "Longest gap"}

// cellTable shows each metric as measured, as predicted, and its error.
func cellTable(cells []realCell, metrics ...accuracy.Metric) string {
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
		fmt.Fprintf(&b, "\n| %s | %s | %d |", c.variant(), c.conditions(), len(c.runs))
		for _, m := range metrics {
			fmt.Fprintf(&b, " %s | %s | %s |", c.Measured.Text(m), c.Predicted.Text(m), c.ErrorText(m))
		}
	}
	return b.String()
}
