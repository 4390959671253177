package nodes

import (
	"time"

	"interleave/txnproto/engine/wire"
)

// discounted returns what is left of d, the CPU time of an operation of m, under Config.RetryDiscount. An operation
// that an earlier attempt has executed finds its index entries and its row in the processor's caches.
func (c *costModel) discounted(m *wire.Message, d time.Duration) time.Duration {
	if !m.Repeated || c.cfg.RetryDiscount == 0 {
		return d
	}
	c.gaveDiscount = true
	return d - time.Duration(float64(d)*c.cfg.RetryDiscount)
}

// GaveRetryDiscount reports whether Config.RetryDiscount has applied to an operation.
func GaveRetryDiscount(c *Cluster) bool { return c.costs.gaveDiscount }
