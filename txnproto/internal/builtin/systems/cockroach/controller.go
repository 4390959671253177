package cockroach

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/keymap"
)

// controller is a shard's concurrency manager and its evaluation of MVCC reads and writes.
type controller struct {
	host   txnproto.Host
	lh     *leaseholder
	txns   map[txnproto.TxnID]*txn
	bySlot []*txn // the same, and finished ones for reuse
	locks  keymap.Ordered[*lock]
	cache  timestampCache
	recent recentVersions

	freeLocks  []*lock
	freeQueues [][]*txn          // empty arrays for txn.waiters
	blocker    [1]txnproto.TxnID // scratch space
}

// txn is a transaction at this shard.
type txn struct {
	header
	branch commit.Branch
	tx     *txnproto.Txn // nil once it has finished
	reads  []span
	locked []txnproto.Key

	dirty   []txnproto.Key // written by the current batch
	undone  bool           // that batch is a rollback to a savepoint
	durable sequence       // replicated so far
	batchTS timestamp      // of the intents of its buffered writes
	wroteAt event.Time
	queries []commit.Message // that wait until seq is durable
	outcome txnproto.Outcome // once its intents are being resolved

	// A push has moved its locks to pushedTo, and found it pending after this shard's clock read pendingAt.
	pushedTo, pendingAt timestamp
	waiters             []*txn // for its locks, in order of arrival

	op        *txnproto.Op
	wait      wait
	holder    *txn                 // for forLock
	blockedAt txnproto.Key         // for forLock
	wanted    timestamp            // for forRefresh
	reason    txnproto.AbortReason // for forRefresh
	timer     event.Timer          // for both
}

// wait is what an operation waits for.
type wait uint8

const (
	notWaiting wait = iota
	forLock
	forRefresh
	forPipeline // an in-flight write of the same key
	forReplication
)

// lock is a write intent or, if seq is 0, the unreplicated lock of a locking read.
type lock struct {
	holder *txn
	version
	seq sequence
}

func (l *lock) current() version {
	return version{max(l.ts, l.holder.pushedTo), max(l.local, l.holder.pendingAt)}
}

func isLocking(op *txnproto.Op) bool { return op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate }

func newController(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
	leaseStart := h.NewestTS()
	return &controller{
		host: h, txns: map[txnproto.TxnID]*txn{},
		cache:  timestampCache{lowWater: leaseStart},
		recent: recentVersions{since: leaseStart},
	}
}

func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	t := c.bySlot[tx.Slot]
	if t.op = op; t.anchor == c.host.Shard() && !c.lh.records.open(&tx.Info) {
		return txnproto.Abort(abandoned)
	}
	if c.lh.buffered && op.Kind.Writes() && c.lh.records.hasEnded(&tx.Info) { // status recovery has missed this write
		return txnproto.Abort(abandoned)
	}
	return c.evaluate(t)
}

func (c *controller) evaluate(t *txn) txnproto.Answer {
	op, s := t.op, spanOf(t.op)
	c.host.Stats().Checks++
	for k, l := range c.locks.Range(s.lo, s.hi) {
		switch {
		case l.holder != t && (isLocking(op) || l.current().ts <= t.readTS):
			return c.block(t, l.holder, k)
		case l.holder == t && l.seq > t.durable && l.seq <= t.seq:
			pipelineStalls.Add(c.host.Stats(), 1)
			t.wait = forPipeline
			return txnproto.Waiting
		}
	}
	var l *lock
	if isLocking(op) {
		l = c.acquire(t, op.Key)
	}
	if op.Kind.Reads() {
		if ts, reason := c.newerWrite(t, s); ts > t.readTS {
			return c.forward(t, c.lh.clock.after(ts, &t.tx.Info), reason)
		}
		op.Snapshot, t.reads = txnproto.Version(t.readTS), append(t.reads, s)
		c.cache.add(s, t.readTS)
	}
	if op.Kind.Writes() {
		if floor := max(c.cache.get(op.Key), c.recent.newest(op.Key)); floor > t.writeTS {
			pushedWrites.Add(c.host.Stats(), 1)
			t.writeTS = c.lh.clock.after(floor, &t.tx.Info)
		}
		if l.seq <= t.seq {
			t.dirty = append(t.dirty, op.Key)
		}
		l.version, l.seq = version{t.writeTS, c.lh.clock.now()}, t.seq+1
	}
	if l != nil {
		if l.seq == 0 { // it was acquired before the read moved t forward
			l.ts = max(l.ts, t.writeTS)
		}
		c.wakeReadersBelow(t, op.Key, l.ts)
	}
	return txnproto.Granted
}

