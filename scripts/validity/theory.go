package main

import (
	"math"
	"strconv"
	"time"

	"interleave/reports"
	"interleave/txnproto/engine/wire"
)

// The runs of the queueing laws have a processor that serves an operation in 100 ms on
// average: beside that the rest of a request is nothing.
const service = 0.1 // s

var cpuWait = figure{"mean wait, ms", func(r *reports.Result) float64 {
	return 1000 * time.Duration(r.Breakdown[wire.PartCPUQueue]).Seconds() / float64(r.Committed)
}}

func load(s series) float64 { return s.spec.Rate * service / float64(s.spec.CPUs) }

// erlangC is the mean wait in M/M/c.
func erlangC(s series) float64 {
	rho, b := load(s), 1.0
	for k := 1; k <= s.spec.CPUs; k++ { // Erlang's B formula
		a := rho * float64(s.spec.CPUs)
		b = a * b / (float64(k) + a*b)
	}
	return 1000 * service * b / (1 - rho*(1-b)) / (float64(s.spec.CPUs) * (1 - rho))
}

// pollaczekKhinchine is the mean wait in M/G/1, for a service time of which the square of
// the coefficient of variation is known by the name of its distribution.
func pollaczekKhinchine(s series) float64 {
	variation := map[string]float64{
		"100ms": 0, "constant:100ms": 0,
		"uniform:0s,200ms":       1.0 / 3,
		"empirical:50ms*7,450ms": 1.75, // (7 × 50² + 450²) / 8 / 100² - 1
	}
	v, known := variation[s.spec.Get("cpu-op")]
	if !known {
		return math.NaN()
	}
	rho := load(s)
	return 1000 * service * rho / (1 - rho) * (1 + v) / 2
}

// closedLoop is the throughput of clients that think for 1 s on average and share one
// processor, by exact mean value analysis.
func closedLoop(s series) float64 {
	var queue, throughput float64
	for n := 1; n <= s.spec.Clients; n++ {
		response := service * (1 + queue)
		throughput = float64(n) / (1 + response)
		queue = throughput * response
	}
	return throughput
}

// inSystem is N by Little's law: throughput times the time of a whole round.
var inSystem = figure{"implied clients", func(r *reports.Result) float64 {
	return r.Throughput * (r.Settings().Think.Mean() + time.Duration(r.Latency.MeanNS)).Seconds()
}}

func clientsOf(s series) float64 { return float64(s.spec.Clients) }

// lockWaits expects n clients, whose transactions lock k of d rows each, to wait
// (n-1) k²/2d times a transaction: one that is met at any moment holds k/2 locks. What the
// waits themselves do to that is left out, and is of their own order.
func lockWaits(s []series) finding {
	var shown []string
	holds := true
	for _, x := range s {
		k, _ := strconv.ParseFloat(x.spec.Get("ops"), 64)
		d, _ := strconv.ParseFloat(x.spec.Get("keys"), 64)
		want, got := float64(x.spec.Clients-1)*k*k/(2*d), waits.over(x)
		holds = holds && math.Abs(got.mean-want) <= got.half+want*want && got.half <= widest*want
		shown = append(shown, x.labelled(got.String()+" ("+number(want)+")"))
	}
	return finding{shown: cell(waits.unit+" (theory)", shown), holds: holds}
}
