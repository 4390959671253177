package main

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/reports"
)

// This file measures what the setting shorten does to the bias and the coverage of runs with many clients.

const (
	shortenedTitle = "\n### Shortened runs\n"

	// A run of full length costs several shortened ones, so there are fewer of them.
	shortenedSeeds, fullSeeds, shortenedReferenceRuns = 12, 5, 3
)

// shortenedConfigurations took no part in choosing the rules for shortening a run, except those with theta 0.45.
var shortenedConfigurations = []struct {
	protocol, workload string
	clients            int
	settings           string
}{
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

// comparedMetrics are the metrics of the table.
var comparedMetrics = []coveredMetric{throughputMetric, latencyMetric, p99Metric}

// shortenedSection measures all configurations, and returns the section of the page. It also writes each row to progress.
func shortenedSection(progress io.Writer) (string, error) {
	var table strings.Builder
	w := io.MultiWriter(&table, progress)
	var allShortened, allFull coverage
	for _, c := range shortenedConfigurations {
		flags := fmt.Sprintf("--protocol %s --clients %d %s", c.protocol, c.clients, c.settings)
		truth, referenceErr := referenceAfter(flags, "--shorten false", shortenedReferenceRuns)
		shortened, shortenedErr := sampleOf(flags, "single", shortenedSeeds)
		full, fullErr := sampleOf(flags+" --shorten false", "single", fullSeeds)
		if err := cmp.Or(referenceErr, shortenedErr, fullErr); err != nil {
			return "", err
		}
		allShortened.add(shortened, 1, truth)
		allFull.add(full, 1, truth)
		fmt.Fprintf(w, "| `%s`, %s | %d | %.2f | %s | %s |\n", c.protocol, c.workload, c.clients,
			meanLength(shortened)/meanLength(full), accuracyCells(shortened, truth), accuracyCells(full, truth))
	}
	fmt.Fprintf(w, "| all | | | | %s | | %s |\n", coverageCell(&allShortened), coverageCell(&allFull))
	return shortenedTitle + fmt.Sprintf(shortenedText, shortenedSeeds, fullSeeds, shortenedReferenceRuns, referenceRequests) + table.String(), nil
}

// meanLength returns the mean of the runs' warm-ups plus windows, in seconds.
func meanLength(runs []*reports.Result) float64 {
	var sum time.Duration
	for _, r := range runs {
		sum += time.Duration(r.WarmupNS + r.WindowNS)
	}
	return sum.Seconds() / float64(len(runs))
}

// accuracyCells returns the cells for the bias and for the coverage of the runs.
func accuracyCells(runs []*reports.Result, truth reference) string {
	var biases []string
	for _, e := range comparedMetrics {
		mean, _ := stats.MeanAndSquares(e.values(runs))
		biases = append(biases, fmt.Sprintf("%+.1f", 100*(mean/truth[e]-1)))
	}
	var c coverage
	c.add(runs, 1, truth)
	return strings.Join(biases, ", ") + " | " + coverageCell(&c)
}

func coverageCell(c *coverage) string {
	var counts []string
	for _, e := range comparedMetrics {
		counts = append(counts, fmt.Sprintf("%d/%d", c.tallies[e].covering, c.tallies[e].reported))
	}
	return strings.Join(counts, ", ")
}
