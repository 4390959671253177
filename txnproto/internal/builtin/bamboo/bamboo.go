package bamboo

import (
	"slices"

	"interleave/txnproto"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "bamboo", Family: txnproto.FamilyLocking, Promise: "serializable",
		Help:    "wound-wait with early lock release: a lock retires after its operation, so others can use the uncommitted row; they commit later, and aborts cascade",
		Source:  "Guo, Wu, Yan, Yu 2021",
		Latches: &txnproto.Latches{Access: true, Install: true, Release: true},
		Params: []txnproto.Param{
			{
				Name: "retire-ops", Kind: txnproto.ParamInt, Default: "0", Max: 1e6, UnlimitedAtZero: true,
				Help: "only writes among a transaction's first N operations on a shard retire at once, and later ones when it asks to commit; a read for update and its write count as two; 0 = all retire at once",
			},
			{
				Name: "reads-wound", Kind: txnproto.ParamBool, Default: "false",
				Help: "a read wounds younger writers instead of reading the version before theirs",
			},
			timestampParam,
		},
		Adapt:      adaptToTimestamps,
		Departures: departures,
		RealTime:   true,
		Priorities: true,
		Versioning: txnproto.VersionByExposure,
		Draws:      txnproto.DrawsFirst,
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
			return &controller{
				host: h, stats: h.Stats(), retireOps: p.Int("retire-ops"), readsWound: p.Bool("reads-wound"),
				assignment: assignmentOf(p, h.Shards()),
			}
		},
	})
}

var departures = []txnproto.Departure{
	{
		Text: "assigns timestamps at the start; the authors' code waits for the first conflict, and so wounds less",
		Cost: txnproto.ConflictCost,
		Applies: func(run *txnproto.RunSummary) bool {
			return run.Aborts[txnproto.Wounded.String()] > 0 && assignmentOf(run.Params, run.Shards) == perRequest
		},
	},
	{
		Text: "treats timestamp=conflict as timestamp=attempt, because several shards must agree on the order",
		Applies: func(run *txnproto.RunSummary) bool {
			return run.Shards > 1 && run.Params.Choice("timestamp") == "conflict"
		},
	},
	{
		Text: "retires every write; the authors' YCSB runs exempt a transaction's last 15%, and so cascade less",
		Applies: func(run *txnproto.RunSummary) bool {
			return run.Aborts[txnproto.Cascade.String()] > 0 && run.Params.Int("retire-ops") == 0
		},
	},
}

// controller runs Bamboo on one shard.
type controller struct {
	host       txnproto.Host
	stats      *txnproto.ControlStats
	retireOps  int
	readsWound bool
	assignment assignment
	lastTS     txnproto.Timestamp // the latest timestamp assigned at a conflict

	txns  []*txn // by Txn.Slot
	table lockTable
	ready []*txn           // waiters that may be able to continue; see resume
	ids   []txnproto.TxnID // scratch space for Host.Blocked
}

// Access acquires the locks for op.
func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	t := c.txn(tx)
	c.stats.Checks++
	if op.Kind == txnproto.Scan {
		c.table.addRange(t, op.Key, op.End)
	}
	return c.lockFor(t, op)
}

// lockFor acquires the locks for op that t does not hold yet. It is repeated after a wait.
func (c *controller) lockFor(t *txn, op *txnproto.Op) txnproto.Answer {
	if op.Kind == txnproto.Scan {
		for e := c.table.next(op.Key); e != nil && e.key < op.End; e = c.table.next(e.key + 1) {
			if e.heldBy(t, shared) == nil && !c.lockAcquire(t, e, shared) {
				return c.waitForLock(t, op, e)
			}
		}
		return txnproto.Granted
	}
	mode := shared
	if op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate {
		mode = exclusive
	}
	e := c.table.entry(op.Key, c.stats)
	switch held := e.heldBy(t, mode); {
	case held == nil:
		if !c.lockAcquire(t, e, mode) {
			return c.waitForLock(t, op, e)
		}
	case held.retired && op.Kind.Writes():
		// A second write invalidates what others have seen of the first.
		c.abortSuccessors(held, txnproto.Wounded)
		held.retired = false
	}
	return txnproto.Granted
}

// lockAcquire wounds the younger transactions that hold a conflicting lock, retired or not, and joins
// the waiters. It reports whether the lock was granted at once.
func (c *controller) lockAcquire(t *txn, e *entry, mode mode) bool {
	l := c.table.newLock(t, e, mode)
	if c.assignment == atConflict {
		c.assignOnConflict(l)
	}
	for _, held := range e.holders {
		c.stats.Steps++
		if l.conflicts(held) && t.olderThan(held.txn) && !c.readsBefore(l, held) {
			c.wound(held.txn)
		}
	}
	e.addWaiter(l)
	c.promoteWaiters(e)
	return l.granted
}

// readsBefore reports whether l is a read that is serialized before the conflicting lock held, instead
// of wounding its transaction. That is too late once the writer has prepared.
func (c *controller) readsBefore(l, held *lock) bool {
	return !c.readsWound && l.mode == shared && l.txn.olderThan(held.txn) && !held.txn.prepared
}

// wound aborts t, unless it has prepared and cannot be waiting on another shard.
func (c *controller) wound(t *txn) {
	switch {
	case !t.prepared:
		c.abort(t, txnproto.Wounded)
	case !t.decided && !t.aborting:
		// t may still wait in Prepare on another shard, for the transaction that wounds it.
		t.aborting = true
		c.host.(txnproto.Wounder).Wound(t.Txn, txnproto.Wounded)
	}
}

