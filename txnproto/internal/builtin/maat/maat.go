package maat

import (
	"interleave/txnproto"
	"interleave/txnproto/waitlist"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "maat", Family: "optimistic", Promise: "serializable",
		Help:   "MaaT OCC: conflicts narrow each transaction's range of commit timestamps, and it aborts only if that range is empty",
		Source: "Mahmoud, Arora, Nawab, Agrawal, El Abbadi 2014; the files maat.cpp and row_maat.cpp of mitdbg/deneva",
		Departures: []txnproto.Departure{{
			Text:    "aborts a write of a row that has a validated writer; Deneva orders the two by timestamp",
			Cost:    func(run *txnproto.RunSummary) float64 { return run.CostOfAborts(run.Aborts[txnproto.Pending.String()]) },
			Applies: func(run *txnproto.RunSummary) bool { return run.Aborts[txnproto.Pending.String()] > 0 },
		}},
		Writes:  txnproto.WritesDeferrable,
		Agree:   intersect,
		Latches: &txnproto.Latches{Access: true, Install: true},
		New:     newController,
	})
}

var emptyRange = txnproto.RegisterReason("empty-range", "conflicts left no possible commit timestamp")

// controller is the data server of one shard.
type controller struct {
	host       txnproto.Host
	work       *txnproto.Work
	timeTable  timeTable
	locks      softLocks
	timestamps rowTimestamps
	waits      waitlist.List // for writes that are installed, but whose Finish has not been called

	// The running transactions that must be serialized before and after the one being validated.
	predecessors, successors []conflict
}

// conflict is another transaction, and a row on which it has a conflicting soft lock.
type conflict struct {
	*txn
	key txnproto.Key
}

func newController(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
	c := &controller{host: h, work: &h.Stats().Work, waits: waitlist.New(h)}
	c.locks.work, c.timestamps.floor = c.work, c.horizon()
	return c
}

// Access implements the read phase. Soft locks never block: they only record a row's readers and
// writers for validation.
func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	t, rows := c.timeTable.entry(tx), spanOf(op)
	c.work.Checks++
	if op.Kind == txnproto.Scan || op.Kind.Reads() && tx.Put(op.Key) == nil {
		if writer, key := c.locks.installedWriter(rows, c.host.Store()); writer != nil {
			return c.waits.Wait(tx, op, writer.tx, key)
		}
		// A reader is serialized after the writer of the version that it reads.
		t.orderAfter(c.timestamps.lastWriteIn(rows), op.Key)
		c.locks.lockRead(t, rows)
	}
	if op.Kind.Writes() {
		c.locks.lockWrite(t, op.Key)
	}
	return txnproto.Granted
}

// Prepare implements the validation phase, and votes with the range that remains at this shard.
func (c *controller) Prepare(tx *txnproto.Txn) txnproto.Answer {
	t := c.timeTable.entry(tx)
	c.locks.unlockUndoneWrites(t)
	c.predecessors, c.successors = c.predecessors[:0], c.successors[:0]
	c.validateReads(t)
	if key, ok := c.validateWrites(t); !ok {
		return txnproto.AbortOver(txnproto.Pending, key)
	}
	if t.empty() {
		return txnproto.AbortOver(emptyRange, t.emptiedBy)
	}
	c.leaveRoom(t)
	if t.lower > c.horizon() {
		return txnproto.Abort(txnproto.LeaderChange)
	}
	if tx.Alone { // no other shard can raise the commit timestamp
		t.upper = t.lower
	}
	t.validated = true
	c.locks.expectVersions(t, c.host.Store())
	for _, u := range c.predecessors {
		u.orderBefore(t.lower, u.key)
	}
	for _, u := range c.successors {
		u.orderAfter(t.upper, u.key)
	}
	tx.Vote = t.vote()
	return txnproto.Granted
}

// validateReads orders t before the uncommitted writers of the rows that it has read.
func (c *controller) validateReads(t *txn) {
	for _, rows := range t.reads {
		c.work.Checks++
		for key, u := range c.locks.writers(rows, t) {
			if u.validated {
				t.orderBefore(u.lower, key)
			} else {
				c.successors = append(c.successors, conflict{u, key})
			}
		}
	}
}

