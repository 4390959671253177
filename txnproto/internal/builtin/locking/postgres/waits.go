package postgres

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/deadlock"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// rowWaits tracks the tuple lock or transaction-ID lock that each waiter of a row is waiting for.
//
// The server keeps row locks in the rows, so one wait for a row is a series of acquisitions in its
// lock manager (heapam.c). Each starts lock_timeout and deadlock_timeout anew, and is checked for a
// deadlock once:
//
//  1. the tuple lock, which queues the row's waiters. A transaction that has a lock on the row
//     already skips it, and so does a unique check;
//  2. the transaction-ID lock of each conflicting holder in turn, in order of these IDs.
//
// Here a row has one queue, from which the acquisitions are derived: a waiter holds the tuple lock
// if no conflicting request is ahead of it. With
//
//	A updates x, then B, C and D wait for x
//
// B waits for A's transaction ID, and C and D for B's tuple lock. If A rolls back, C's timers restart
// and D's run on. If A commits, the waiters take and release the old version's tuple lock in turn, and
// wait anew: for B's transaction ID if B updates x, and for the new version's tuple lock if B only locks
// it. A locking SELECT keeps the old tuple lock meanwhile, so the timers of those behind it run on.
//
// Departures: a subtransaction has the ID of its parent. The losers of a race (race.go) need the tuple
// lock if the winner has not written the row yet. Here they need it after every second commit. That
// reproduces the throughput of examples/transfer.sql on the server, which is underestimated by 40% if
// they never need it.
type rowWaits struct {
	table    *lockmgr.Table
	timers   *timers
	races    *races // nil if waiters keep their order
	global   *deadlock.Centralized
	backends []backend // by slot
	lastXID  uint64
	requeued []*lockmgr.Request // scratch space
}

// backend is the state of one transaction, named after the PostgreSQL process that would run it.
type backend struct {
	xid    uint64  // its transaction ID; 0 until it writes or locks a row
	own    rowWait // out of date while it is in a cohort
	cohort *cohort
	won    []move // of the rows that it got ahead of other waiters
}

// rowWait is the state of a waiting transaction.
type rowWait struct {
	awaited       *lockmgr.Txn // whose transaction-ID lock it waits for; nil for a tuple lock or a named lock
	lockingSelect bool         // the operation is a locking SELECT, not a write
	woken         bool         // it has acquired and released the tuple lock of an old row version
	followsUpdate bool         // it waits for the writer of the next version, without a tuple lock
}

func (p *rowWaits) begin(tx *txnproto.Txn) {
	b := txnproto.BySlot(&p.backends, tx)
	*b = backend{won: b.won[:0]}
}

func (p *rowWaits) backend(t *lockmgr.Txn) *backend { return &p.backends[t.Slot] }

// of returns the state of t's wait, which it shares with its cohort.
func (p *rowWaits) of(t *lockmgr.Txn) *rowWait {
	b := p.backend(t)
	if b.cohort != nil {
		return &b.cohort.rowWait
	}
	return &b.own
}

// assignXID gives t a transaction ID if its operation needs one. Every row lock does. Of the table and
// advisory locks, only ACCESS EXCLUSIVE does, because the server writes it to the WAL.
func (p *rowWaits) assignXID(t *lockmgr.Txn) {
	if b := p.backend(t); b.xid == 0 && (t.Op.Named == txnproto.NotNamed || t.Op.Named == txnproto.AccessExclusive) {
		p.lastXID++
		b.xid = p.lastXID
	}
}

// startWait determines whether r, which has just been enqueued, first waits for the tuple lock or for a
// transaction-ID lock.
func (p *rowWaits) startWait(r *lockmgr.Request) {
	b, op := p.of(r.Txn), r.Txn.Op
	b.awaited, b.woken, b.followsUpdate = nil, false, false
	b.lockingSelect = op.Kind == txnproto.ReadForUpdate && op.Database != txnproto.DatabaseToWrite
	if isNamed(r.Want) {
		return
	}
	r.SetSkipsQueue(r.Upgrade || op.Kind == txnproto.Insert || op.SQL.Has(txnproto.AwaitWriter))
	if p.races != nil {
		p.races.arrive(r)
	}
	for ahead := range r.Entry.DistinctWaiters() {
		if ahead == r || r.SkipsQueue() {
			break
		}
		if blocksInQueue(ahead, r) {
			return // r waits for the tuple lock
		}
	}
	b.awaited = p.nextHolder(r)
}

