package percolator

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/keymap"
	"interleave/txnproto/waitlist"
)

// mvcc is a shard's controller: snapshot reads, the conflict checks of prewrite, and the lock column.
type mvcc struct {
	txnproto.Host
	pessimistic pessimisticLocks // nil for optimistic transactions
	buffered    bool             // their writes arrive with the prewrite
	retries     bool             // see paramStatementRetry
	onLocked    func(blocked *txnproto.Txn, l *lock)

	txns  []*lock // by slot
	locks keymap.Ordered[*lock]
	waits waitlist.List

	maxTS     txnproto.Timestamp // no snapshot read here is newer
	termTS    txnproto.Timestamp // the newest timestamp when the term began
	forUpdate keymap.RangeMax    // by key: the commit_ts of its latest optimistic locking read
}

// lock is a transaction's state at this shard. From its prewrite on, it is the lock on all its keys here.
type lock struct {
	plan
	tx        *txnproto.Txn
	forUpdate []txnproto.Key // read for update; once held, only those that are not written
	acquiring bool           // it has asked for a pessimistic lock
	scanned   bool           // it has scanned a range here
	held      bool           // it is in mvcc.locks
	durable   bool
	committed bool       // its commit record is durable, and it is about to be released
	seed      uint64     // of its prewrite
	expires   event.Time // 0 until the prewrite arrives

	request *txnproto.Op // the pessimistic lock request in progress
	result  lockResult   // of the requests in the current message

	blocked   bool // its latest request had to wait
	blockedAt txnproto.Key
}

// blocks reports whether l's write of k may belong in the given snapshot. A two-phase commit takes its
// timestamp after the lock is durable, and so after that of any read that comes earlier.
func (l *lock) blocks(k txnproto.Key, snapshot txnproto.Timestamp) bool {
	if l.mode == twoPhase {
		return l.durable && l.tx.TS <= snapshot && l.tx.Put(k) != nil
	}
	return l.minCommitTS <= snapshot && l.tx.Put(k) != nil
}

func newMVCC(h txnproto.Host, p txnproto.Params, writes txnproto.WriteRule) *mvcc {
	c := &mvcc{Host: h, maxTS: h.NewestTS(), termTS: h.NewestTS()}
	c.waits = waitlist.New(c)
	if isPessimistic(p) {
		c.buffered, c.retries = writes == txnproto.WritesDeferrable, retriesStatements(p)
		c.pessimistic = newPessimisticLocks(c, c.buffered)
	}
	return c
}

func (c *mvcc) lockOf(tx *txnproto.Txn) *lock {
	l := txnproto.BySlot(&c.txns, tx)
	if *l == nil {
		*l = &lock{}
	}
	(*l).tx = tx
	return *l
}

// Blocked intercepts every wait on its way to the host, to tell the client which lock to resolve.
func (c *mvcc) Blocked(tx *txnproto.Txn, k txnproto.Key, on []txnproto.TxnID) {
	c.Host.Blocked(tx, k, on)
	waiter := c.lockOf(tx)
	waiter.blocked, waiter.blockedAt = true, k
	if l := c.blocker(tx); l != nil && l.durable {
		c.onLocked(tx, l)
	}
}

// blocker returns the prewritten lock that tx waits for, or nil.
func (c *mvcc) blocker(tx *txnproto.Txn) *lock {
	waiter := c.lockOf(tx)
	if l, _ := c.locks.Get(waiter.blockedAt); waiter.blocked && l != waiter {
		return l
	}
	return nil
}

func (c *mvcc) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	own := c.lockOf(tx)
	own.blocked, c.maxTS = false, max(c.maxTS, tx.TS)
	switch {
	case op.Kind == txnproto.Read || op.Kind == txnproto.Scan:
		own.scanned = own.scanned || op.Kind == txnproto.Scan
		return c.get(tx, op)
	case c.pessimistic != nil:
		return c.acquire(own, op)
	case op.Kind.Reads():
		own.forUpdate = append(own.forUpdate, op.Key)
		return c.get(tx, op)
	default: // a buffered write, which Prepare checks
		return txnproto.Granted
	}
}

