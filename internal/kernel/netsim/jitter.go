package netsim

import "interleave/internal/kernel/rng"

// RemoveJitter gives every later message the mean latency of its link.
func (n *Net) RemoveJitter() {
	for i := range n.routes {
		r := &n.routes[i]
		r.latency = rng.Constant(min(r.latency.Mean(), rng.LongestParam))
	}
}
