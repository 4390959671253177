package main

import (
	"fmt"
	"math"
	"math/rand/v2"

	"interleave/reports"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/reports/result"
)

// Coverage: how often a 95% confidence interval, with the default warm-up and run length, contains the
// value of long runs.

const (
	coverageSettings = "--replication quorum --check false "

	// The reference is a mean over several seeds, because a seed has a lasting effect that one long run
	// does not average out.
	referenceRuns, referenceRequests = 6, 100_000
	referenceWarmup                  = "10s"
	firstReferenceSeed               = 1001

	// sampledGroups is how many random subsets of the seeds stand for the commands with several seeds.
	sampledGroups = 2000
)

// coveredMetric is a value that a run reports with a confidence interval.
type coveredMetric int

const (
	throughputMetric coveredMetric = iota
	latencyMetric
	p99Metric
	starvedMetric
	metrics
)

func (e coveredMetric) value(r *reports.Result) float64 {
	return [metrics]float64{r.Throughput, float64(r.Latency.MeanNS), float64(r.Latency.P99NS), r.Starved}[e]
}

func (e coveredMetric) values(runs []*reports.Result) []float64 {
	values := make([]float64, len(runs))
	for i, r := range runs {
		values[i] = e.value(r)
	}
	return values
}

// interval returns what a command with these runs reports: the interval of a single run, or that over the seeds.
func (e coveredMetric) interval(group []*reports.Result) (interval result.Interval, known bool) {
	if len(group) > 1 {
		d := [metrics]result.Definition{result.ThroughputMetric, result.MeanLatencyMetric, result.P99Metric, result.StarvedOverallMetric}[e]
		interval = runset.MetricOver(&d.Metric, d.Class, group, e.values(group))
		return interval, interval.Known()
	}
	own := &group[0].Confidence
	if own.Batches == 0 {
		return interval, false
	}
	interval = [metrics]result.Interval{own.Throughput, own.LatencyNS, *own.P99NS, *own.Starved}[e]
	interval.Mean = e.value(group[0])
	return interval, interval.Known()
}

// reference holds the values that the intervals should contain.
type reference [metrics]float64

// referenceOf executes n long runs of a configuration.
func referenceOf(flags string, n int) (truth reference, err error) {
	runs, err := resultsOf(fmt.Sprintf("%s --warmup %s --seed %d..%d --requests %d --max-virtual-time 100h",
		flags, referenceWarmup, firstReferenceSeed, firstReferenceSeed+n-1, referenceRequests))
	if err != nil {
		return truth, err
	}
	for e := range metrics {
		truth[e], _ = stats.MeanAndSquares(e.values(runs))
	}
	if rate := runs[0].Settings().Rate; rate > 0 { // a stable open loop completes requests at exactly that rate
		truth[throughputMetric] *= rate / meanCompletionRate(runs)
	}
	return truth, nil
}

func meanCompletionRate(runs []*reports.Result) (mean float64) {
	for _, r := range runs {
		mean += steady.CompletionRate(r) / float64(len(runs))
	}
	return mean
}

// sampleOf executes seeds 1 to n of a configuration, with the automatic window of the given run-length.
func sampleOf(flags, runLength string, n int) ([]*reports.Result, error) {
	return resultsOf(fmt.Sprintf("%s --seed 1..%d --run-length %s", flags, n, runLength))
}

func resultsOf(flags string) ([]*reports.Result, error) {
	runs, err := runsOf(coverageSettings + flags)
	if err != nil {
		return nil, err
	}
	return carryOut(runs)
}

// tally counts the intervals of one metric.
type tally struct{ reported, covering int }

func (t tally) share() float64 { return float64(t.covering) / float64(max(t.reported, 1)) }

// coverage is the result of one or more configurations.
type coverage struct {
	commands, withIntervals int // of both throughput and mean latency
	tallies                 [metrics]tally
	runs                    int
	p99Ratios               float64 // to the reference, summed over the runs
	requests                uint64
}

func (c *coverage) p99Bias() float64 { return c.p99Ratios/float64(c.runs) - 1 }

// add counts commands with the given number of seeds: each run alone, or random subsets of the runs.
func (c *coverage) add(runs []*reports.Result, seeds int, truth reference) {
	for _, r := range runs {
		c.runs++
		c.requests += r.Committed
		c.p99Ratios += p99Metric.value(r) / truth[p99Metric]
		if seeds == 1 {
			c.addCommand([]*reports.Result{r}, truth)
		}
	}
	if seeds == 1 {
		return
	}
	random := rand.New(rand.NewPCG(1, uint64(seeds)))
	group := make([]*reports.Result, seeds)
	for range sampledGroups {
		for i, chosen := range random.Perm(len(runs))[:seeds] {
			group[i] = runs[chosen]
		}
		c.addCommand(group, truth)
	}
}

func (c *coverage) addCommand(group []*reports.Result, truth reference) {
	c.commands++
	var known [metrics]bool
	for e := range metrics {
		var interval result.Interval
		if interval, known[e] = e.interval(group); !known[e] {
			continue
		}
		c.tallies[e].reported++
		if math.Abs(interval.Mean-truth[e]) <= interval.Half {
			c.tallies[e].covering++
		}
	}
	if known[throughputMetric] && known[latencyMetric] {
		c.withIntervals++
	}
}
