package steady

import (
	"time"

	"interleave/reports/result"
)

// Snapshot is what the stopping rule knows about a run at one moment.
type Snapshot struct {
	Elapsed time.Duration // since the clients started
	Totals                // including the warm-up

	Open   int           // the number of requests in progress
	Oldest time.Duration // the age of the oldest one
	// MeanAge is the mean age of the open requests, averaged over time. That is E[R²] / 2E[R] for response times R,
	// where the current age of an open request stands in for its response time. It estimates the autocorrelation time of
	// the run, and far exceeds the mean latency if a few requests restart many times.
	MeanAge time.Duration

	Window Window // not used during the warm-up
}

// Totals are sums and maxima over the requests of a run that have ended.
type Totals struct {
	Ended           uint64
	Work            uint64 // the operations of finished attempts, plus one for each attempt
	LongestResponse time.Duration

	// These are in seconds.
	Response, Blocking, Restarts, Queueing float64
}

// Window describes the measurement window so far.
type Window struct {
	Length time.Duration
	Ended  uint64
	// ByClass has the number of requests of each class that ended in it, and Uncontended their mean latency with a single
	// client.
	ByClass     []uint64
	Uncontended []time.Duration
	Series
}

// Series summarizes the batches into which a window is divided.
type Series struct {
	Commits    uint64
	Throughput result.Interval
	Transient  Transient // of the throughput
	Latency    result.Interval
	LatencyAge time.Duration // the AutocorrelationTime of the latency
}

// warmup returns the length of the warm-up. REQUIRES: it has ended.
func (s *Snapshot) warmup() time.Duration { return s.Elapsed - s.Window.Length }

// classSamples is how many requests of each class a window needs.
const classSamples = 10

// rareClass returns the index of a class that has too few samples, or -1 if there is none. It ignores classes that occur
// neither in the window nor in the pilot run.
func (w *Window) rareClass() int {
	for class, n := range w.ByClass {
		if n < classSamples && (n > 0 || w.Uncontended[class] > 0) {
			return class
		}
	}
	return -1
}

// minForPrecision is the number of commits that a run needs before it may stop because its confidence interval
// is narrow enough. Otherwise an early interval that is narrow by chance would stop the run, and would have less
// than its nominal coverage.
const minForPrecision = 1000

// Precise reports whether the throughput is known precisely enough to stop the run: there are enough commits and no
// initial transient, and the half-width of the confidence interval does not exceed most × mean.
func (s Series) Precise(most float64) bool {
	i := s.Throughput
	return s.Commits >= minForPrecision && s.Transient.Length == 0 && i.Known() && i.Mean > 0 && i.Half <= most*i.Mean
}
