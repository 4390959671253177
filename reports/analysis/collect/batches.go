package collect

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/txnproto/engine/client"
)

const (
	maxBatches   = 64
	minBatches   = 10               // the minimum number of batches for a confidence interval
	minPerBatch  = 10               // the minimum mean number of commits per batch
	firstBatchNS = time.Microsecond // the initial batch length, doubled as the window grows
)

// batches divides the window into at most maxBatches batches of equal length, for confidence intervals
// by batch means. The length of the window is not known in advance, so the batches start short, and
// adjacent ones are merged when there are too many.
//
// Methods with a value receiver work on a copy, which they may merge further.
type batches struct {
	start  event.Time
	length time.Duration
	n      int // the number of batches in use
	b      [maxBatches]batch
}

type batch struct {
	commits, finished, aborted uint64
	ended, late, starved       uint64 // the requests that ended, and the late and the starved ones among them
	latency                    time.Duration
	latencies                  coarseHistogram

	// These are counted only with deadlines.
	timely   [client.NumEndings]uint64 // the requests that ended before theirs
	rejected uint64
}

func (b *batch) add(o *batch) {
	b.commits, b.finished, b.aborted = b.commits+o.commits, b.finished+o.finished, b.aborted+o.aborted
	b.ended, b.starved, b.latency = b.ended+o.ended, b.starved+o.starved, b.latency+o.latency
	b.late += o.late
	b.rejected += o.rejected
	for i, n := range o.timely {
		b.timely[i] += n
	}
	for i, n := range &o.latencies {
		b.latencies[i] += n
	}
}

func (b *batch) latencyRatio() (total, commits uint64) { return uint64(b.latency), b.commits }

func (b *batch) missedRatio() (missed, requests uint64) {
	requests = b.ended + b.rejected
	return requests - b.timely[client.EndCommitted] - b.timely[client.EndRolledBack], requests
}

func (s *batches) init(start event.Time) { *s = batches{start: start, length: firstBatchNS} }

func (s *batches) at(t event.Time) *batch {
	i := int64(t.Sub(s.start)) / int64(s.length)
	for i >= maxBatches {
		s.merge()
		i = int64(t.Sub(s.start)) / int64(s.length)
	}
	s.n = max(s.n, int(i)+1)
	return &s.b[i]
}

func (s *batches) merge() {
	for i := range maxBatches / 2 {
		s.b[i] = s.b[2*i]
		s.b[i].add(&s.b[2*i+1])
	}
	clear(s.b[maxBatches/2:])
	s.length *= 2
	s.n = (s.n + 1) / 2
}

func (s *batches) attempt(t event.Time, aborted bool) {
	b := s.at(t)
	b.finished++
	if aborted {
		b.aborted++
	}
}

func (s *batches) commit(t event.Time, latency time.Duration) {
	b := s.at(t)
	b.commits++
	b.latency += latency
	b.latencies[coarseBin(latency)]++
}

func (s *batches) request(t event.Time, d delay) {
	b := s.at(t)
	b.ended++
	if d >= late {
		b.late++
	}
	if d == starved {
		b.starved++
	}
}

// commits returns the number of commits in the window.
func (s *batches) commits() uint64 {
	var n uint64
	for i := range s.n {
		n += s.b[i].commits
	}
	return n
}

// regroup returns the batches from which to compute the confidence intervals of the window that ends at now, or
// nil if there are too few. It merges adjacent batches while there are many batches or too few commits per
// batch, because longer batches are less correlated. It omits the last, partial batch.
func (s *batches) regroup(now event.Time) []batch {
	var full int
	var commits uint64
	for {
		full, commits = min(int(int64(now.Sub(s.start))/int64(s.length)), maxBatches), 0
		for _, b := range s.b[:full] {
			commits += b.commits
		}
		if commits >= uint64(full*minPerBatch) && full < 3*minBatches || full < 2*minBatches {
			break
		}
		s.merge()
	}
	if full < minBatches || commits < uint64(full*minPerBatch) {
		return nil
	}
	return s.b[:full]
}

// confidence returns the confidence intervals of the window that ends at now.
func (s batches) confidence(now event.Time) result.Confidence {
	full := s.regroup(now)
	if full == nil {
		return result.Confidence{}
	}
	return s.intervals(full)
}

// widen recomputes the confidence intervals from batches of twice the length, and keeps the larger of the two
// half-widths of each. A run that stops as soon as its interval is narrow tends to stop when the variance is
// underestimated; the second estimate played no part in that decision.
func (s batches) widen(c *result.Confidence, now event.Time) {
	n := len(s.regroup(now)) / 2
	if n == 0 {
		return
	}
	s.merge()
	long := s.intervals(s.b[:n])
	for _, pair := range [][2]*result.Interval{{&c.Throughput, &long.Throughput}, {&c.LatencyNS, &long.LatencyNS}, {&c.AbortRatio, &long.AbortRatio}} {
		if pair[0].Known() {
			pair[0].Half = max(pair[0].Half, pair[1].Half)
		}
	}
}

// intervals computes the confidence intervals from complete batches of the current length.
func (s *batches) intervals(full []batch) result.Confidence {
	c := result.Confidence{Batches: len(full), BatchNS: int64(s.length)}
	var throughput, aborts []float64
	var finished, aborted uint64
	for _, b := range full {
		throughput = append(throughput, float64(b.commits)/s.length.Seconds())
		finished, aborted = finished+b.finished, aborted+b.aborted
		if b.finished > 0 {
			aborts = append(aborts, float64(b.aborted)/float64(b.finished))
		}
	}
	c.Throughput, c.AbortRatio = result.Interval(stats.Series95(throughput)), result.Interval(stats.Series95(aborts))
	latency, _ := stats.Ratio95(full, (*batch).latencyRatio)
	c.LatencyNS = result.Interval(latency)
	if aborted == 0 && finished > 0 {
		c.AbortRatio.Half = ruleOfThree(float64(finished))
	}
	return c
}

// goodputHalf returns the half-width of the confidence interval of goodput. If the run is sequential, it is widened as by widen.
func (s batches) goodputHalf(now event.Time, sequential bool) float64 {
	halfOf := func(full []batch) float64 {
		var rates []float64
		for i := range full {
			rates = append(rates, float64(full[i].timely[client.EndCommitted])/s.length.Seconds())
		}
		return stats.Series95(rates).Half
	}
	full := s.regroup(now)
	if full == nil {
		return stats.NoInterval
	}
	half := halfOf(full)
	if !sequential || half == stats.NoInterval {
		return half
	}
	s.merge()
	return max(half, halfOf(s.b[:len(full)/2]))
}

// ruleOfThree bounds the rate of an event that was not observed in any trial.
func ruleOfThree(trials float64) float64 { return 3 / trials }

// overTime returns the time series of the complete batches of the window that ends at now.
func (s batches) overTime(now event.Time) result.OverTime {
	for int64(now.Sub(s.start))/int64(s.length) > maxBatches { // no attempt has ended for a long time
		s.merge()
	}
	o := result.OverTime{StepNS: int64(s.length), Commits: []uint64{}, Aborts: []uint64{}}
	for i := range int(int64(now.Sub(s.start)) / int64(s.length)) {
		o.Commits, o.Aborts = append(o.Commits, s.b[i].commits), append(o.Aborts, s.b[i].aborted)
	}
	return o
}
