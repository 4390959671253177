package collect

import (
	"slices"

	"interleave/txnproto"
)

// withQueuedClasses returns the open requests with a class for each queued arrival. The workload draws a class only when
// a session starts the request, so the queued arrivals get the mix of the requests that have started. Smooth weighted
// round-robin gives that mix to arrivals of every age.
func (c *Collector) withQueuedClasses(open []Open) []Open {
	if !c.cfg.OpenLoop || len(c.classes) == 1 {
		return open
	}
	started, credit := make([]int64, len(c.classes)), make([]int64, len(c.classes))
	for class := range c.classes {
		for _, n := range c.classes[class].endings {
			started[class] += int64(n)
		}
	}
	for _, o := range open {
		if o.Client >= 0 {
			started[o.Class]++
		}
	}
	var total int64
	for _, n := range started {
		total += n
	}
	open = slices.Clone(open)
	for i := range open {
		if open[i].Client >= 0 {
			continue
		}
		for class, n := range started {
			credit[class] += n
		}
		next := slices.Index(credit, slices.Max(credit))
		credit[next] -= total
		open[i].Class = txnproto.ClassID(next)
	}
	return open
}
