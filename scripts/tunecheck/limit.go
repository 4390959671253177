package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim/pool/loadsearch"
)

const limitHeader = "command,load,too_high,long_runs_that_hold,long_runs_ms,holds_10_percent_higher"

// longRuns are five to ten times as long as those that confirm a load.
var longRuns = stage{"301..303", 200_000}

// checkLimit repeats the load of --until in long runs. One run at a load that is 10% higher shows whether the answer is
// needlessly low.
func checkLimit(d drawer) []string {
	base := d.system()
	start := d.one("rate=100", "rate=100", "clients=4")
	if slices.Contains(base, "think=2ms") { // An open loop has no think time.
		start = "clients=4"
	}
	// The bound is a multiple of the latency at a light load, so that every system has a limit.
	name, known := d.one("p99", "p99", "mean"), result.KnownMetrics()
	latency := known.MustParse(name)
	light, _ := latency.Of(screening.run(append(slices.Clone(base), "clients=1"))[0])
	text := fmt.Sprintf("%s > %.0fms", name, light*must(strconv.ParseFloat(d.one("3", "6", "12"), 64))/1e6)
	condition := must(loadsearch.ParseCondition(text))

	asked := append(slices.Clone(base), start)
	s := specOf(asked...)
	search := must(loadsearch.NewLimits(must(s.Expand()), condition))[0]
	must(0, loadsearch.Run(search.Searches(), simulateAll))
	limit := search.Outcome()

	at := func(load int) []string { return append(slices.Clone(base), limit.Load+"="+strconv.Itoa(load)) }
	holding, values := 0, []string{}
	for _, r := range longRuns.run(at(limit.Carried)) {
		if !condition.Holds([]*reports.Result{r}) {
			holding++
		}
		value, _ := latency.Of(r)
		values = append(values, strconv.FormatFloat(value/1e6, 'f', 1, 64))
	}
	higher := stage{"301", longRuns.requests}.run(at(limit.Carried + (limit.Carried+9)/10))
	return []string{
		commandOf("run", asked) + " --until '" + text + "'", strconv.Itoa(limit.Carried), strconv.Itoa(limit.Passed),
		strconv.Itoa(holding), strings.Join(values, " "), strconv.FormatBool(!condition.Holds(higher)),
	}
}
