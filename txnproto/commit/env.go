package commit

import (
	"iter"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Env is the engine as a role sees it. Only the engine implements it, as it does Branch and
// Coordination, so methods may be added.
type Env interface {
	Network
	Branches
	Coordinations
	Log
	State
	Clock
	// Setting returns the controller and the source of timestamps.
	Setting() Setting
	// Controller returns the shard's controller for this term; see System. Convert it with txnproto.MustAs, since
	// it may be wrapped.
	Controller() txnproto.Controller
	// Stats returns the shard's counters.
	Stats() *txnproto.ControlStats
}

// Network connects the leaders of all shards.
type Network interface {
	// Shard is this shard, and Shards their number.
	Shard() txnproto.ShardID
	Shards() int
	// Send sends m once to the leader of m.To. See Coordination.Call for retransmission.
	Send(m Message)
	// Reachable reports false if a shard has not answered for an RPC timeout.
	Reachable(s txnproto.ShardID) bool
	// MayFail reports whether messages can be lost and leaders change. It is false until a run's first
	// fault is scheduled, so a protocol can omit messages that only recovery needs.
	MayFail() bool
	// Timeout is the RPC timeout.
	Timeout() time.Duration
}

// Branches gives access to the attempts that are active at this shard.
type Branches interface {
	// Branch returns the branch of an attempt. If the controller has aborted it, or this leader does
	// not have it, it returns nil and the reason.
	Branch(tx *txnproto.Info) (Branch, txnproto.AbortReason)
	// AllBranches yields the branches that have not been aborted.
	AllBranches() iter.Seq[Branch]
	// Restore recreates a branch that an earlier leader prepared without a Stage record.
	Restore(tx *txnproto.Info, coordinator txnproto.ShardID, puts []txnproto.Put)
}

// Coordinations gives access to the commits that this shard coordinates.
type Coordinations interface {
	// Coordination returns the open coordination of an attempt, or nil.
	Coordination(txn txnproto.TxnID) Coordination
	// Resume opens a coordination without a client, with this shard and the others as its
	// participants.
	Resume(tx *txnproto.Info, others []txnproto.ShardID) Coordination
}

// Log appends to the shard's replicated log. A record that has not been reported to Role.Logged
// when the term ends may or may not survive; if it does, so do all before it.
type Log interface {
	// Append proposes r. It takes effect when it is durable.
	Append(r *Record)
	// Apply is Append for a committing Finish or an Install, and takes effect at once. That is safe
	// if the decision is durable elsewhere. REQUIRES: a Finish's Stage record is durable.
	Apply(r *Record)
	// Forget has the next record also remove all kept records of txn. It costs no log write, and
	// precedes that record's own effect. If the term ends first, the records stay.
	Forget(txn txnproto.TxnID)
}

// State reads the shard's replicated state.
type State interface {
	// Records returns the kept records with the given effect, in order of transaction.
	Records(e Effect) []Record
	// Record returns the kept record of txn with the given effect.
	Record(e Effect, txn txnproto.TxnID) (Record, bool)
	// Committed reports whether tx has a Commit record here that is kept, or is its client's latest.
	Committed(tx *txnproto.Info) bool
	// Holds reports whether all guards of txn hold now. A failure counts in the report of hot keys.
	Holds(txn txnproto.TxnID, guards []Guard) bool
	// Installed reports whether an Install record of tx, or of its client's later attempt, is applied.
	Installed(tx *txnproto.Info) bool
	// Watermark is the oldest snapshot that the store can still serve.
	Watermark() txnproto.Version
	// Applying reports whether Apply was called for txn, and its record is not durable yet.
	Applying(txn txnproto.TxnID) bool
}

// Clock provides time, timers and sequence numbers.
type Clock interface {
	// Now is the virtual time.
	Now() event.Time
	// LocalClock returns this node's clock.
	LocalClock() LocalClock
	// After schedules Timed.Timer(arg), unless the term ends first.
	After(d time.Duration, arg uint64) event.Timer
	// Cancel stops t and reports whether it was pending.
	Cancel(t event.Timer) bool
	// NewTimestamp draws from the global counter. REQUIRES: Setting.Timestamps is Counter.
	NewTimestamp() txnproto.Timestamp
	// NewVersion returns a number above all that it has returned at this shard, in any term.
	NewVersion() txnproto.Version
}
