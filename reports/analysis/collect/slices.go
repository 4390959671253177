package collect

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/reports/result"
	"interleave/txnproto/engine/client"
)

// Slices pools several windows of one collector. A real machine's speed drifts, so the batches of one window are more
// alike than windows at different times. The confidence intervals therefore take each window as one batch.
//
// It keeps what the clients of a real cluster observe, and thus no zones, groups, lock waits or work.
type Slices struct {
	sum     *Collector
	windows []window
	length  time.Duration // of all windows
}

type window struct {
	batches
	flow flow
	end  event.Time
}

// total returns the window as one batch.
func (w *window) total() (sum batch) {
	for i := range w.n {
		sum.add(&w.b[i])
	}
	return sum
}

// Finish adds the window of c that ends at now, and returns the result of all windows so far. It leaves c as it is, so
// the open requests can go on.
func (s *Slices) Finish(c *Collector, now event.Time, open []Open) *result.Result {
	if s.sum == nil {
		s.sum = New(c.cfg)
	}
	s.sum.addWindow(c)
	s.windows = append(s.windows, window{c.batches, c.flow, now})
	s.length += now.Sub(c.start)

	// The open requests count as unfinished only in a copy.
	all := New(c.cfg)
	all.addWindow(s.sum)
	c.digest.sum() // This empties the buffer, which the copy would otherwise hash a second time.
	all.digest, all.order, all.aborted = c.digest, c.order, c.aborted
	all.batches, all.start = c.batches, now.Add(-s.length)
	all.flow = c.flow
	for i := range open {
		s.sum.open += now.Sub(max(open[i].Arrival, c.start))
	}
	if len(s.windows) == 1 {
		return all.Finish(now, open)
	}
	total := all.total()
	r, backlog := all.summarize(total, now, open)
	backlog.Growth = s.sum.backlogGrowth()
	r.OverTime = s.overTime()
	s.setIntervals(r, &total.latency)
	steady.Mark(r, backlog, s.transient())
	return r
}

// addWindow adds the measurements of a later window.
func (c *Collector) addWindow(later *Collector) {
	for i := range c.classes {
		c.classes[i].add(&later.classes[i])
		addStarvation(&c.classes[i].starvation, &later.classes[i].starvation)
	}
	for i, client := range later.clients {
		client.commits += c.clients[i].commits
		c.clients[i] = client
	}
	for _, slow := range later.slowest.list[:later.slowest.n] {
		c.slowest.offer(slow)
	}
	c.lastAttempt.add(&later.lastAttempt)
	c.longestWait = max(c.longestWait, later.longestWait)
	c.response += later.response
	c.open += later.open
	c.turnedAway += later.turnedAway
}

// Each returns the length and the commits of each window.
func (s *Slices) Each() (all []result.Slice) {
	for i := range s.windows {
		w := &s.windows[i]
		length := w.end.Sub(w.start)
		all = append(all, result.Slice{WindowNS: int64(length), Committed: w.commits(), Throughput: 1e9 * stats.Ratio(w.commits(), length)})
	}
	return all
}

func (s *Slices) setIntervals(r *result.Result, latency *histogram) {
	n := len(s.windows)
	if r.Committed < minBatches*minPerBatch {
		setTailIntervals(r, latency, nil, nil)
		return
	}
	totals := make([]batch, n)
	for i := range totals {
		totals[i] = s.windows[i].total()
	}
	perNS, _ := independentRatio95(s.Each(), func(w *result.Slice) (uint64, uint64) { return w.Committed, uint64(w.WindowNS) })
	meanLatency, _ := independentRatio95(totals, (*batch).latencyRatio)
	aborts, attempts := independentRatio95(totals, func(b *batch) (uint64, uint64) { return b.aborted, b.finished })
	if aborts.Mean == 0 {
		aborts.Half = ruleOfThree(attempts)
	}
	r.Confidence = result.Confidence{
		Batches: n, BatchNS: int64(s.length) / int64(n), Throughput: result.Interval{Mean: r.Throughput, Half: 1e9 * perNS.Half},
		LatencyNS: result.Interval(meanLatency), AbortRatio: result.Interval(aborts),
	}
	if r.Goodput != nil {
		timely, _ := independentRatio95(s.windows, func(w *window) (uint64, uint64) {
			return w.total().timely[client.EndCommitted], uint64(w.end.Sub(w.start))
		})
		r.Confidence.Goodput = &result.Interval{Mean: *r.Goodput, Half: 1e9 * timely.Half}
	}
	setTailIntervals(r, latency, totals, independentRatio95)
}

// independentRatio95 is stats.Ratio95 without its correction for autocorrelation, which a few values cannot estimate.
func independentRatio95[B any](batches []B, of func(*B) (y, x uint64)) (_ stats.Interval, sumX float64) {
	mean, residuals, sumX := stats.RatioResiduals(batches, of)
	return stats.Interval{Mean: mean, Half: stats.Mean95(residuals).Half}, sumX
}

// transient returns an initial transient that most windows have. One that only some have is a disturbance, which the
// confidence intervals include.
func (s *Slices) transient() steady.Transient {
	byDirection := map[bool]int{}
	for i := range s.windows {
		t := s.windows[i].transient(s.windows[i].end)
		if t.Length == 0 {
			continue
		}
		rises := t.After > t.Before
		byDirection[rises]++
		if 2*byDirection[rises] > len(s.windows) {
			return t
		}
	}
	return steady.Transient{}
}

// overTime joins the time series of the windows.
func (s *Slices) overTime() result.OverTime {
	step := firstBatchNS
	for s.length/step >= maxBatches {
		step *= 2
	}
	all := result.OverTime{StepNS: int64(step), Commits: []uint64{}, Aborts: []uint64{}}
	for _, w := range s.windows {
		for w.length < step {
			w.merge()
		}
		own := w.overTime(w.end)
		all.Commits = append(all.Commits, own.Commits...)
		all.Aborts = append(all.Aborts, own.Aborts...)
		if s.sum.cfg.OpenLoop {
			w.flow.extend(&all)
		}
	}
	return all
}
