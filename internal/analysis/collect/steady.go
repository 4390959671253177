package collect

import (
	"math"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/units"
	"interleave/reports/result"
	"interleave/sim/event"
)

// mostLeftOpen is the share of the time of requests in the window that may go to a growing
// number and age of those that are open. Where nothing changes in the long run it stays
// below, unless there are less than some twenty requests a client.
const mostLeftOpen = 0.25

// judgeSteadiness flags a run that is not in steady state. old is how many of its unfinished
// requests are old.
func (c *Collector) judgeSteadiness(r *result.Result, now event.Time, old uint64) {
	left := stats.Ratio(c.open-c.response, c.open)
	backlog := units.Quantity(r.Unfinished, "request is", "requests are") + " unfinished (oldest: " + units.Time(r.OldestNS) + ")"
	switch {
	case len(r.NeverCommitted()) > 0:
		backlog += "; some keep aborting"
	case c.cfg.OpenLoop:
		backlog += "; the arrival rate exceeds the completion rate"
	default:
		backlog += ", which biases results towards fast requests; use a longer run (--requests, --duration)"
	}
	if r.Unstable = c.backlogGrows(r, left, old); r.Unstable {
		r.MarkUnsteady("unstable, with a growing backlog: " + backlog)
		return
	}
	if r.Confidence.Batches == 0 {
		return
	}
	switch start, before, after := c.batches.startUp(now); {
	case left > mostLeftOpen:
		r.MarkUnsteady(backlog)
	case start > 0:
		r.MarkUnsteady("throughput is " + units.Rate(before) + " txn/s for the first " + units.Time(int64(start)) + ", then " + units.Rate(after) +
			" txn/s; increase --warmup to exclude the transient")
	case r.Confidence.Throughput.Half >= r.Confidence.Throughput.Mean:
		r.Confidence.Withdraw() // the interval would include a negative throughput
	}
}

// backlogGrows reports whether old requests accumulated over the window. left is the growth of
// the summed age of open requests, as a share of the time for which requests were open.
func (c *Collector) backlogGrows(r *result.Result, left float64, old uint64) bool {
	const (
		// Requests per client after which an ageing backlog is no longer put down to a short run,
		// if it holds mostLeftOpen of the clients, or stuckShare of them for the whole window.
		fewRounds, manyRounds = 20, 400
		stuckShare            = 0.05
		// fullQueue is the queue per session from which turning arrivals away hides growth,
		// rather than being the admission control of a stable system.
		fullQueue = 10
	)
	ended, clients := r.Requests()-r.Unfinished, uint64(c.cfg.Clients)
	if c.cfg.OpenLoop {
		// At capacity, the queue is a random walk with a standard deviation near √ended.
		queued := max(old, r.Unfinished-min(r.Unfinished, clients))
		return float64(queued) > 3*math.Sqrt(float64(ended+1)) && left > 0 && r.TurnedAway == 0 ||
			r.TurnedAway > 0 && queued >= min(fullQueue*clients, 1000) || old > 0 && left > mostLeftOpen && ended >= fewRounds*clients
	}
	return old > 0 && (left > mostLeftOpen && (ended >= fewRounds*clients || r.OldestNS > r.WindowNS && left > 2*mostLeftOpen) ||
		left > stuckShare && r.OldestNS > r.WindowNS && ended >= manyRounds*clients)
}

// startUp returns for how long the window begins with another throughput than the rest
// has, and both; 0 when it does not. The rest begins where its mean is known best (MSER:
// White 1997, An effective truncation heuristic for bias reduction in simulation output),
// at half the window at most, and differs when its interval does not hold the mean of all.
// s is a copy.
func (s batches) startUp(now event.Time) (start time.Duration, before, after float64) {
	values := make([]float64, min(int(int64(now.Sub(s.start))/int64(s.length)), maxBatches))
	for i := range values {
		values[i] = float64(s.b[i].commits) / s.length.Seconds()
	}
	cut, least := 0, math.Inf(1)
	for i := range len(values)/2 + 1 {
		n := float64(len(values) - i)
		_, squares := stats.MeanAndSquares(values[i:])
		if e := squares / float64(n*n); e < least {
			cut, least = i, e
		}
	}
	all, _ := stats.MeanAndSquares(values)
	rest := stats.Series95(values[cut:])
	if cut == 0 || rest.Half != stats.NoInterval && math.Abs(all-rest.Mean) <= rest.Half {
		return 0, 0, 0
	}
	before, _ = stats.MeanAndSquares(values[:cut])
	return time.Duration(cut) * s.length, before, rest.Mean
}

// minForPrecision is how many commits a run needs to end for its precision: an early interval
// that is narrow by chance would end it, and be wrong more often than it says.
const minForPrecision = 1000

// Precise reports whether the throughput of the window is known well enough at now: the half
// width of its interval is at most the share most of it.
func (c *Collector) Precise(now event.Time, most float64) bool {
	i := c.batches.confidence(now).Throughput
	start, _, _ := c.batches.startUp(now)
	return c.batches.commits() >= minForPrecision && start == 0 && i.Known() && i.Mean > 0 && i.Half <= most*i.Mean
}
