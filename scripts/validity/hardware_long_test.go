//go:build long

package main

import (
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/shell"
	"interleave/reports/analysis/calreport"
)

// withCostsOfOneCPU returns the cells that had two CPUs, each with the costs of the first cell that had one CPU, the same
// workload and the same disk. scripts/hardware changes the disk after every two cells.
func withCostsOfOneCPU(t *testing.T, table string, cells []measuredCell) string {
	rows, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	changed, column := [][]string{rows[0]}, slices.Index(rows[0], "command")
	disk := func(c measuredCell) int { return c.FileRows[0] / 2 % 2 }
	for _, c := range selected(cells, func(c *measuredCell) bool { return c.spec.CPUs == 2 }) {
		donor := cells[slices.IndexFunc(cells, func(d measuredCell) bool {
			return d.spec.CPUs == 1 && d.spec.Workload == c.spec.Workload && disk(d) == disk(c)
		})]
		row := rows[c.FileRows[0]-1]
		for _, cost := range []string{"network", "fsync", "cpu-message", "cpu-wakeup", "cpu-log"} {
			row[column] = shell.ParseCommand(row[column]).With(cost, donor.spec.Get(cost)).String()
		}
		changed = append(changed, row)
	}
	text, err := csvText(changed)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// TestClusterWithoutDelays predicts the cells of scripts/hardware, and compares their errors with the page.
func TestClusterWithoutDelays(t *testing.T) {
	predict := func(name, table string) (cells []measuredCell, within int) {
		cells, err := compare(name, table, "", nil, tolerating())
		if err != nil {
			t.Fatal(err)
		}
		within = len(selected(cells, func(c *measuredCell) bool { return c.within(comparedThroughput, 0.35) }))
		throughput := accuracyOf(cells, comparedThroughput)
		row := fmt.Sprintf("| %s | %d | %.0f%% | %d | %.0f%% | %.1f pp | %.0f%% |", name, len(cells), 100*throughput.Median, within,
			100*throughput.Largest, 100*accuracyOf(cells, comparedAborts).Largest, 100*accuracyOf(cells, comparedP99).Median)
		t.Logf("%s: bias %+.2f, of p99 %+.2f; leads %+v", name, throughput.Bias, accuracyOf(cells, comparedP99).Bias, calreport.LeadsOf(reportRows(cells)))
		if !strings.Contains(committed(t, pageFile), row) {
			t.Errorf("%s lacks the row\n%s", pageFile, row)
		}
		return cells, within
	}
	table := committed(t, "docs/evidence/hardware.csv")
	cells, within := predict("All processes share one or two CPUs", table)
	if accuracyOf(cells, comparedThroughput).Median > 0.15 || 10*within < 9*len(cells) {
		t.Error("want a median error of at most 15%, and nine in ten cells within 35%")
	}
	predict("One node has a CPU of its own", committed(t, "docs/evidence/hardware-joined.csv"))
	predict("Two CPUs, with the costs fitted on one", withCostsOfOneCPU(t, table, cells))
}
