// Package mvcc is the machinery that the multiversion protocols share: row locks, waits for
// prepared writers, and recovery. It decides nothing about isolation. A protocol embeds an [Engine],
// defines Access, and overrides the methods of [Rules] for which it has a rule:
//
//	Access ── Read ── OnRead                  a snapshot read
//	       └─ Lock ── (lock wait) ── OnLock   a write or locking read
//	Prepare ───────── OnPrepare
//
// If one of these three methods blocks, the engine calls it again when the wait is over.
package mvcc

import (
	"fmt"

	"interleave/txnproto"
	"interleave/txnproto/waitlist"
)

// Register registers p with the settings that an Engine requires.
func Register(p txnproto.Protocol) {
	p.Family, p.Versioning, p.WaitClauses = "multiversion", txnproto.VersionByCommit, true
	p.Latches = &txnproto.Latches{Access: true, Install: true}
	txnproto.Register(&p)
}

// Rules are the steps at which protocols differ. Engine has a default for all but OnLock.
type Rules interface {
	// OnRead grants, blocks or aborts a snapshot read at b.Op.Snapshot.
	OnRead(b *Branch) txnproto.Answer
	// OnLock grants, blocks or aborts an operation that has acquired its row lock.
	OnLock(b *Branch) txnproto.Answer
	// OnPrepare decides the vote. Before it returns Granted, it must call MarkPrepared.
	OnPrepare(b *Branch) txnproto.Answer
	// OnWake continues b after a wait in the lock table. v is the result of the wait: a grant, a
	// statement error or an abort.
	OnWake(b *Branch, v txnproto.Answer) txnproto.Answer
}

// Branch is a transaction's state on this shard. A pointer to it is valid for one controller call.
type Branch struct {
	Tx        *txnproto.Txn
	Op        *txnproto.Op       // the current operation
	Preparing bool               // Prepare has been called
	PrepareTS txnproto.Timestamp // once prepared, a lower bound for its commit timestamp

	id            txnproto.TxnID
	prepared      bool
	locked        bool // Op holds its row lock
	holdsTxnLock  bool // it holds a lock on its own ID, on which others wait for its outcome
	awaitsTxnLock bool // Op waits for the lock on another transaction's ID
}

// Engine is the common part of the multiversion controllers. Each protocol adds Access and OnLock.
type Engine struct {
	Host     txnproto.Host
	Locks    LockTable
	Prepared PreparedWrites
	Fence    LeaderFence
	Branches []Branch // by Txn.Slot; Tx is nil in a free slot

	rules Rules
	// waits holds the operations that wait for the outcome of a prepared transaction. A wait that could
	// be part of a deadlock is in the lock table instead; see AwaitPrepared.
	waits waitlist.List
}

// Init initializes e in place. newLocks creates the controller that manages the row locks.
func (e *Engine) Init(h txnproto.Host, rules Rules, newLocks func(txnproto.Host) txnproto.Controller) {
	e.Host, e.rules, e.Fence, e.waits = h, rules, newLeaderFence(h), waitlist.New(h)
	e.Locks.init(h, newLocks)
}

func (e *Engine) branch(tx *txnproto.Txn) *Branch {
	b := txnproto.BySlot(&e.Branches, tx)
	if b.id != tx.ID {
		*b = Branch{id: tx.ID, Tx: tx}
	}
	return b
}

// Start makes op the current operation of tx.
func (e *Engine) Start(tx *txnproto.Txn, op *txnproto.Op) *Branch {
	if tx.ReadOnly && !IsRead(op) && op.Named == txnproto.NotNamed {
		panic(fmt.Sprintf("snapshot: %v at %v: %v of key %d in a read-only transaction", tx.ID, e.Host.Now(), op.Kind, op.Key))
	}
	b := e.branch(tx)
	b.Op, b.locked, b.awaitsTxnLock = op, false, false
	return b
}

// IsRead reports whether op is a plain read or scan, as opposed to a write or locking read.
func IsRead(op *txnproto.Op) bool { return op.Kind == txnproto.Read || op.Kind == txnproto.Scan }

// Latest returns a snapshot that includes every commit so far.
func (e *Engine) Latest() txnproto.Version { return txnproto.Version(e.Host.NewestTS()) }

// FindsDuplicate reports whether b's operation is an insert that will fail with a unique violation,
// which the program catches (Op.Try). Such an insert counts as a read of the existing row.
func (e *Engine) FindsDuplicate(b *Branch) bool {
	op := b.Op
	return op.Kind == txnproto.Insert && op.Try && b.Tx.Put(op.Key) == nil && e.Host.Store().Present(op.Key)
}

