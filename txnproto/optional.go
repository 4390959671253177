package txnproto

import "time"

// Beginner is implemented by controllers that need to know when a transaction starts. A
// shard normally learns of a transaction at its first operation there, but a program can
// send an explicit Begin operation, as schedules do.
type Beginner interface {
	// Begin is called before any other call for tx.
	Begin(tx *Txn)
}

// OpObserver is implemented by controllers that act after an operation; Access runs before it. Use it
// to release a lock right after a write, as Bamboo does, or to record the version read for validation.
type OpObserver interface {
	// Performed is called after the host has executed a granted op, before it replies. A write
	// is already in tx.Puts. rows has the values and versions read: one row, a scan's rows as in
	// Result.Rows, or none for a blind write or a lock without its row. op and rows must not be
	// changed or retained. The controller may call Host.Resolve and Host.Kill.
	//
	// It is not called for Sequence or Begin, for an operation with Op.Skip, or for an insert
	// that violates a constraint.
	Performed(tx *Txn, op *Op, rows []Row)
}

// Keeper is implemented by controllers whose transactions may read snapshots older than their start.
// It holds back the garbage collection of versions.
type Keeper interface {
	// OldestRead returns the oldest snapshot that may still be read on this shard.
	OldestRead() Version
}

// Savepointer is implemented by controllers that release locks or other state on rollback to
// a savepoint.
type Savepointer interface {
	// RollbackTo is called when tx rolls back to savepoint save. Whatever it acquired while
	// tx.Save >= save may be released. The host has already restored tx.Puts.
	RollbackTo(tx *Txn, save int)
}

// Exposer is implemented by controllers that allow dirty reads, as under early lock release; see
// Protocol.Exposes. The controller keeps the exposed (uncommitted but visible) writes itself, on top
// of the store.
//
// It sets Put.Version from Host.NewVersion when it exposes a write, and for all remaining writes
// before it grants Prepare. A write is installed as that version, whatever its position in the log.
// Recover finds the versions in tx.Puts.
type Exposer interface {
	// Shrink starts the shrinking phase of tx, which has reached its lock point on all shards. ahead
	// lists the operations that tx may still run on this shard. Shrink may be called again with a
	// different list. If it is never called, Prepare is the lock point.
	Shrink(tx *Txn, ahead []Op)
	// See returns the latest exposed or committed version of k. The host calls it to execute a granted
	// read of tx.
	See(tx *Txn, k Key) Row
	// SeeRange is See for [lo, hi). rows are the committed rows in key order, as in Result.Rows. It
	// returns them merged with the exposed writes, except for keys that tx has written itself.
	SeeRange(tx *Txn, lo, hi Key, rows []Row) []Row
	// Seen reports whether another transaction has read an uncommitted write of tx.
	Seen(tx *Txn) bool
}

// Timed is implemented by controllers that use Host.After. For a lock timeout:
//
//  1. When a wait starts, set a timer with Host.After. Txn.Slot can serve as its argument, provided
//     that the timer is always cancelled.
//  2. In Timer, leave the wait list (waitlist.List.Leave) and resolve with Abort(LockTimeout).
//  3. Cancel the timer when the wait ends in any other way, including in Finish.
//  4. If the controller has its own queues, recheck them in both Timer and Finish: removing a waiter
//     can unblock those behind it.
//
// Prepare can wait for a timer in the same way, even without contention. In the conformance suite, a timer
// can expire at any step.
// bounded_test.go and queue_test.go in txnproto/conformance/suite are examples.
type Timed interface {
	// Timer is called when the timer that was set with arg expires.
	Timer(arg uint64)
}

// TimerNamer is implemented by controllers, commit roles and services that name their timers for simulate explain.
type TimerNamer interface {
	// TimerName says what the timer set with arg waits for, such as "commit wait".
	TimerName(arg uint64) string
}

// LockReporter is implemented by controllers that tell simulate explain when they hold locks. For any
// other, it reports the lifetime of a branch as an upper bound. A run that abandons requests also uses it to
// find leaked locks.
type LockReporter interface {
	// HoldsLocks reports whether any transaction holds something at this shard that makes a conflicting
	// one wait or abort until it is released: a lock, a write intent or a validated write set. It is
	// called between events, and must change nothing.
	HoldsLocks() bool
}

// Messenger is implemented by controllers that use Host.Send.
type Messenger interface {
	// Receive delivers a message from the controller of another shard.
	Receive(from ShardID, m *PeerMessage)
	// PeerReset reports that shard has a new leader, whose controller has lost all state.
	PeerReset(shard ShardID)
}

// PeerMessage is a message between two controllers; its content is up to the protocol. It has the
// latency of the link between their leaders. Delivery is FIFO per sender and receiver.
type PeerMessage struct {
	Kind uint8
	Txn  TxnID
	Args [6]uint64
	Txns []TxnID
	// Batch is optional, and valid only during Receive.
	Batch *Batch
	// Period, unless 0, marks a message that is sent at this interval, and implies the previous one if that has a
	// Period too. If such messages arrive faster than the link or the receiver's CPU takes them, the engine skips
	// some, but never the last of a run.
	Period time.Duration
}

// Logger is implemented by controllers that use Host.Log.
type Logger interface {
	// Logged is called once for each batch passed to Log, in order, when it is durable. It is not
	// called for a batch that is lost in a leader change.
	Logged()
}