// blocksInQueue reports whether r must wait behind the earlier request ahead, for a tuple, table or
// advisory lock.
func blocksInQueue(ahead, r *lockmgr.Request) bool {
	return !ahead.SkipsQueue() && lockmgr.Conflict(ahead.Want, r.Want)
}

// nextHolder returns the holder of the row whose transaction-ID lock r waits for. That is the holder
// that r is already waiting for, if it still conflicts with r, and otherwise the conflicting holder
// with the lowest transaction ID.
func (p *rowWaits) nextHolder(r *lockmgr.Request) (first *lockmgr.Txn) {
	for h := range r.Entry.Holders() {
		switch {
		case h == r || !lockmgr.Conflict(h.Held, r.Want):
		case h.Txn == p.of(r.Txn).awaited:
			return h.Txn
		case first == nil || p.backend(h.Txn).xid < p.backend(first).xid:
			first = h.Txn
		}
	}
	return first
}

// followUpdates moves the waiters of the rows that tx has written on to the new row versions. Call it
// when tx commits, before its locks are released.
func (p *rowWaits) followUpdates(t *lockmgr.Txn, tx *txnproto.Txn) {
	for _, k := range t.Keys {
		if !p.table.HasWaiters(k) {
			continue
		}
		own := p.table.Find(t, k)
		e, first := own.Entry, own.Entry.FirstWaiter()
		if e.QueueLen() < 2 || tx.Put(k) == nil || !e.Held.AllowsExcept(own.Held, first.Want) {
			continue
		}
		p.wakeBehind(first)
	}
}

// wakeBehind moves the waiters behind first, which gets the row next, on to the new row version.
func (p *rowWaits) wakeBehind(first *lockmgr.Request) {
	p.timers.separate(first)
	e, winner := first.Entry, p.of(first.Txn)
	p.requeued = p.requeued[:0]
	for r := range e.DistinctWaiters() {
		b := p.of(r.Txn)
		if r == first || r.SkipsQueue() && !b.followsUpdate {
			continue
		}
		b.woken = true
		if b.lockingSelect {
			break
		}
		b.followsUpdate = !winner.lockingSelect && !winner.followsUpdate
		if r.SkipsQueue() && !b.followsUpdate {
			p.requeued = append(p.requeued, r)
		}
		r.SetSkipsQueue(b.followsUpdate)
	}
	// Those that compete for the tuple lock again block each other. Only the central detector needs these edges.
	if len(p.requeued) == 0 || !p.anyReported(e) {
		return
	}
	for _, r := range p.requeued {
		for range r.Represents() {
			p.table.NoteNewBlocker(r, lockmgr.Lock{}, r.Want)
		}
	}
}

// anyReported reports whether the central detector knows a waiter of e. No such waiter is in a cohort.
func (p *rowWaits) anyReported(e *lockmgr.Entry) bool {
	for r := range e.DistinctWaiters() {
		if p.global.IsReported(r.Txn) {
			return true
		}
	}
	return false
}

// advance restarts both timeouts for the waiters of row e that now wait for a different tuple lock or
// transaction-ID lock.
func (p *rowWaits) advance(e *lockmgr.Entry) {
	var ahead lockmgr.Group
	for r := range e.DistinctWaiters() {
		if isNamed(r.Want) {
			return
		}
		var awaited *lockmgr.Txn
		if r.SkipsQueue() {
			awaited = p.nextHolder(r)
		} else {
			if ahead.Allows(r.Want) {
				p.timers.separate(r) // r alone gets the tuple lock
				awaited = p.nextHolder(r)
			}
			ahead.Add(r.Want)
		}
		if b := p.of(r.Txn); b.woken || awaited != b.awaited {
			b.woken, b.awaited = false, awaited
			p.timers.restart(r, !p.global.IsReported(r.Txn))
		} else if r.BlocksRest() {
			return // the rest still wait for the same tuple lock
		}
	}
}