// get reads at start_ts, after the locks that may commit below it are gone.
func (c *mvcc) get(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	end := op.Key + 1
	if op.Kind == txnproto.Scan {
		end = op.End
	}
	c.Stats().Checks++
	for k, l := range c.locks.Range(op.Key, end) {
		if l.blocks(k, tx.TS) {
			prewriteWaits.Add(c.Stats(), 1)
			return c.waits.Wait(tx, op, l.tx, k)
		}
	}
	op.Snapshot = txnproto.Version(tx.TS)
	return txnproto.Granted
}

// Prepare is prewrite: it checks all keys, and then locks them.
func (c *mvcc) Prepare(tx *txnproto.Txn) txnproto.Answer {
	l := c.lockOf(tx)
	l.blocked = false
	l.forUpdate = slices.DeleteFunc(l.forUpdate, func(k txnproto.Key) bool { return tx.Put(k) != nil })
	var v txnproto.Answer
	if c.pessimistic != nil {
		v = c.pessimistic.Prepare(tx)
	} else {
		v = c.checkConflicts(l)
	}
	if v.IsGranted() {
		if l.mode != twoPhase {
			l.minCommitTS = max(l.minCommitTS, c.maxTS+1)
		}
		c.hold(l)
	}
	return v
}

// keys yields the keys that l locks.
func (l *lock) keys(yield func(txnproto.Key) bool) {
	for i := range l.tx.Puts {
		if !yield(l.tx.Puts[i].Key) {
			return
		}
	}
	slices.Values(l.forUpdate)(yield)
}

// checkConflicts fails on a commit after start_ts, and on a newer transaction's lock. It waits for an
// older one's, so prewrites cannot deadlock.
func (c *mvcc) checkConflicts(own *lock) txnproto.Answer {
	tx := own.tx
	if tx.TS <= c.termTS {
		return txnproto.Abort(txnproto.LeaderChange)
	}
	var older *lock
	var olderAt txnproto.Key
	for k := range own.keys {
		c.Stats().Checks++
		l, locked := c.locks.Get(k)
		if c.Store().Get(k).Version > txnproto.Version(tx.TS) || c.forUpdate.At(k) > tx.TS || locked && l.tx.TS > tx.TS {
			return txnproto.AbortOver(txnproto.WriteConflict, k)
		}
		if locked && older == nil {
			older, olderAt = l, k
		}
	}
	if older != nil {
		prewriteWaits.Add(c.Stats(), 1)
		return c.waits.Wait(tx, nil, older.tx, olderAt)
	}
	return txnproto.Granted
}

// hold enters l in the lock table. Only pessimistic locking reads can share a key; one entry then stands
// for them all.
func (c *mvcc) hold(l *lock) {
	l.held = true
	for k := range l.keys {
		if _, taken := c.locks.Get(k); !taken || l.tx.Put(k) != nil {
			c.locks.Set(k, l)
		}
	}
}

func (c *mvcc) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	l := c.lockOf(tx)
	if l.held {
		c.release(l, o)
	}
	*l = lock{forUpdate: l.forUpdate[:0]}
	if c.pessimistic != nil {
		c.pessimistic.Finish(tx, o)
	}
	for _, w := range c.waits.Release(tx) {
		var v txnproto.Answer
		if w.Op != nil {
			v = c.Access(w.Tx, w.Op)
		} else {
			v = c.Prepare(w.Tx)
		}
		if !v.IsWaiting() {
			c.Resolve(w.Tx, v)
		}
	}
}

func (c *mvcc) release(l *lock, o txnproto.Outcome) {
	for k := range l.keys {
		if holder, _ := c.locks.Get(k); holder == l {
			c.locks.Delete(k)
		}
	}
	if o == txnproto.Committed && c.pessimistic == nil {
		for _, k := range l.forUpdate {
			c.forUpdate.Raise(k, k+1, l.tx.CommitTS)
		}
	}
}

// HoldsLocks implements txnproto.LockReporter.
func (c *mvcc) HoldsLocks() bool {
	return slices.ContainsFunc(c.txns, func(l *lock) bool { return l != nil && (l.held || l.acquiring) })
}
