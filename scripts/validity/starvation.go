package main

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"interleave/experiments/search"
	"interleave/reports"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
)

const starvationCellsFile = "docs/evidence/starvation.csv"

// The sets of runs with two classes. The first three have a spec of the same name in measured/.
const (
	restartsSet    = "starvation-restarts"
	deadlocksSet   = "starvation-deadlocks"
	developmentSet = "starvation-development" // the only one that may be used to change the model
	disturbedSet   = "starvation-disturbed"   // the held-out workloads, with delays too short for a busy machine
)

var (
	starvationClasses  = []string{"short", "long"}
	starvationHeadings = []string{
		"throughput", "abort_ratio", "short.p50_s", "short.p99_s", "short.starved", "long.p50_s", "long.p99_s", "long.starved",
	}
)

var starvationRuns = runTable{
	file: "scripts/validity/measured/starvation.csv", sets: []string{restartsSet, deadlocksSet, developmentSet, disturbedSet}, seeds: 20,
	headings: starvationHeadings,
	values: func(r *reports.Result) (fields []string) {
		for _, heading := range starvationHeadings {
			m := metricNamed(strings.TrimSuffix(heading, "_s"))
			means, _ := calreport.Estimates([]metric.Metric{m}, []*reports.Result{r})
			fields = append(fields, valueField(means, m, storedDigits))
		}
		return fields
	},
}

func runStarvation() error {
	table, err := os.ReadFile(starvationRuns.file)
	if err != nil {
		return err
	}
	cells, err := starvationCells(string(table), tolerating())
	if err != nil {
		return err
	}
	compared, err := starvationCSV(cells)
	if err != nil {
		return err
	}
	section := starvationSummary(cells)
	fmt.Println(section)
	return cmp.Or(os.WriteFile(starvationCellsFile, []byte(compared), 0o666), starvationPart.write(section))
}

func starvationCells(table string, execute search.Executor) ([]measuredCell, error) {
	return compare(starvationRuns.file, table, "", descriptiveColumns, execute)
}

func inSets(cells []measuredCell, sets ...string) []measuredCell {
	return selected(cells, func(c *measuredCell) bool { return slices.Contains(sets, c.set()) })
}

// classMetrics returns the metrics that are compared for each class.
func classMetrics(class string) []metric.Metric {
	return []metric.Metric{metricNamed(class + ".p50"), metricNamed(class + ".p99"), metricNamed(class + ".starved")}
}

// starvationSummary has the errors of the held-out cells.
func starvationSummary(cells []measuredCell) string {
	var b strings.Builder
	b.WriteString("| Metric | All: median error | Restarts: median | Largest | Deadlocks: median | Largest |\n|---|--:|--:|--:|--:|--:|")
	row := func(name string, m metric.Metric) {
		all := accuracyOf(inSets(cells, restartsSet, deadlocksSet), m)
		restarts := accuracyOf(inSets(cells, restartsSet), m)
		deadlocks := accuracyOf(inSets(cells, deadlocksSet), m)
		unit := "%"
		if m.Unit == metric.Share {
			unit = " pp"
		}
		fmt.Fprintf(&b, "\n| %s |", name)
		for _, e := range []float64{all.Median, restarts.Median, restarts.Largest, deadlocks.Median, deadlocks.Largest} {
			fmt.Fprintf(&b, " %.1f%s |", 100*e, unit)
		}
	}
	row("Throughput", comparedThroughput)
	for _, class := range starvationClasses {
		for i, name := range []string{"p50", "p99", "Starved share"} {
			row(name+", "+class, classMetrics(class)[i])
		}
	}
	return b.String()
}

// starvationCSV returns the text of starvationCellsFile, which has a row for each metric of each cell.
func starvationCSV(cells []measuredCell) (string, error) {
	rows := [][]string{{"set", "cell", "metric", "measured", "measured_half_width", "predicted", "predicted_half_width"}}
	for i := range cells {
		c := &cells[i]
		for _, heading := range starvationHeadings {
			m := metricNamed(strings.TrimSuffix(heading, "_s"))
			row := []string{strings.TrimPrefix(c.set(), "starvation-"), starvationCellName(c), heading}
			for _, values := range []calreport.Values{c.Measured, c.MeasuredHalf, c.Predicted, c.PredictedHalf} {
				row = append(row, valueField(values, m, cellDigits))
			}
			rows = append(rows, row)
		}
	}
	return csvText(rows)
}

// starvationCellName describes the settings that vary within the cell's set.
func starvationCellName(c *measuredCell) string {
	s := c.spec
	statement := "UPDATE"
	if strings.Contains(s.Get("classes"), "rmw=1") {
		statement = "FOR UPDATE"
	}
	switch {
	case s.Protocol == "2pl-nowait":
		return "NOWAIT, " + s.Get("keys") + " rows"
	case s.Param["postgres.default_transaction_isolation"] == "repeatable read":
		return "Repeatable read, " + s.Get("keys") + " rows"
	case c.set() == developmentSet:
		return statement + ", " + s.Get("distribution")
	default:
		return statement + ", timeout " + s.Param["postgres.deadlock_timeout"]
	}
}
