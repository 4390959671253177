package percolator

import (
	"math"

	"interleave/txnproto"
)

// Inspect implements txnproto.Inspector. It reports the pessimistic locks, or else those of the prewrites.
func (c *mvcc) Inspect(s *txnproto.State) {
	if locks, ok := c.pessimistic.(txnproto.Inspector); ok {
		locks.Inspect(s)
		return
	}
	for k, l := range c.locks.Range(0, math.MaxUint64) {
		s.Locks = append(s.Locks, txnproto.LockState{Scope: txnproto.ScopeRow, Key: k, Txn: l.tx.ID, Mode: "X"})
	}
}
