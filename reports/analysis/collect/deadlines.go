package collect

import (
	"time"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// overdue reports whether a request of the given age has missed its deadline.
func (c *Collector) overdue(class txnproto.ClassID, age time.Duration) bool {
	return c.cfg.Deadlines != nil && c.cfg.Deadlines[class] > 0 && age >= c.cfg.Deadlines[class]
}

// missesOf returns nil in a run without deadlines.
func (c *Collector) missesOf(s *classStats) *result.Misses {
	if c.cfg.Deadlines == nil {
		return nil
	}
	return &result.Misses{
		Abandoned: s.overdue[client.EndGivenUp], Committed: s.overdue[client.EndCommitted], RolledBack: s.overdue[client.EndRolledBack],
		Unfinished: s.overdueOpen,
	}
}

// deadlines sets the metrics of a run with deadlines. REQUIRES: r has its classes.
func (c *Collector) deadlines(r *result.Result) {
	if c.cfg.Deadlines == nil {
		return
	}
	for i, d := range c.cfg.Deadlines {
		r.Classes[i].Misses.DeadlineNS = int64(d)
	}
	r.Misses = c.missesOf(c.total())
	r.Goodput = new(result.GoodputMetric.Value(r, metric.All))
	r.Missed = new(result.MissedMetric.Value(r, metric.All))
}