// Read runs b's operation as a read at the given snapshot. It must be the last step of Access.
func (e *Engine) Read(b *Branch, snapshot txnproto.Version) txnproto.Answer {
	b.Op.Snapshot = snapshot
	v := e.rules.OnRead(b)
	e.WakeWaiters()
	return v
}

// OnRead waits for any prepared writer whose commit may belong in the snapshot.
func (e *Engine) OnRead(b *Branch) txnproto.Answer { return e.AwaitPreparedWriters(b, b.Op.Snapshot) }

// Lock acquires the lock for b's operation and then calls OnLock. It must be the last step of Access.
func (e *Engine) Lock(b *Branch) txnproto.Answer {
	v := e.Acquire(b)
	e.WakeWaiters()
	return v
}

// Acquire acquires the lock for b's operation and then calls OnLock. The caller must call WakeWaiters.
func (e *Engine) Acquire(b *Branch) txnproto.Answer {
	if v := e.Locks.Manager.Access(b.Tx, b.Op); !v.IsGranted() {
		return v
	}
	return e.Locked(b)
}

// Locked calls OnLock for an operation that has acquired its row lock. An operation that skips its row
// under SKIP LOCKED is granted without that call.
func (e *Engine) Locked(b *Branch) txnproto.Answer {
	b.locked = true
	if b.Op.Skip {
		return txnproto.Granted
	}
	return e.rules.OnLock(b)
}

// Prepare implements txnproto.Controller.
func (e *Engine) Prepare(tx *txnproto.Txn) txnproto.Answer {
	b := e.branch(tx)
	b.Preparing = true
	v := e.rules.OnPrepare(b)
	e.WakeWaiters()
	return v
}

// OnPrepare votes to commit. With buffered writes, the transaction may still be waiting for a row lock
// on another shard. It then locks its own transaction ID, and readers wait for it on that lock, so that
// deadlock detection sees their waits.
func (e *Engine) OnPrepare(b *Branch) txnproto.Answer {
	if b.holdsTxnLock = b.Tx.Buffered && !b.Tx.Alone; b.holdsTxnLock {
		e.Locks.HoldTxnLock(b.Tx)
	}
	e.MarkPrepared(b)
	return txnproto.Granted
}

// MarkPrepared records that b has prepared. From then on, readers of the rows that it has written may
// have to wait for it to commit or abort.
func (e *Engine) MarkPrepared(b *Branch) {
	if v := e.Locks.Manager.Prepare(b.Tx); !v.IsGranted() {
		panic("snapshot: " + b.id.String() + ": the lock manager refuses to prepare")
	}
	b.prepared, b.PrepareTS = true, e.Host.PrepareTS(b.Tx)
	e.Prepared.add(b.Tx)
}

// Finish implements txnproto.Controller.
func (e *Engine) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if e.EndBranch(tx) {
		e.ReleaseLocks(tx, o)
	}
}

// EndBranch is the first half of Finish: it discards the branch and resumes the operations that
// waited for its outcome. It returns false if tx has no branch.
func (e *Engine) EndBranch(tx *txnproto.Txn) bool {
	if tx.Slot >= len(e.Branches) || e.Branches[tx.Slot].id != tx.ID {
		return false
	}
	if e.Branches[tx.Slot].prepared {
		e.Prepared.remove(tx)
	}
	e.Branches[tx.Slot] = Branch{}
	for _, w := range e.waits.Release(tx) {
		if v := e.retry(&e.Branches[w.Tx.Slot]); !v.IsWaiting() {
			e.Host.Resolve(w.Tx, v)
		}
	}
	return true
}

// ReleaseLocks is the second half of Finish: it releases tx's locks and resumes their waiters.
func (e *Engine) ReleaseLocks(tx *txnproto.Txn, o txnproto.Outcome) {
	e.Locks.Manager.Finish(tx, o)
	e.WakeWaiters()
	e.Fence.Update()
}

// Recover restores the write locks and prepared writes of an in-doubt transaction.
func (e *Engine) Recover(tx *txnproto.Txn) {
	b := e.branch(tx)
	b.prepared, b.PrepareTS = true, tx.TS
	e.Prepared.add(tx)
	e.Locks.Manager.(txnproto.Recoverer).Recover(tx)
	e.WakeWaiters()
}