// promoteWaiters grants locks in timestamp order, up to the first that must wait. A shared lock retires
// as it is granted.
func (c *controller) promoteWaiters(e *entry) {
	for len(e.waiters) > 0 {
		l := e.waiters[0]
		if slices.ContainsFunc(e.holders, func(held *lock) bool { return c.blocks(held, l) }) {
			return
		}
		at := slices.IndexFunc(e.holders, func(held *lock) bool { return l.conflicts(held) && c.readsBefore(l, held) })
		if at < 0 {
			at = len(e.holders)
		}
		l.granted, l.retired = true, l.mode == shared
		e.waiters = slices.Delete(e.waiters, 0, 1)
		e.holders = slices.Insert(e.holders, at, l)
		c.updateSemaphores(e)
		c.wake(l.txn)
	}
}

// blocks reports whether l must wait for held: a conflicting lock that has not retired, or whose
// transaction is about to abort.
func (c *controller) blocks(held, l *lock) bool {
	return l.conflicts(held) && (!held.retired || held.txn.aborting) && !c.readsBefore(l, held)
}

// updateSemaphores maintains the commit semaphores of e's holders. A lock counts towards its
// transaction's semaphore while a conflicting lock precedes it.
func (c *controller) updateSemaphores(e *entry) {
	anyWriter := false // whether an exclusive lock has been seen; shared locks alone never conflict
	for i, l := range e.holders {
		anyWriter = anyWriter || l.mode == exclusive
		dependent := anyWriter && slices.ContainsFunc(e.holders[:i], l.conflicts)
		switch {
		case dependent && !l.dependent:
			l.txn.commitSemaphore++
		case !dependent && l.dependent:
			if l.txn.commitSemaphore--; l.txn.commitSemaphore == 0 && l.txn.op == nil {
				c.wake(l.txn)
			}
		}
		l.dependent = dependent
	}
}

// Performed retires the lock of a write.
func (c *controller) Performed(tx *txnproto.Txn, op *txnproto.Op, rows []txnproto.Row) {
	if op.Kind == txnproto.Scan {
		c.stats.Checks += uint64(len(rows)) // charge one lock request per row, as under 2PL
	}
	if op.Kind.Writes() && (c.retireOps == 0 || tx.Ops < c.retireOps) {
		c.lockRetire(c.table.find(op.Key).heldBy(c.txn(tx), exclusive))
		c.resume()
	}
}

// lockRetire retires an exclusive lock: its write becomes visible, and the next waiters are granted.
func (c *controller) lockRetire(l *lock) {
	c.stats.Checks++
	c.expose(l)
	l.retired = true
	c.promoteWaiters(l.entry)
}

// Prepare retires the remaining locks of tx, and waits until its commit semaphore is zero.
func (c *controller) Prepare(tx *txnproto.Txn) txnproto.Answer {
	t := c.txn(tx)
	for _, l := range t.locks {
		if !l.retired {
			c.lockRetire(l)
		}
	}
	v := c.commitPoint(t)
	c.resume()
	return v
}

// commitPoint votes to commit once every transaction that t depends on has finished.
func (c *controller) commitPoint(t *txn) txnproto.Answer {
	if t.commitSemaphore > 0 {
		return c.waitForSemaphore(t)
	}
	t.prepared, t.decided = true, t.Alone || c.host.Shards() == 1
	return txnproto.Granted
}

// Finish releases the locks of tx.
func (c *controller) Finish(tx *txnproto.Txn, outcome txnproto.Outcome) {
	t := c.txn(tx)
	t.waiting = false
	c.table.removeRanges(t)
	for _, l := range t.locks {
		if outcome != txnproto.Committed && l.exposed() {
			c.abortSuccessors(l, txnproto.Cascade)
		}
	}
	for _, l := range t.locks {
		c.lockRelease(l)
	}
	t.reset()
	c.resume()
}

// lockRelease removes l, which may unblock waiters and the commits of dependent transactions.
func (c *controller) lockRelease(l *lock) {
	e := l.entry
	c.table.remove(l)
	c.updateSemaphores(e)
	c.promoteWaiters(e)
	c.table.dropIfUnused(e)
}

// abortSuccessors aborts the transactions that were granted the row after the exclusive lock l. None has
// prepared, since l keeps their commit semaphores above zero.
func (c *controller) abortSuccessors(l *lock, reason txnproto.AbortReason) {
	for _, later := range l.successors() {
		c.stats.Steps++
		c.abort(later.txn, reason)
	}
}

// abort kills a transaction that has not prepared. It keeps its locks until Finish.
func (c *controller) abort(t *txn, reason txnproto.AbortReason) {
	if !t.aborting {
		t.aborting = true
		c.host.Kill(t.Txn, reason)
	}
}

// RollbackTo aborts the transactions that depend on the undone writes. tx keeps its locks.
func (c *controller) RollbackTo(tx *txnproto.Txn, _ int) {
	for _, l := range c.txn(tx).locks {
		if p := tx.Put(l.entry.key); l.exposed() && (p == nil || *p != l.write) {
			c.abortSuccessors(l, txnproto.Cascade)
			c.expose(l)
		}
	}
}

// Recover restores the retired write locks of a prepared transaction, which is decided or will abort.
func (c *controller) Recover(tx *txnproto.Txn) {
	t := c.txn(tx)
	t.prepared, t.decided = true, true
	for i := range tx.Puts {
		e := c.table.entry(tx.Puts[i].Key, c.stats)
		l := c.table.newLock(t, e, exclusive)
		l.granted, l.retired, l.write = true, true, tx.Puts[i]
		e.holders = append(e.holders, l)
	}
}
