package sqlite

import (
	"time"

	"interleave/txnproto"
)

// busy is how long a transaction goes on trying for a lock, and has done so. SQLite keeps no
// queue: its busy handler sleeps and looks again, so who comes at the right moment is first.
type busy struct {
	before lock          // what it held before
	most   time.Duration // forEver: as long as it takes
	waited time.Duration
	tries  int
}

const forEver = time.Duration(-1)

// pauses are those of sqliteDefaultBusyCallback, as multiples of the first. The last one is repeated.
var pauses = []time.Duration{1, 2, 5, 10, 15, 20, 25, 25, 25, 50, 50, 100}

// patience is what b has for op. Who holds a lock already does not wait for more, unless it wants
// to commit: the one in its way may be waiting for it (sqlite.org/c3ref/busy_handler.html).
func (c *controller) patience(b *txnState, op *txnproto.Op) busy {
	w := busy{before: b.held, most: c.busyTimeout}
	switch {
	case b.held != unlocked && op.Database != txnproto.DatabaseToCommit:
		w.most = 0
	case op.Timeout > 0:
		w.most = op.Timeout
	}
	return w
}

func (c *controller) patienceToCommit(tx *txnproto.Txn) busy {
	if tx.Alone || c.host.Shards() == 1 {
		return busy{most: forEver}
	}
	return busy{most: c.busyTimeout}
}

// pause returns how long to sleep before the next try, and false when there is none.
func (w *busy) pause(first time.Duration) (time.Duration, bool) {
	d := pauses[min(w.tries, len(pauses)-1)] * first
	if w.most != forEver {
		d = min(d, w.most-w.waited)
	}
	w.tries++
	w.waited += d
	return d, d > 0
}

// try gets b the lock that it wants, or has it try again later.
func (c *controller) try(b *txnState) txnproto.Answer {
	why := c.take(b, c.wanted(b))
	switch {
	case why != txnproto.NoReason:
		return c.isBusy(b, why)
	case b.op != nil:
		b.op.Snapshot = b.snapshot
		b.wrote = b.wrote || b.op.Kind.Writes()
	case !c.stands(b):
		return txnproto.Abort(txnproto.Validation)
	default:
		b.prepared = true
	}
	return txnproto.Granted
}

// isBusy is the answer to b, which cannot have its lock. What is stale does not get better.
func (c *controller) isBusy(b *txnState, why txnproto.AbortReason) txnproto.Answer {
	if why != txnproto.WriteConflict && c.mayWait(b) {
		if b.tries == 0 && b.most != 0 {
			c.host.Blocked(b.tx, c.over(b), c.inTheWay(b))
		}
		if d, again := b.pause(c.busySleep); again {
			b.timer, b.waits = c.host.After(d, uint64(b.tx.Slot)), true
			return txnproto.Waiting
		}
	}
	if b.waited > 0 {
		why = txnproto.LockTimeout
	}
	if b.op == nil {
		return txnproto.Abort(why)
	}
	if b.before == unlocked {
		c.unlock(b) // it has tried for all or nothing
	}
	return txnproto.Refuse(why)
}

// mayWait reports whether b can wait without end for nobody. Who is on several shards waits for
// younger ones only, as under wait-die: these may hold what it needs elsewhere, and the other way round.
func (c *controller) mayWait(b *txnState) bool {
	if b.most == forEver || c.host.Shards() == 1 {
		return true
	}
	for i := range c.branches {
		if o := &c.branches[i]; c.hinders(o, b) && o.tx.FirstTS < b.tx.FirstTS {
			return false
		}
	}
	return true
}

// over is a row over which b waits: of a commit, the first that it has written.
func (c *controller) over(b *txnState) txnproto.Key {
	switch {
	case b.op != nil:
		return b.op.Key
	case len(b.tx.Puts) > 0:
		return b.tx.Puts[0].Key
	default:
		return 0
	}
}

// inTheWay are those for whom b waits: the writer or, where b is that, all others.
func (c *controller) inTheWay(b *txnState) []txnproto.TxnID {
	c.on = c.on[:0]
	for i := range c.branches {
		if o := &c.branches[i]; c.hinders(o, b) {
			c.on = append(c.on, o.id)
		}
	}
	return c.on
}

func (c *controller) hinders(o, b *txnState) bool {
	return o.held != unlocked && o != b && (c.writer == b.tx.Slot || c.writer == o.tx.Slot)
}

// Timer has the transaction in that slot try again.
func (c *controller) Timer(slot uint64) {
	b := &c.branches[slot]
	b.waits = false
	if v := c.try(b); !v.IsWaiting() {
		c.host.Resolve(b.tx, v)
	}
}