func (c *controller) acquire(t *txn, k txnproto.Key) *lock {
	l, held := c.locks.Get(k)
	if !held {
		if n := len(c.freeLocks); n > 0 {
			l, c.freeLocks = c.freeLocks[n-1], c.freeLocks[:n-1]
		} else {
			l = new(lock)
		}
		*l = lock{holder: t, version: version{ts: t.writeTS}}
		c.locks.Set(k, l)
		t.locked = append(t.locked, k)
	}
	return l
}

func (c *controller) block(t, holder *txn, k txnproto.Key) txnproto.Answer {
	if n := len(c.freeQueues); holder.waiters == nil && n > 0 {
		holder.waiters, c.freeQueues = c.freeQueues[n-1], c.freeQueues[:n-1]
	}
	t.wait, t.holder, t.blockedAt, holder.waiters = forLock, holder, k, append(holder.waiters, t)
	stats := c.host.Stats()
	stats.QueueSum, stats.QueueCount = stats.QueueSum+uint64(len(holder.waiters)), stats.QueueCount+1
	stats.QueueMax = max(stats.QueueMax, len(holder.waiters))
	c.blocker[0] = holder.tx.ID
	c.host.Blocked(t.tx, k, c.blocker[:])
	c.lh.schedulePush(t)
	return txnproto.Waiting
}

// newerWrite returns the timestamp that t's read of s must reach, and why.
func (c *controller) newerWrite(t *txn, s span) (timestamp, txnproto.AbortReason) {
	if t.readTS < c.recent.since { // the local timestamps were lost with the previous leaseholder
		return c.recent.since, txnproto.LeaderChange
	}
	if isLocking(t.op) {
		return c.recent.newest(s.lo), txnproto.WriteConflict
	}
	var newest timestamp
	consider := func(v version) {
		if v.ts <= t.globalLimit && min(v.ts, v.local) <= t.observed {
			newest = max(newest, v.ts)
		}
	}
	for v := range c.recent.above(s, t.readTS) {
		consider(v)
	}
	for _, l := range c.locks.Range(s.lo, s.hi) {
		if l.holder != t && l.seq > 0 {
			consider(l.current())
		}
	}
	if newest == 0 {
		return 0, txnproto.NoReason
	}
	uncertainReads.Add(c.host.Stats(), 1)
	return max(newest, min(t.observed, t.globalLimit)), uncertainty // so that little here stays uncertain
}

// forward moves t's read timestamp to ts and evaluates again. If t has read before, the gateway must
// first refresh those reads.
func (c *controller) forward(t *txn, ts timestamp, reason txnproto.AbortReason) txnproto.Answer {
	if !t.noReads {
		t.wait, t.wanted, t.reason = forRefresh, ts, reason
		c.lh.remind(t)
		return txnproto.Waiting
	}
	if !c.refresh(t, max(ts, t.writeTS)) {
		return txnproto.Abort(reason)
	}
	return c.evaluate(t)
}

