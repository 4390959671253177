package collect

import (
	"math"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/units"
	"interleave/reports/result"
	"interleave/sim/event"
)

// maxBacklogGrowth is the largest growth of the backlog in steady state. Growth is the increase over the
// window of the summed age of the requests in progress, as a share of the total time that requests were
// in progress. A stationary run stays below the limit unless it has fewer than about 20 requests per
// client.
const maxBacklogGrowth = 0.25

// checkSteadyState marks a run that is not in steady state. old is the number of its unfinished requests
// that are late, or have been restarting for most of the window.
func (c *Collector) checkSteadyState(r *result.Result, now event.Time, old uint64) {
	left := stats.Ratio(c.open-c.response, c.open)
	backlog := units.Quantity(r.Unfinished, "request is", "requests are") + " unfinished (oldest: " + units.Time(r.OldestNS) + ")"
	switch {
	case len(r.NeverCommitted()) > 0:
		backlog += "; some keep aborting"
	case c.cfg.OpenLoop:
		backlog += "; the arrival rate exceeds the completion rate"
	default:
		backlog += ", which biases results towards fast requests"
	}
	if r.Unstable = c.backlogGrows(r, left, old); r.Unstable {
		r.MarkUnsteady("unstable, with a growing backlog: " + backlog)
		return
	}
	if r.Confidence.Batches == 0 {
		return
	}
	switch start, before, after := c.batches.transient(now); {
	case left > maxBacklogGrowth:
		r.MarkUnsteady(backlog)
	case start > 0:
		r.MarkUnsteady("throughput is " + units.Rate(before) + " txn/s for the first " + units.Time(int64(start)) + ", then " + units.Rate(after) + " txn/s")
	case r.Confidence.Throughput.Half >= r.Confidence.Throughput.Mean:
		r.Confidence.Withdraw() // the interval would include a negative throughput
	}
}

// backlogGrows reports whether old requests accumulated over the window. left is the growth of
// the summed age of open requests, as a share of the time for which requests were open.
func (c *Collector) backlogGrows(r *result.Result, left float64, old uint64) bool {
	const (
		// In a short run, the backlog ages even if the system is stable. A run is long enough to be called
		// unstable after fewRounds requests per client if the growth exceeds maxBacklogGrowth, or after
		// manyRounds requests per client if stuckShare of the clients are stuck for the whole window.
		fewRounds, manyRounds = 20, 400
		stuckShare            = 0.05
		// fullQueue is a number of queued requests per session. A run that rejects arrivals is unstable if its
		// queue is at least this long: only the rejections keep the backlog from growing. With a shorter queue,
		// rejections are the normal admission control of a stable system.
		fullQueue = 10
	)
	ended, clients := r.Requests()-r.Unfinished, uint64(c.cfg.Clients)
	if c.cfg.OpenLoop {
		// At capacity, the queue is a random walk with a standard deviation near √ended.
		queued := max(old, r.Unfinished-min(r.Unfinished, clients))
		return float64(queued) > 3*math.Sqrt(float64(ended+1)) && left > 0 && r.TurnedAway == 0 ||
			r.TurnedAway > 0 && queued >= min(fullQueue*clients, 1000) || old > 0 && left > maxBacklogGrowth && ended >= fewRounds*clients
	}
	clients = max(clients, r.Unfinished) // each request in a retry buffer ages like a client's own
	return old > 0 && (left > maxBacklogGrowth && (ended >= fewRounds*clients || r.OldestNS > r.WindowNS && left > 2*maxBacklogGrowth) ||
		left > stuckShare && r.OldestNS > r.WindowNS && ended >= manyRounds*clients)
}

// transient detects an initial transient in the throughput. It returns the transient's length and the throughput
// during and after it, or zeros if there is none. The truncation point minimizes the standard error of the
// remaining mean (MSER: White 1997, An effective truncation heuristic for bias reduction in simulation output),
// within the first half of the window. There is a transient if the confidence interval of the remainder excludes
// the overall mean.
func (s batches) transient(now event.Time) (start time.Duration, before, after float64) {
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

// minForPrecision is the number of commits that a run needs before it may stop because its confidence interval
// is narrow enough. Otherwise an early interval that is narrow by chance would stop the run, and would have less
// than its nominal coverage.
const minForPrecision = 1000

// Precise reports whether the throughput at now is known precisely enough to stop the run: there are enough
// commits and no initial transient, and the half-width of the confidence interval does not exceed most × mean.
func (c *Collector) Precise(now event.Time, most float64) bool {
	i := c.batches.confidence(now).Throughput
	start, _, _ := c.batches.transient(now)
	return c.batches.commits() >= minForPrecision && start == 0 && i.Known() && i.Mean > 0 && i.Half <= most*i.Mean
}

// HasTransient reports whether the throughput up to now has an initial transient.
func (c *Collector) HasTransient(now event.Time) bool {
	start, _, _ := c.batches.transient(now)
	return start > 0
}
