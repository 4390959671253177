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

	singleSeeds, pooledSeeds = 30, 40
)

// configuration is one protocol on one workload.
type configuration struct{ set, workload, protocol, settings string }

const zipfian, uniform = "--distribution zipfian --theta ", "--distribution uniform "

// coverageConfigurations has four sets. The stopping rule was developed on configurations like those of the first two.
// The others were drawn at random once it was final, and their open loops have 85% of a closed loop's throughput.
var coverageConfigurations = []configuration{
	{"development", "theta 0.8", "2pl", zipfian + "0.8"},
	{"development", "theta 0.8", "to", zipfian + "0.8"},
	{"development", "theta 0.8", "2pl-nowait", zipfian + "0.8"},
	{"development", "short/long", "2pl", zipfian + "0.8 --classes " + mixedClasses},
	{"critical", "near thrashing", "2pl", uniform + "--keys 30000 --clients 380"},
	{"critical", "slow decay", "to", zipfian + "0.45 --clients 256"},
	{"critical", "94% of capacity", "2pl", uniform + "--rate 2150"},
	{"held-out", "bank; 16 clients", "mv2pl", zipfian + "0.7 --workload bank --clients 16"},
	{"held-out", "bank; 8 clients", "mv2pl", zipfian + "0.6 --workload bank --clients 8"},
	{"held-out", "bank; 96 clients", "silo", zipfian + "0.4 --workload bank --clients 96"},
	{"held-out", "uniform; 192 clients", "mv2pl", uniform + "--clients 192 --ops 12 --network 1ms"},
	{"held-out", "TPC-C; think time", "mvto", "--workload tpcc --clients 16 --network 1ms --think 20ms"},
	{"held-out", "uniform; open loop", "2pl-waitdie", uniform + "--clients 96 --ops 8 --rate 7050"},
	{"held-out", "theta 0.4; 192 clients", "calvin", zipfian + "0.4 --clients 192 --ops 12"},
	{"held-out", "theta 0.9; 192 clients", "occ", zipfian + "0.9 --clients 192 --ops 4 --network 1ms"},
	{"held-out", "theta 0.6; open loop", "to", zipfian + "0.6 --clients 16 --ops 4 --network 1ms --rate 645"},
	{"drifting", "bank; open loop", "occ", uniform + "--workload bank --clients 16 --network 1ms --rate 715"},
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
	for _, config := range coverageConfigurations {
		flags := "--protocol " + config.protocol + " " + config.settings
		truth, err := referenceOf(flags, referenceRuns)
		if err != nil {
			return err
		}
		for _, sample := range []struct {
			runLength string
			runs      int
			seeds     []int // of a command
		}{{"single", singleSeeds, []int{1}}, {"pooled", pooledSeeds, []int{5}}} {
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
