package main

import (
	_ "embed"
	"fmt"
	"os"
	"slices"
	"strings"
	"text/template"

	"interleave/internal/analysis/metric"
	"interleave/internal/experiment/search"
	"interleave/internal/render/calreport"
	"interleave/reports"
)

const starvationTitle = "## Starvation\n\n"

//go:embed text/starvation.txt
var starvationText string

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
	section, err := starvationSection(cells)
	if err != nil {
		return err
	}
	fmt.Println(starvationSummary(cells))
	return updatePage(starvationPart, section)
}

func starvationCells(table string, execute search.Executor) ([]measuredCell, error) {
	return compare(starvationRuns.file, table, "", descriptiveColumns, execute)
}

func inSets(cells []measuredCell, sets ...string) []measuredCell {
	return selected(cells, func(c *measuredCell) bool { return slices.Contains(sets, c.set()) })
}

func starvationSection(cells []measuredCell) (string, error) {
	var page strings.Builder
	err := template.Must(template.New("").Option("missingkey=error").Parse(starvationText)).Execute(&page, map[string]string{
		"Summary":     starvationSummary(cells),
		"Classes":     classTable(inSets(cells, restartsSet, deadlocksSet)),
		"Totals":      totalsTable(inSets(cells, restartsSet, deadlocksSet)),
		"Development": totalsTable(inSets(cells, developmentSet)),
		"Disturbed":   totalsTable(inSets(cells, disturbedSet)),
	})
	return starvationTitle + page.String(), err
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

// classTable has a row for each class of each cell.
func classTable(cells []measuredCell) string {
	var b strings.Builder
	b.WriteString("| Cell | Class | p50: measured | Predicted | p99: measured | Predicted | Starved: measured | Predicted |\n|---|---|--:|--:|--:|--:|--:|--:|")
	for i := range cells {
		c := &cells[i]
		for _, class := range starvationClasses {
			fmt.Fprintf(&b, "\n| %s | %s |%s", starvationCellName(c), class, sideBySide(c, classMetrics(class)...))
		}
	}
	return b.String()
}

// totalsTable has one row for each cell.
func totalsTable(cells []measuredCell) string {
	var b strings.Builder
	b.WriteString("| Cell | txn/s: measured | Predicted | Error | Abort rate: measured | Predicted | Long, starved: measured | Predicted |\n|---|--:|--:|--:|--:|--:|--:|--:|")
	for i := range cells {
		c := &cells[i]
		measured, predicted, errorText := c.WithIntervals(comparedThroughput)
		fmt.Fprintf(&b, "\n| %s | %s | %s | %s |%s", starvationCellName(c), measured, predicted, errorText, sideBySide(c, comparedAborts, metricNamed("long.starved")))
	}
	return b.String()
}

// sideBySide returns the table cells of the measured and the predicted value of each metric.
func sideBySide(c *measuredCell, metrics ...metric.Metric) string {
	var b strings.Builder
	for _, m := range metrics {
		measured, predicted, _ := c.WithIntervals(m)
		fmt.Fprintf(&b, " %s | %s |", measured, predicted)
	}
	return b.String()
}

// starvationCellName describes the settings that vary within the cell's set.
func starvationCellName(c *measuredCell) string {
	s := c.spec
	statement := "`UPDATE`"
	if strings.Contains(s.Get("classes"), "rmw=1") {
		statement = "`FOR UPDATE`"
	}
	switch {
	case s.Protocol == "2pl-nowait":
		return "`NOWAIT`, " + s.Get("keys") + " rows"
	case s.Param["postgres.default_transaction_isolation"] == "repeatable read":
		return "Repeatable read, " + s.Get("keys") + " rows"
	case c.set() == developmentSet:
		return statement + ", " + s.Get("distribution")
	default:
		return statement + ", timeout " + s.Param["postgres.deadlock_timeout"]
	}
}
