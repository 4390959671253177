package steady

import (
	"math"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Backlog describes the requests that are in progress when a window ends.
type Backlog struct {
	Clients  int
	OpenLoop bool
	Old      uint64 // the number of requests that are late, or have been restarting for most of the window
	// Growth is the increase over the window of the summed age of the requests in progress, as a share of the total time
	// that requests were in progress.
	Growth float64
}

// maxBacklogGrowth is the largest Growth in steady state. A stationary run stays below it unless it has fewer than about
// 20 requests per client.
const maxBacklogGrowth = 0.25

// Mark records the evidence of the window of a simulated or measured run.
func Mark(r *result.Result, b Backlog, throughput Transient) {
	e, batched := r.Evidence(), r.Confidence.Batches > 0
	e.Backlog = note.Backlog{
		Unfinished: r.Unfinished, OldestNS: r.OldestNS, Grows: b.grows(r), Ages: batched && b.Growth > maxBacklogGrowth,
		KeepAborting: len(r.NeverCommitted()) > 0, OpenLoop: b.OpenLoop,
	}
	if batched {
		e.Transient = throughput
	}
	includesNegative := batched && r.Confidence.Throughput.Half >= r.Confidence.Throughput.Mean
	if e.Steadiness() != 0 || includesNegative {
		r.Confidence.Withdraw()
	}
}

// grows reports whether old requests accumulated over the window.
func (b Backlog) grows(r *result.Result) bool {
	const (
		// In a short run, the backlog ages even if the system is stable. A run is long enough to be called
		// unstable after fewRounds requests per client if the growth exceeds maxBacklogGrowth, or after
		// metric.ConclusiveRounds if stuckShare of the clients are stuck for the whole window.
		fewRounds  = 20
		stuckShare = 0.05
		// fullQueue is a number of queued requests per session. A run that rejects arrivals is unstable if its
		// queue is at least this long: only the rejections keep the backlog from growing. With a shorter queue,
		// rejections are the normal admission control of a stable system.
		fullQueue = 10
	)
	ended, clients, old, growth := ended(r), uint64(b.Clients), b.Old, b.Growth
	unfinished := r.Unfinished
	if abandoned(r) > 0 {
		unfinished = unbounded(r)
		old = min(old, unfinished)
	}
	if b.OpenLoop {
		// At capacity, the queue is a random walk with a standard deviation near √ended.
		queued := max(old, unfinished-min(unfinished, clients))
		return float64(queued) > 3*math.Sqrt(float64(ended+1)) && growth > 0 && r.TurnedAway == 0 ||
			r.TurnedAway > 0 && queued >= min(fullQueue*clients, 1000) || old > 0 && growth > maxBacklogGrowth && ended >= fewRounds*clients
	}
	clients = max(clients, r.Unfinished) // each request in a retry buffer ages like a client's own
	return old > 0 && (growth > maxBacklogGrowth && (ended >= fewRounds*clients || r.OldestNS > r.WindowNS && growth > 2*maxBacklogGrowth) ||
		growth > stuckShare && r.OldestNS > r.WindowNS && ended >= metric.ConclusiveRounds*clients)
}

// unbounded counts the unfinished requests whose age no deadline limits. The others cannot accumulate, however many they are.
func unbounded(r *result.Result) uint64 {
	n := r.Misses.Unfinished
	for i := range r.Classes {
		if k := &r.Classes[i]; k.Misses.DeadlineNS == 0 {
			n += k.Unfinished
		}
	}
	return n
}
