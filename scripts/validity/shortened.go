package main

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/reports"
)

// This file measures what the setting shorten does to the bias and the coverage of runs with many clients.

const (
	// shortenedFile has one row for each metric of each configuration. Biases are in percent. The column length is
	// the simulated time of a run that may be shortened, relative to one of full length.
	shortenedFile    = "docs/evidence/shortened-runs.csv"
	shortenedColumns = "protocol,workload,clients,length,metric,bias,covering,intervals,full_bias,full_covering,full_intervals"

	// shortenedDefaults is the release for whose defaults the configurations were chosen, several of them close to thrashing.
	shortenedDefaults = "0.7.0"

	// A run of full length costs several shortened ones, so there are fewer of them.
	shortenedSeeds, fullSeeds, shortenedReferenceRuns = 12, 5, 3
)

type shortenedConfiguration struct {
	protocol, workload string
	clients            int
	settings           string
}

// shortenedConfigurations took no part in choosing the rules for shortening a run, except those with theta 0.45.
var shortenedConfigurations = []shortenedConfiguration{
	{"si", "uniform", 150, "--distribution uniform"},
	{"mvto", "theta 0.3", 256, "--distribution zipfian --theta 0.3"},
	{"calvin", "theta 0.5", 300, "--distribution zipfian --theta 0.5"},
	{"2pl", "TPC-C", 200, "--workload tpcc --workload-param warehouses=30"},
	{"2pl", "five regions", 1200, "--distribution uniform --keys 1000000 --ops 4 --network five-regions --machines 5 --logic node"},
	{"2pl", "30,000 keys", 260, "--distribution uniform --keys 30000"},
	{"2pl", "30,000 keys", 380, "--distribution uniform --keys 30000"},
	{"to", "theta 0.45", 256, "--distribution zipfian --theta 0.45"},
	{"occ", "theta 0.45", 256, "--distribution zipfian --theta 0.45"},
	{"occ", "theta 0.38", 320, "--distribution zipfian --theta 0.38"},
	{"to", "uniform", 400, "--distribution uniform"},
}

// comparedMetrics are the metrics of the table, and comparedNames their names in it.
var (
	comparedMetrics = []coveredMetric{throughputMetric, latencyMetric, p99Metric}
	comparedNames   = []string{"throughput", "mean latency", "p99 latency"}
)

// writeShortened measures all configurations and writes the text of shortenedFile.
func writeShortened(w io.Writer) error {
	fmt.Fprintln(w, shortenedColumns)
	for _, c := range shortenedConfigurations {
		flags := fmt.Sprintf("--version %s --protocol %s --clients %d %s", shortenedDefaults, c.protocol, c.clients, c.settings)
		truth, referenceErr := referenceAfter(flags, "--shorten false", shortenedReferenceRuns)
		shortened, shortenedErr := sampleOf(flags, "single", shortenedSeeds)
		full, fullErr := sampleOf(flags+" --shorten false", "single", fullSeeds)
		if err := cmp.Or(referenceErr, shortenedErr, fullErr); err != nil {
			return err
		}
		if err := csv.NewWriter(w).WriteAll(c.rows(shortened, full, truth)); err != nil {
			return err
		}
	}
	return nil
}

// rows returns the configuration's rows of shortenedFile.
func (c shortenedConfiguration) rows(shortened, full []*reports.Result, truth reference) (rows [][]string) {
	length := fmt.Sprintf("%.2f", meanLength(shortened)/meanLength(full))
	for i, e := range comparedMetrics {
		row := []string{c.protocol, c.workload, strconv.Itoa(c.clients), length, comparedNames[i]}
		for _, runs := range [][]*reports.Result{shortened, full} {
			mean, _ := stats.MeanAndSquares(e.values(runs))
			var counted coverage
			counted.add(runs, 1, truth)
			tally := counted.tallies[e]
			row = append(row, fmt.Sprintf("%+.1f", 100*(mean/truth[e]-1)), strconv.Itoa(tally.covering), strconv.Itoa(tally.reported))
		}
		rows = append(rows, row)
	}
	return rows
}

// meanLength returns the mean of the runs' warm-ups plus windows, in seconds.
func meanLength(runs []*reports.Result) float64 {
	var sum time.Duration
	for _, r := range runs {
		sum += time.Duration(r.WarmupNS + r.WindowNS)
	}
	return sum.Seconds() / float64(len(runs))
}

// shortenedSection returns the page's table that summarizes the text of shortenedFile.
func shortenedSection(table string) (string, error) {
	rows, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	if err != nil {
		return "", err
	}
	cell := func(row []string, column string) string { return row[slices.Index(rows[0], column)] }
	section := "| Metric | Bias | Coverage | Bias at full length | Coverage at full length |\n|---|--:|--:|--:|--:|\n"
	for _, name := range comparedNames {
		section += "| " + name + " |"
		for _, prefix := range []string{"", "full_"} {
			least, most := math.Inf(1), math.Inf(-1)
			var total struct{ covering, intervals int }
			for _, row := range rows[1:] {
				if cell(row, "metric") != name {
					continue
				}
				bias, biasErr := strconv.ParseFloat(cell(row, prefix+"bias"), 64)
				covering, coveringErr := strconv.Atoi(cell(row, prefix+"covering"))
				intervals, intervalsErr := strconv.Atoi(cell(row, prefix+"intervals"))
				if err := cmp.Or(biasErr, coveringErr, intervalsErr); err != nil {
					return "", err
				}
				least, most = min(least, bias), max(most, bias)
				total.covering += covering
				total.intervals += intervals
			}
			section += fmt.Sprintf(" %+.1f%% to %+.1f%% | %d of %d |", least, most, total.covering, total.intervals)
		}
		section += "\n"
	}
	return section, nil
}
