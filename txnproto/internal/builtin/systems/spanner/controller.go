package spanner

import (
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/internal/builtin/locking"
	"interleave/txnproto/keymap"
	"interleave/txnproto/waitlist"
)

// controller is a leader's concurrency control: a lock table for read-write transactions, and safe time
// for read-only ones.
type controller struct {
	host         txnproto.Host
	env          commit.Env // set by the role
	locks        lockTable
	sharedReads  bool
	sharedWrites bool // blind writes share their locks
	ts           timestamps

	branches  []branch           // by slot
	prepared  []*txnproto.Txn    // from Prepare to Finish
	written   keymap.Map         // for each key, how many of prepared write it
	snapshots []txnproto.Version // of the branches, sorted
	waits     waitlist.List      // of readers, for prepared writers

	takingOver bool
	held       []waitlist.Waiter // operations that arrive while takingOver
}

// lockTable is the controller of 2pl-woundwait.
type lockTable interface {
	txnproto.Controller
	txnproto.Recoverer
	txnproto.Timed
	txnproto.LockReporter
}

// branch is a transaction's state at this leader.
type branch struct {
	id       txnproto.TxnID
	snapshot txnproto.Version // of a read-only transaction
	reads    []keyRange       // under read locks
	// committing is set by the first write, since writes arrive with the client's commit message.
	committing bool
	prepared   bool // it is in controller.prepared
	// earliest is the prepare timestamp or, at the coordinator, the commit timestamp. While it is 0, the
	// transaction will commit above every read so far.
	earliest txnproto.Timestamp

	// At a participant:
	participant bool
	coordinator txnproto.ShardID
	logged      bool // its prepare record is durable
	wounded     bool
	finishing   bool // its commit is being logged
}

// keyRange is the keys of a scan, or one key if end is 0.
type keyRange struct{ key, end txnproto.Key }

func newController(h txnproto.Host, p txnproto.Params) txnproto.Controller {
	c := &controller{host: h, waits: waitlist.New(h), sharedReads: p.Choice("read-for-update") == "shared"}
	c.sharedWrites = p.Choice("blind-writes") == "shared"
	c.locks = locking.NewWoundWait(lockHost{h, c}, locking.WoundWait{FIFO: p.Choice("queue") == "fifo", WriterShared: c.sharedWrites}).(lockTable)
	return c
}

// branch returns tx's state, which is valid until the next call.
func (c *controller) branch(tx *txnproto.Txn) *branch {
	b := txnproto.BySlot(&c.branches, tx)
	if b.id != tx.ID {
		*b = branch{id: tx.ID, reads: b.reads[:0]}
	}
	return b
}

// Access implements txnproto.Controller.
func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if op.Kind.Writes() {
		c.branch(tx).committing = true
	}
	switch {
	case c.takingOver:
		c.held = append(c.held, waitlist.Waiter{Tx: tx, Op: op})
		return txnproto.Waiting
	case tx.ReadOnly:
		return c.snapshotRead(tx, op)
	case c.sharedReads && op.Kind == txnproto.ReadForUpdate && op.Strength == txnproto.ForAnyUpdate && op.Wait == txnproto.WaitBlock:
		op.Strength = txnproto.ForShare // NOWAIT and SKIP LOCKED are explicit requests for an exclusive lock
	}
	return c.locks.Access(tx, op)
}

// snapshotRead grants a read once its timestamp is below the safe time of its keys (section 4.2.4).
func (c *controller) snapshotRead(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	b := c.branch(tx)
	if b.snapshot == 0 {
		if b.snapshot = op.Snapshot; b.snapshot == 0 {
			b.snapshot = txnproto.Version(c.readTimestamp())
		}
		c.ts.readAt(txnproto.Timestamp(b.snapshot))
		if i, _ := slices.BinarySearch(c.snapshots, b.snapshot); b.snapshot != 0 {
			c.snapshots = slices.Insert(c.snapshots, i, b.snapshot)
		}
	}
	op.Snapshot = b.snapshot
	c.host.Stats().Checks++
	if op.Kind != txnproto.Scan && c.written.Get(op.Key) == 0 {
		return txnproto.Granted
	}
	for _, writer := range c.prepared {
		if ts := c.branch(writer).earliest; ts == 0 || ts > txnproto.Timestamp(op.Snapshot) {
			continue
		}
		if key, conflict := writtenKey(writer, op); conflict {
			safeTimeWaits.Add(c.host.Stats(), 1)
			return c.waits.Wait(tx, op, writer, key)
		}
	}
	return txnproto.Granted
}

// readTimestamp assigns s_read to a transaction that reads only this group (section 4.2.2).
//
// A commit that is still being logged here also rules out LastTS, although nobody knows of it yet:
//
//	W1 writes x at 60; its log write is slow
//	W2 writes y at 90 in another group, and returns; then R1 reads the old x at LastTS
//	R2, at 70, reads the old y and the new x: W2 before R1 before W1 before R2 before W2
func (c *controller) readTimestamp() txnproto.Timestamp {
	if len(c.prepared) > 0 {
		return c.ts.latest()
	}
	lastTSReads.Add(c.host.Stats(), 1)
	return c.ts.last
}

// commitTimestamp assigns a coordinator's commit timestamp, of at least floor. Blind writes of one row can
// have different coordinators, and only their timestamps order them, so each group has its own.
func (c *controller) commitTimestamp(floor txnproto.Timestamp) txnproto.Timestamp {
	if !c.sharedWrites {
		return c.ts.assign(floor)
	}
	return c.ts.assignUnique(floor, c.host.Shard(), c.host.Shards())
}

