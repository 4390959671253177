package suite

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// queue locks a whole shard, shared or exclusive, in order of arrival. Who has waited for a
// bound gives up, and may have been all that was in the way of those behind.
type queue struct {
	host    txnproto.Host
	holders []*txnproto.Txn
	written bool // the only holder has the lock exclusively
	waiting []queued
	// deaf leaves out that the queue is served when a timer has ended a wait.
	deaf bool
}

type queued struct {
	tx        *txnproto.Txn
	exclusive bool
	timer     event.Timer
}

func queueProtocol(name string, deaf bool) *txnproto.Protocol {
	return &txnproto.Protocol{
		Name: name, Family: "two-phase locking", Promise: "serializable",
		Help: "for tests: locks whole shards in order of arrival, and waits no longer than 5ms", Source: "none",
		DropReadOnly: true,
		Coarse:       func(txnproto.Params) int { return 1 },
		New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
			return &queue{host: h, deaf: deaf}
		},
	}
}

func init() { txnproto.Register(queueProtocol("test-queue", false)) }

// free reports whether tx can have the lock beside those who hold it.
func (c *queue) free(tx *txnproto.Txn, exclusive bool) bool {
	others := len(c.holders)
	if slices.Contains(c.holders, tx) {
		others--
	}
	return others == 0 || !exclusive && !c.written
}

func (c *queue) take(tx *txnproto.Txn, exclusive bool) {
	if !slices.Contains(c.holders, tx) {
		c.holders = append(c.holders, tx)
	}
	c.written = c.written || exclusive
}

func (c *queue) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	exclusive := op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate
	if c.free(tx, exclusive) && (len(c.waiting) == 0 || slices.Contains(c.holders, tx)) {
		c.take(tx, exclusive)
		return txnproto.Granted
	}
	var on []txnproto.TxnID
	for _, h := range c.holders {
		if h != tx {
			on = append(on, h.ID)
		}
	}
	for _, w := range c.waiting {
		on = append(on, w.tx.ID)
	}
	c.host.Stats().QueueCount++
	c.host.Blocked(tx, op.Key, on)
	c.waiting = append(c.waiting, queued{tx, exclusive, c.host.After(5*time.Millisecond, uint64(tx.Slot))})
	return txnproto.Waiting
}

// serve gives the lock to those who can have it, in order of arrival.
func (c *queue) serve() {
	for len(c.waiting) > 0 && c.free(c.waiting[0].tx, c.waiting[0].exclusive) {
		w := c.waiting[0]
		c.waiting = c.waiting[1:]
		c.host.Cancel(w.timer)
		c.take(w.tx, w.exclusive)
		c.host.Resolve(w.tx, txnproto.Granted)
	}
}

func (c *queue) Timer(slot uint64) {
	i := slices.IndexFunc(c.waiting, func(w queued) bool { return w.tx.Slot == int(slot) })
	c.host.Resolve(c.waiting[i].tx, txnproto.Abort(txnproto.LockTimeout))
	c.waiting = slices.Delete(c.waiting, i, i+1)
	if !c.deaf {
		c.serve()
	}
}

func (c *queue) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (c *queue) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	if i := slices.IndexFunc(c.waiting, func(w queued) bool { return w.tx == tx }); i >= 0 {
		c.host.Cancel(c.waiting[i].timer)
		c.waiting = slices.Delete(c.waiting, i, i+1)
		c.serve()
	}
	if i := slices.Index(c.holders, tx); i >= 0 {
		c.holders = slices.Delete(c.holders, i, i+1)
		c.written = c.written && len(c.holders) > 0
		c.serve()
	}
}

func (c *queue) Recover(tx *txnproto.Txn) { c.take(tx, true) }

// TestTheForgottenAreFound: without this, timers would hide who waits for nobody, as each
// wait comes to an end in time.
func TestTheForgottenAreFound(t *testing.T) {
	mustFail(t, queueProtocol("deaf", true), "cancelled waiter", "lost wakeup")
}
