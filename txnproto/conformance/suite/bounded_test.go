package suite

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/waitlist"
)

// bounded locks a whole shard for one transaction. Others wait for its end, but no longer
// than a bound, and nothing else ends a deadlock between shards. It is here so that the
// tests of all protocols hold for one whose waits are ended by timers.
type bounded struct {
	host   txnproto.Host
	holder *txnproto.Txn
	waits  waitlist.List
	bounds map[txnproto.TxnID]bound
}

// bound is the timer of a transaction that waits.
type bound struct {
	tx    *txnproto.Txn
	timer event.Timer
}

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "test-bounded-wait", Family: "two-phase locking", Promise: "serializable",
		Help: "for tests: locks whole shards, and waits no longer than 5ms", Source: "none",
		DropReadOnly: true,
		Coarse:       func(txnproto.Params) int { return 1 },
		New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
			return &bounded{host: h, waits: waitlist.New(h), bounds: map[txnproto.TxnID]bound{}}
		},
	})
}

func (c *bounded) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if c.holder != nil && c.holder != tx {
		if _, set := c.bounds[tx.ID]; !set {
			c.bounds[tx.ID] = bound{tx, c.host.After(5*time.Millisecond, uint64(tx.ID))}
		}
		return c.waits.Wait(tx, op, c.holder, op.Key)
	}
	c.holder = tx
	c.unbind(tx)
	return txnproto.Granted
}

func (c *bounded) unbind(tx *txnproto.Txn) {
	if b, set := c.bounds[tx.ID]; set {
		c.host.Cancel(b.timer)
		delete(c.bounds, tx.ID)
	}
}

func (c *bounded) Timer(arg uint64) {
	tx := c.bounds[txnproto.TxnID(arg)].tx
	c.waits.Leave(tx)
	c.host.Resolve(tx, txnproto.Abort(txnproto.LockTimeout))
}

func (c *bounded) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (c *bounded) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	c.unbind(tx)
	if c.holder == tx {
		c.holder = nil
	}
	for _, w := range c.waits.Release(tx) {
		if v := c.Access(w.Tx, w.Op); !v.IsWaiting() {
			c.host.Resolve(w.Tx, v)
		}
	}
}

func (c *bounded) Recover(tx *txnproto.Txn) { c.holder = tx }
