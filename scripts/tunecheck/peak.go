package main

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/reports/result"
	"interleave/sim/pool/loadsearch"
)

const peakHeader = "command,lower_bound,peak_clients,peak_throughput,grid_clients,grid_throughput,difference_percent,headroom_percent"

// mostClients bounds the cost of a grid. Higher loads are tried only up to twice the chosen one.
const mostClients = 1024

var peakScreening = stage{"101", 20_000}

// checkPeak compares --clients peak with a grid of 0.5 to 8 times the chosen load. The grid ends early once throughput
// has fallen by 15%.
func checkPeak(d drawer) []string {
	base := d.peakSystem()
	asked := append(slices.Clone(base), "clients=peak")
	search := must(loadsearch.NewPeak(&must(specOf(asked...).Expand())[0]))
	must(0, loadsearch.Run([]*loadsearch.Search{&search.Search}, simulateAll))
	peak := search.Outcome()

	at := func(clients int) []string { return []string{"clients=" + strconv.Itoa(clients)} }
	var best point
	for _, factor := range []float64{0.5, 0.7, 1, 1.4, 2, 4, 8} {
		clients := int(math.Ceil(factor * float64(peak.Clients)))
		if factor > 2 && clients > mostClients {
			break
		}
		p := point{at(clients), peakScreening.throughput(slices.Concat(base, at(clients)))}
		if p.throughput < 0.85*best.throughput {
			break
		}
		if p.throughput > best.throughput {
			best = p
		}
	}
	best.throughput = judgement.throughput(slices.Concat(base, best.settings))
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
