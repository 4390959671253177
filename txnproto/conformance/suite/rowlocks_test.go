package suite

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/waitlist"
)

// rowLocks is two-phase locking with wait-die that locks rows only: a scan locks those that
// it finds, and nothing keeps others from inserting more. It is here so that the tests of all
// protocols hold for one that gives repeatable read and no more.
type rowLocks struct {
	host  txnproto.Host
	locks []rowLock
	waits waitlist.List
}

type rowLock struct {
	holder    *txnproto.Txn
	key       txnproto.Key
	exclusive bool
}

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "test-row-locks", Family: "two-phase locking", Promise: "repeatable-read", Anomalies: []string{"phantom"},
		Help: "for tests: locks rows and no ranges", Source: "none",
		DropReadOnly: true, Draws: txnproto.DrawsFirst,
		Reads: txnproto.ReadsLocked,
		New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
			return &rowLocks{host: h, waits: waitlist.New(h)}
		},
	})
}

func (c *rowLocks) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if op.Kind != txnproto.Scan {
		return c.lock(tx, op, op.Key)
	}
	for k, ok := c.host.Store().NextKey(op.Key); ok && k < op.End; k, ok = c.host.Store().NextKey(k + 1) {
		if v := c.lock(tx, op, k); !v.IsGranted() {
			return v
		}
	}
	return txnproto.Granted
}

func (c *rowLocks) lock(tx *txnproto.Txn, op *txnproto.Op, k txnproto.Key) txnproto.Answer {
	c.host.Stats().Checks++
	exclusive := op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate
	for _, l := range c.locks {
		if l.key == k && l.holder != tx && (l.exclusive || exclusive) {
			if tx.FirstTS > l.holder.FirstTS {
				return txnproto.Abort(txnproto.WaitDie)
			}
			return c.waits.Wait(tx, op, l.holder, k)
		}
	}
	c.locks = append(c.locks, rowLock{tx, k, exclusive})
	return txnproto.Granted
}

func (c *rowLocks) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (c *rowLocks) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	c.locks = slices.DeleteFunc(c.locks, func(l rowLock) bool { return l.holder == tx })
	for _, w := range c.waits.Release(tx) {
		if v := c.Access(w.Tx, w.Op); !v.IsWaiting() {
			c.host.Resolve(w.Tx, v)
		}
	}
}

func (c *rowLocks) Recover(tx *txnproto.Txn) {
	for _, p := range tx.Puts {
		c.locks = append(c.locks, rowLock{tx, p.Key, true})
	}
}
