package main

import (
	"encoding/csv"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
)

// The configurations whose coverage is measured, their table, and its summary on the page.

const (
	mixedClasses = "short:9:ops=4;long:1:ops=40"

	// coverageFile has one row for each configuration and kind of command. Shares are in percent.
	coverageFile    = "docs/evidence/coverage.csv"
	coverageColumns = "set,workload,protocol,run_length,seeds,mean_requests,runs_with_intervals," +
		"throughput,mean_latency,p99,p99_intervals,starved_share,p99_bias"

	singleSeeds, pooledSeeds = 200, 100

	// coverageDefaults is the release with whose defaults coverageFile was measured. TestCoverage uses the current ones.
	coverageDefaults = "0.5.0"
)

// configuration is one protocol on one workload.
type configuration struct{ set, workload, protocol, settings string }

// coverageConfigurations returns the set on which the rules for the run length were developed, and a set
// that was chosen after they were final.
func coverageConfigurations() (all []configuration) {
	const zipfian = "--distribution zipfian --theta "
	for _, workload := range []struct{ name, settings string }{
		{"theta 0.6", zipfian + "0.6"},
		{"theta 0.8", zipfian + "0.8"},
		{"theta 0.99", zipfian + "0.99"},
		{"short/long", zipfian + "0.8 --classes " + mixedClasses},
	} {
		for _, protocol := range []string{"2pl", "to", "occ", "si", "2pl-nowait"} {
			all = append(all, configuration{"development", workload.name, protocol, workload.settings})
		}
	}
	return append(all,
		configuration{"held-out", "five regions", "spanner", zipfian + "0.7 --network five-regions --machines 5"},
		configuration{"held-out", "48 clients", "2pl-woundwait", zipfian + "0.7 --clients 48"},
		configuration{"held-out", "SmallBank", "ssi", zipfian + "0.7 --workload smallbank"},
		configuration{"held-out", "TPC-C", "2pl", "--workload tpcc"},
		configuration{"held-out", "open loop", "occ", zipfian + "0.7 --rate 1000"},
	)
}

// String returns the columns of coverageFile from mean_requests on.
func (c *coverage) String() string {
	percent := func(e coveredMetric) float64 { return 100 * c.tallies[e].share() }
	return fmt.Sprintf("%d,%.1f,%.1f,%.1f,%.1f,%d,%.1f,%+.1f", c.requests/uint64(c.runs), 100*float64(c.withIntervals)/float64(c.commands),
		percent(throughputMetric), percent(latencyMetric), percent(p99Metric), c.tallies[p99Metric].reported,
		percent(starvedMetric), 100*c.p99Bias())
}

// writeCoverage measures all configurations and writes the text of coverageFile.
func writeCoverage(w io.Writer) error {
	fmt.Fprintln(w, coverageColumns)
	for _, config := range coverageConfigurations() {
		flags := "--version " + coverageDefaults + " --protocol " + config.protocol + " " + config.settings
		truth, err := referenceOf(flags, referenceRuns)
		if err != nil {
			return err
		}
		for _, sample := range []struct {
			runLength string
			runs      int
			seeds     []int // of a command
		}{{"single", singleSeeds, []int{1}}, {"pooled", pooledSeeds, []int{1, 3, 5}}} {
			runs, err := sampleOf(flags, sample.runLength, sample.runs)
			if err != nil {
				return err
			}
			for _, seeds := range sample.seeds {
				var c coverage
				c.add(runs, seeds, truth)
				fmt.Fprintf(w, "%s,%s,%s,%s,%d,%v\n", config.set, config.workload, config.protocol, sample.runLength, seeds, &c)
			}
		}
	}
	return nil
}

// coverageSection returns the page's table that summarizes the text of coverageFile.
func coverageSection(table string) (string, error) {
	rows, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	if err != nil {
		return "", err
	}
	cell := func(row []string, column string) string { return row[slices.Index(rows[0], column)] }
	var labels []string
	groups := map[string][][]string{}
	for _, row := range rows[1:] {
		label := fmt.Sprintf("%s | %s, %s", cell(row, "set"), cell(row, "seeds"), cell(row, "run_length"))
		if groups[label] == nil {
			labels = append(labels, label)
		}
		groups[label] = append(groups[label], row)
	}
	section := "| Set | Seeds, run length | With intervals | Coverage: throughput | Mean latency | p99 | Starved share | p99 bias |\n" +
		"|---|---|--:|--:|--:|--:|--:|--:|\n"
	for _, label := range labels {
		section += "| " + label + " |"
		for _, column := range []string{"runs_with_intervals", "throughput", "mean_latency", "p99", "starved_share", "p99_bias"} {
			least, most := math.Inf(1), math.Inf(-1)
			for _, row := range groups[label] {
				value, err := strconv.ParseFloat(cell(row, column), 64)
				if err != nil {
					return "", err
				}
				least, most = min(least, value), max(most, value)
			}
			section += fmt.Sprintf(" %.1f to %.1f |", least, most)
		}
		section += "\n"
	}
	return section, nil
}
