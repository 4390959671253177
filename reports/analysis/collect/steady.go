package collect

import (
	"interleave/internal/kernel/event"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
)

// Series summarizes the batches of the window that ends at now.
func (c *Collector) Series(now event.Time) steady.Series {
	own := c.batches.confidence(now)
	s := steady.Series{Commits: c.batches.commits(), Throughput: own.Throughput, Latency: own.LatencyNS, Transient: c.batches.transient(now)}
	if own.Batches > 0 {
		mean, deviations, _ := stats.RatioResiduals(c.batches.complete(now), (*batch).latencyRatio)
		s.LatencyAge = steady.AutocorrelationTime(deviations, mean, c.batches.length)
	}
	return s
}

// complete returns the batches that have ended by now.
func (s *batches) complete(now event.Time) []batch {
	return s.b[:min(int(int64(now.Sub(s.start))/int64(s.length)), maxBatches)]
}

// transient returns the initial transient of the throughput, if there is one.
func (s *batches) transient(now event.Time) steady.Transient {
	values := make([]float64, len(s.complete(now)))
	for i := range values {
		values[i] = float64(s.b[i].commits) / s.length.Seconds()
	}
	return steady.FindTransient(values, s.length)
}