// CommitFloor is the promise of MinNextTS (section 4.2.4), under --read-path follower.
func (c *controller) CommitFloor(atLeast txnproto.Timestamp) txnproto.Timestamp {
	c.ts.readAt(atLeast)
	return c.ts.max
}

// writtenKey returns a key that op reads and writer writes.
func writtenKey(writer *txnproto.Txn, op *txnproto.Op) (txnproto.Key, bool) {
	if op.Kind != txnproto.Scan {
		return op.Key, writer.Put(op.Key) != nil
	}
	for i := range writer.Puts {
		if k := writer.Puts[i].Key; op.Key <= k && k < op.End {
			return k, true
		}
	}
	return 0, false
}

// Performed remembers the read locks for the prepare record.
func (c *controller) Performed(tx *txnproto.Txn, op *txnproto.Op, _ []txnproto.Row) {
	if tx.ReadOnly || !op.Kind.Reads() {
		return
	}
	read := keyRange{key: op.Key}
	if op.Kind == txnproto.Scan {
		read.end = op.End
	}
	b := c.branch(tx)
	b.reads = append(b.reads, read)
}

// awaitsWriteLocks reports whether the commit message of txn, which has not prepared, has arrived.
func (c *controller) awaitsWriteLocks(txn txnproto.TxnID) bool {
	return slices.ContainsFunc(c.branches, func(b branch) bool { return b.id == txn && b.committing })
}

// Prepare implements txnproto.Controller. The transaction has all its locks at this group.
func (c *controller) Prepare(tx *txnproto.Txn) txnproto.Answer {
	c.addPrepared(tx)
	return c.locks.Prepare(tx)
}

func (c *controller) addPrepared(tx *txnproto.Txn) {
	c.branch(tx).prepared, c.prepared = true, append(c.prepared, tx)
	for i := range tx.Puts {
		*c.written.Ref(tx.Puts[i].Key)++
	}
}

func (c *controller) removePrepared(tx *txnproto.Txn) {
	at := slices.Index(c.prepared, tx)
	c.prepared = slices.Delete(c.prepared, at, at+1)
	for i := range tx.Puts {
		if n := c.written.Ref(tx.Puts[i].Key); *n > 1 {
			*n--
		} else {
			c.written.Delete(tx.Puts[i].Key)
		}
	}
}

// Finish implements txnproto.Controller.
func (c *controller) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if o == txnproto.Committed {
		c.ts.applied(tx.CommitTS)
	}
	b := c.branch(tx)
	if i, ok := slices.BinarySearch(c.snapshots, b.snapshot); ok {
		c.snapshots = slices.Delete(c.snapshots, i, i+1)
	}
	if b.prepared {
		c.removePrepared(tx)
	}
	b.snapshot, b.committing, b.prepared = 0, false, false
	c.held = slices.DeleteFunc(c.held, func(w waitlist.Waiter) bool { return w.Tx == tx })
	c.locks.Finish(tx, o)
	c.retry(c.waits.Release(tx))
}

func (c *controller) retry(waiters []waitlist.Waiter) {
	for _, w := range waiters {
		if v := c.Access(w.Tx, w.Op); !v.IsWaiting() {
			c.host.Resolve(w.Tx, v)
		}
	}
}

// serve ends the wait of a new leader.
func (c *controller) serve() {
	c.takingOver = false
	c.retry(c.held)
	c.held = nil
}

// Recover restores the write locks of a prepared transaction, which may still wait for locks elsewhere.
func (c *controller) Recover(tx *txnproto.Txn) {
	tx.Buffered = true
	c.addPrepared(tx)
	c.locks.Recover(tx)
}

// recoverReads restores its read locks, which make its locks on the rows that it has also written
// exclusive. REQUIRES: all write locks are restored.
func (c *controller) recoverReads(tx *txnproto.Txn, reads []keyRange) {
	for _, r := range reads {
		op := txnproto.Op{Kind: txnproto.Read, Key: r.key, End: r.end}
		if r.end != 0 {
			op.Kind = txnproto.Scan
		}
		if !c.locks.Access(tx, &op).IsGranted() {
			panic(fmt.Sprintf("spanner: at %v: %v: prepared %v has read key %d, which another has written", c.host.Now(), c.host.Shard(), tx.ID, r.key))
		}
	}
}

// OldestRead implements txnproto.Keeper: LastTS can be older than any transaction.
func (c *controller) OldestRead() txnproto.Version {
	if len(c.snapshots) == 0 {
		return txnproto.Version(c.ts.last)
	}
	return min(txnproto.Version(c.ts.last), c.snapshots[0])
}

// HoldsLocks implements txnproto.LockReporter.
func (c *controller) HoldsLocks() bool { return c.locks.HoldsLocks() }

// Timer implements txnproto.Timed, for lock timeouts.
func (c *controller) Timer(arg uint64) { c.locks.Timer(arg) }

// lockHost is the host of the lock table. It sends wounds as the commit protocol's own messages, because
// the coordinator may itself be waiting for locks, and then has no coordination for the engine to abort.
type lockHost struct {
	txnproto.Host
	c *controller
}

// Wound implements txnproto.Wounder.
func (h lockHost) Wound(tx *txnproto.Txn, reason txnproto.AbortReason) {
	b := h.c.branch(tx)
	if !b.participant {
		h.Host.(txnproto.Wounder).Wound(tx, reason)
		return
	}
	if b.finishing {
		return
	}
	b.wounded = true
	preparedWounds.Add(h.Stats(), 1)
	h.c.env.Send(commit.Message{Kind: requestAbort, To: b.coordinator, Tx: tx.Info, Reason: reason, OutOfBand: true})
}
