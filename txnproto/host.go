package txnproto

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

// Host provides a shard's services to its controller. Actions take effect after the current
// controller call returns, so the controller is never re-entered.
type Host interface {
	// Resolve delivers the final answer to an Access or Prepare that returned Waiting. v must not
	// be Waiting.
	Resolve(tx *Txn, v Answer)
	// Kill aborts another branch: its client is notified, and Finish follows the current call.
	// It returns false if the branch has prepared or ended; the caller must then wait for it. A branch
	// has prepared as soon as the controller has granted its Prepare, even by a Resolve that has yet to
	// take effect. If Kill returns true, no later answer makes the branch prepare.
	Kill(tx *Txn, r AbortReason) bool
	// Blocked records that tx has started waiting for key, for reports and the waits-for graph.
	// on lists all blockers, including those queued ahead of tx. It must be non-empty and
	// exclude tx, and is not retained.
	Blocked(tx *Txn, key Key, on []TxnID)
	// Store returns the committed state of the shard.
	Store() Store
	// Now returns the virtual time.
	Now() event.Time
	// Stats returns the counters that the controller updates. The pointer is stable.
	Stats() *ControlStats
	// InTurn is [Stage.Process] for a single-threaded lock manager that needs no declaration, because
	// it spends only the time of its checks. Store the result in Txn.Turn to delay the transaction
	// until that work is done. The transaction need not have reached this shard yet.
	InTurn(checks int) Turn

	Timers
	Peers
	Clock
	ShardLog
}

// Timers schedules callbacks in virtual time. The controller must implement Timed. The type event.Timer is in
// package interleave/internal/kernel/event.
type Timers interface {
	// After schedules Timer(arg) after d. arg is opaque to the host.
	After(d time.Duration, arg uint64) event.Timer
	// Cancel stops t and reports whether it was still pending.
	Cancel(t event.Timer) bool
}

// Peers connects the controllers of all shards. Senders must implement Messenger.
type Peers interface {
	// Shard returns this controller's shard, and Shards the number of shards.
	Shard() ShardID
	Shards() int
	// Send sends a message to the controller of another shard. It copies m.
	Send(to ShardID, m *PeerMessage)
}

// Clock provides timestamp bounds for timestamp ordering and MVCC.
type Clock interface {
	// NewestTS returns the newest timestamp allocated in the run, or 0. A new leader uses it as an
	// upper bound for the read timestamps that it has lost.
	NewestTS() Timestamp
	// OldestTS returns the oldest timestamp at which a running attempt may read. It is the
	// low-water mark for garbage collection.
	OldestTS() Timestamp
	// PrepareTS returns the prepare timestamp of tx. It is at most tx's commit timestamp, and at
	// least every snapshot that this shard has served. Call it in Prepare.
	PrepareTS(tx *Txn) Timestamp
	// NewVersion returns the next version number of this shard. The numbers increase monotonically,
	// even across leader changes. Protocols that allow dirty reads number their uncommitted writes with
	// them; see Exposer.
	NewVersion() Version
}

// ShardLog is the shard's replicated log. A controller that appends to it must implement Logger.
type ShardLog interface {
	// Log appends a copy of b to the log as one entry. It models the cost and the delay of
	// replication; a controller cannot read the entry back.
	Log(b *Batch)
}

// Store is a read-only view of the committed rows of one shard.
type Store interface {
	// Get returns the latest committed version of k.
	Get(k Key) Row
	// Present is a cheaper Get(k).Exists.
	Present(k Key) bool
	// NextKey returns the smallest present key >= k in this shard, or false if there is none.
	// Next-key locking uses it.
	NextKey(k Key) (Key, bool)
	// At returns the latest version of k that is at most v. It differs from Get only if the
	// protocol keeps old versions; see Versioning.KeepsOld.
	At(k Key, v Version) Row
}

// RandHost is a Host with a random stream. Every host in this module implements it, so a protocol
// that needs randomness calls h.(RandHost).Rand().
type RandHost interface {
	Host
	// Rand is the controller's own random stream, derived from the seed of the run.
	Rand() *rng.Stream
}

// Wounder is a Host that can ask for the abort of a prepared transaction, which Host.Kill cannot
// abort. Wound-wait needs it under [WritesDeferrable], where a prepared branch may belong to a
// transaction that still waits for a lock on another shard:
//
//	if w, ok := host.(txnproto.Wounder); ok {
//		w.Wound(holder, txnproto.Wounded)
//	}
//
// The hosts of a cluster and of package controltest implement it.
type Wounder interface {
	// Wound asks the coordinator of the prepared branch tx to abort it. That takes messages, and has
	// no effect if the commit is already decided, so the caller must keep waiting until tx finishes.
	Wound(tx *Txn, r AbortReason)
}
