package cockroach

import (
	"math"

	"interleave/txnproto"
)

// Inspect implements txnproto.Inspector. It reports the holders of intents and locks, without their waiters.
func (c *controller) Inspect(s *txnproto.State) {
	for k, l := range c.locks.Range(0, math.MaxUint64) {
		if tx := l.holder.tx; tx != nil {
			s.Locks = append(s.Locks, txnproto.LockState{Scope: txnproto.ScopeRow, Key: k, Txn: tx.ID, Mode: "X"})
		}
	}
}