// refresh moves t's reads here to ts, unless another transaction has written one of their keys in between.
func (c *controller) refresh(t *txn, ts timestamp) bool {
	if ts <= t.readTS {
		return true
	}
	if len(t.reads) > 0 {
		refreshes.Add(c.host.Stats(), 1)
	}
	c.lh.clock.update(ts)
	for _, s := range t.reads {
		if c.host.Stats().Checks++; c.changed(t, s, ts) {
			failedRefreshes.Add(c.host.Stats(), 1)
			return false
		}
		c.cache.add(s, ts)
	}
	t.readTS, t.writeTS = ts, max(t.writeTS, ts)
	return true
}

// changed reports whether a read of s at ts could differ from t's.
func (c *controller) changed(t *txn, s span, ts timestamp) bool {
	for v := range c.recent.above(s, t.readTS) {
		if v.ts <= ts {
			return true
		}
	}
	for _, l := range c.locks.Range(s.lo, s.hi) {
		if l.holder != t && l.seq > 0 && l.current().ts <= ts {
			return true
		}
	}
	return t.readTS < c.recent.since
}

// stopWaiting takes t out of its queue.
func (c *controller) stopWaiting(t *txn) {
	if t.holder != nil {
		t.holder.waiters = slices.DeleteFunc(t.holder.waiters, func(w *txn) bool { return w == t })
	}
	if t.wait == forLock || t.wait == forRefresh {
		c.lh.env.Cancel(t.timer)
	}
	t.wait, t.holder = notWaiting, nil
}

// retry evaluates t's waiting operation again.
func (c *controller) retry(t *txn) {
	c.stopWaiting(t)
	c.host.Stats().Steps++
	if answer := c.evaluate(t); !answer.IsWaiting() {
		c.host.Resolve(t.tx, answer)
	}
}

// wake retries the operations that wait for holder. Non-locking reads go first, so they wait only while a key is
// held, and never behind queued writers (waitingReaders in CockroachDB's lock_table.go). Locking requests follow
// in order of arrival.
func (c *controller) wake(holder *txn) {
	waiters := holder.waiters
	if waiters == nil {
		return
	}
	holder.waiters = nil
	locking := waiters[:0]
	for _, w := range waiters {
		w.holder = nil // it has left the queue, so stopWaiting need not search for it
		if isLocking(w.op) {
			locking = append(locking, w)
		} else {
			c.retry(w)
		}
	}
	for _, w := range locking {
		c.retry(w)
	}
	c.freeQueues = append(c.freeQueues, waiters[:0])
}

// wakeReadersBelow retries the non-locking reads of k that holder's lock no longer blocks at timestamp ts.
func (c *controller) wakeReadersBelow(holder *txn, k txnproto.Key, ts timestamp) {
	for i := len(holder.waiters) - 1; i >= 0; i-- { // a retry removes its waiter, and may append it again
		if w := holder.waiters[i]; !isLocking(w.op) && w.readTS < ts && w.blockedAt == k {
			c.retry(w)
		}
	}
}

// RollbackTo has the remaining writes logged again. The locks stay.
func (c *controller) RollbackTo(tx *txnproto.Txn, _ int) {
	t := c.txns[tx.ID]
	t.undone = t.seq > 0
}

// Prepare has nothing to validate: it is called when the transaction has committed.
func (c *controller) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (c *controller) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	t := c.txns[tx.ID]
	if t == nil { // its first operation was still queued
		return
	}
	delete(c.txns, tx.ID)
	c.stopWaiting(t)
	if o == txnproto.Committed {
		for _, p := range tx.Puts {
			l, _ := c.locks.Get(p.Key)
			c.recent.add(p.Key, version{tx.CommitTS, l.current().local})
		}
		c.recent.prune(c.host.OldestTS())
		c.cache.prune(c.recent.since) // no write goes below that anyway
	}
	for _, k := range t.locked {
		l, _ := c.locks.Get(k)
		c.locks.Delete(k)
		c.freeLocks = append(c.freeLocks, l)
	}
	c.lh.onFinished(t)
	c.wake(t)
	t.tx = nil
}
