package main

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/experiment/loadsearch"
	"interleave/reports/result"
)

const peakHeader = "command,lower_bound,peak_clients,peak_throughput,grid_clients,grid_throughput,difference_percent,headroom_percent"

// checkPeak compares --clients peak with a grid of 0.5 to 8 times the chosen load, in steps of √2. The grid ends early
// once throughput has fallen by 15%.
func checkPeak(d drawer) []string {
	base := d.system()
	asked := append(slices.Clone(base), "clients=peak")
	search := must(loadsearch.NewPeak(&must(specOf(asked...).Expand())[0]))
	must(0, loadsearch.Run([]*loadsearch.Search{&search.Search}, simulateAll))
	peak := search.Outcome()

	at := func(clients int) []string { return []string{"clients=" + strconv.Itoa(clients)} }
	var grid []point
	highest := 0.0
	for step := -2; step <= 6; step++ {
		clients := int(math.Ceil(float64(peak.Clients) * math.Pow(2, float64(step)/2)))
		// A window with few requests for each client overstates the throughput.
		long := stage{screening.seeds, max(selection.requests, 40*clients)}
		p := point{at(clients), long.throughput(slices.Concat(base, at(clients)))}
		grid, highest = append(grid, p), max(highest, p.throughput)
		if p.throughput < 0.85*highest {
			break
		}
	}
	best := bestOf(base, grid)
	throughput, percent := difference(base, at(peak.Clients), best)
	lowerBound, headroom := peak.Shape == result.PeakKnee, ""
	if lowerBound {
		headroom = whole(100 * peak.Headroom)
	}
	return []string{
		commandOf("run", asked), strconv.FormatBool(lowerBound), strconv.Itoa(peak.Clients), throughput,
		strings.TrimPrefix(best.settings[0], "clients="), whole(best.throughput), percent, headroom,
	}
}