// validateWrites orders t after the committed accesses, the uncommitted readers and the validated
// writers of the rows that it writes. It reports false, with the row, if the writes of t might be
// installed before those of a validated writer.
func (c *controller) validateWrites(t *txn) (txnproto.Key, bool) {
	for i := range t.tx.Puts {
		key := t.tx.Puts[i].Key
		c.work.Checks++
		t.orderAfter(c.timestamps.lastAccess(key), key)
		for u := range c.locks.readers(key, t) {
			if u.validated {
				t.orderAfter(u.upper, key)
			} else {
				c.predecessors = append(c.predecessors, conflict{u, key})
			}
		}
		for _, u := range c.locks.writers(rowSpan(key), t) {
			switch {
			case !u.validated:
				c.successors = append(c.successors, conflict{u, key})
			case t.tx.Alone && u.tx.Alone: // both commit in one phase, so they are logged in order of validation
				t.orderAfter(u.upper, key)
			default:
				return key, false
			}
		}
	}
	return 0, true
}

// leaveRoom narrows the range of t, but never empties it, so that the running transactions which it is
// about to constrain keep a non-empty range.
func (c *controller) leaveRoom(t *txn) {
	for _, u := range c.predecessors {
		switch {
		case u.empty():
		case u.upper < t.upper:
			t.orderAfter(u.upper, u.key)
		case u.lower < t.upper:
			t.orderAfter(u.lower, u.key)
		}
	}
	for _, u := range c.successors {
		switch {
		case u.empty():
		case u.lower > t.lower:
			t.orderBefore(u.lower, u.key)
		case u.upper > t.lower && u.upper != infinity:
			t.orderBefore(u.upper, u.key)
		}
	}
}

// intersect is the coordinator's rule: a transaction commits if the ranges of all its shards
// overlap. Its commit timestamp is the lower bound of their intersection.
func intersect(sum, vote txnproto.Vote) (txnproto.Vote, txnproto.AbortReason) {
	a, b := boundsOf(sum), boundsOf(vote)
	both := bounds{max(a.lower, b.lower), min(a.upper, b.upper)}
	if both.empty() {
		return both.vote(), emptyRange
	}
	return both.vote(), txnproto.NoReason
}

// Finish implements the commit phase, and releases the soft locks.
func (c *controller) Finish(tx *txnproto.Txn, outcome txnproto.Outcome) {
	t := c.timeTable.entry(tx)
	if outcome == txnproto.Committed {
		c.commit(t)
	}
	c.locks.unlockAll(t)
	c.timeTable.remove(t)
	for _, w := range c.waits.Release(tx) {
		if v := c.Access(w.Tx, w.Op); !v.IsWaiting() {
			c.host.Resolve(w.Tx, v)
		}
	}
}

// commit stamps the rows of t with its commit timestamp. Transactions that have read a row of its
// write set since it validated have seen the old value, so they are ordered before it.
func (c *controller) commit(t *txn) {
	earliest := boundsOf(t.tx.Agreed).lower
	latest := earliest
	if earliest == 0 { // the commit timestamp was lost with a leader
		earliest, latest = t.lower, min(t.upper, c.horizon())
	}
	for _, rows := range t.reads {
		c.timestamps.recordRead(rows, latest)
	}
	for i := range t.tx.Puts {
		key := t.tx.Puts[i].Key
		c.timestamps.recordWrite(key, latest)
		for u := range c.locks.readers(key, t) {
			if !u.validated {
				u.orderBefore(earliest, key)
			}
		}
	}
}

// Recover implements txnproto.Recoverer. The range of tx is lost, so it gets the widest one.
func (c *controller) Recover(tx *txnproto.Txn) {
	t := c.timeTable.entry(tx)
	t.validated = true
	for i := range tx.Puts {
		c.locks.lockWrite(t, tx.Puts[i].Key)
	}
	c.locks.expectVersions(t, c.host.Store())
}

// horizon is an upper bound on all commit timestamps so far, which Prepare enforces. A validation
// raises the highest timestamp by at most 2, so a transaction can exceed the bound only just after a
// leader change.
func (c *controller) horizon() txnproto.Timestamp {
	const timestampsPerAttempt = 64
	return timestampsPerAttempt * c.host.NewestTS()
}
