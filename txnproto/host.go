package txnproto

import (
	"time"

	"interleave/sim/event"
	"interleave/sim/rng"
)

// Host is what a controller may ask for. Methods have no effect inside the controller's
// current call but to note what shall happen after it.
type Host interface {
	// Resolve ends the Waiting of tx's operation or prepare.
	Resolve(tx *Txn, v Answer)
	// Kill aborts another branch with a reason, whatever it is doing: its client is
	// told, and Finish follows after the current call. It reports false when the
	// branch is prepared or has ended: then it must be waited for.
	Kill(tx *Txn, r AbortReason) bool
	// Blocked reports that tx has begun to wait over key, for the report, and for whom,
	// for the steps and the waits-for picture of a schedule. on names everybody who is in
	// the way, also those who wait before tx in a queue. It is never empty, never names tx,
	// and is read during the call only.
	Blocked(tx *Txn, key Key, on []TxnID)
	// Store is the committed state of the shard.
	Store() Store
	// Now is the virtual time.
	Now() event.Time
	// Stats are the counters the controller fills in. They stay where they are.
	Stats() *ControlStats
	// InTurn counts checks (Work.Checks) for a transaction that may not have come yet.
	// They are done one transaction after another, in the order of these calls, and no
	// answer waits for them but those to whom the controller gives the Turn: see Txn.Turn.
	InTurn(checks int) Turn

	Timers
	Peers
	Clock
	ShardLog
}

// Timers are a controller's own; it is Timed then.
type Timers interface {
	// After asks for Timer(arg) in d; Cancel takes it back. What arg means is up to the controller.
	After(d time.Duration, arg uint64) event.Timer
	Cancel(t event.Timer) bool
}

// Peers are the controllers of the other shards. A controller that speaks with them is a
// Messenger.
type Peers interface {
	// Shard is the shard this controller is in charge of; Shards how many there are.
	Shard() ShardID
	Shards() int
	// Send sends a message to the controller of another shard. It copies m.
	Send(to ShardID, m *PeerMessage)
}

// Clock tells how old what runs is, to protocols that compare timestamps or number
// versions by them.
type Clock interface {
	// NewestTS is the newest timestamp that any attempt of the run has drawn so far,
	// 0 before the first: what a controller without memory must reckon with.
	NewestTS() Timestamp
	// OldestTS is the oldest timestamp that a running attempt of the run may read
	// at: versions that only older ones would see are garbage.
	OldestTS() Timestamp
	// PrepareTS is a timestamp that is not newer than tx's commit will be, and not older
	// than the snapshot of any operation that was granted here. To be called in Prepare.
	PrepareTS(tx *Txn) Timestamp
	// NewVersion returns a number above all that it has returned at this shard before,
	// under whichever leader: what an Exposer numbers writes by, and the host those that a
	// vote carries. (A real system would put the leader's term before a count of its own.)
	NewVersion() Version
}

// ShardLog is the shard's replicated log. A controller that writes to it is a Logger.
type ShardLog interface {
	// Log puts a batch, which it copies, into the shard's log as one entry. The log has
	// what it costs and that it is safe; nothing is read back from it.
	Log(b *Batch)
}

// Store is the committed state of one shard as its controller may read it.
type Store interface {
	// Get returns the newest committed row of k.
	Get(k Key) Row
	// Present reports whether k holds a row in its newest committed state: Get's
	// Exists, at less cost.
	Present(k Key) bool
	// NextKey returns the smallest present key >= k in this shard, and false when
	// there is none: the key whose gap a range lock must cover.
	NextKey(k Key) (Key, bool)
	// At returns the newest row of k whose version is not above v. It differs from
	// Get under protocols that keep versions only.
	At(k Key, v Version) Row
}

// Work is what a controller counts of its own doings, for the processor to pay: its host
// turns it into time, after which the answer of the call leaves.
type Work struct {
	Checks uint64 // rows locked, validated, or compared by their timestamps
	Steps  uint64 // entries passed on the way to one, as of a queue or a list of conflicts
}

// Turn is a transaction's part in checks that are done for one transaction after another.
type Turn struct {
	Done event.Time    // when its own are done, and those of all before it
	Work time.Duration // how long its own take
}

// ControlStats are a controller's counters, summed over shards in the report.
type ControlStats struct {
	Work
	Deadlocks      uint64            // cycles found
	FalseDeadlocks uint64            // cycles that no longer held when the victim was reached
	CycleLength    [16]uint64        // by number of transactions; the last bucket holds longer ones
	QueueSum       uint64            // for each operation that waits, how many wait in its queue, itself included; summed
	QueueCount     uint64            // how many operations met a queue; whoever keeps one counts
	QueueMax       int               // the longest queue met
	Extra          map[string]uint64 // a protocol's own counters by name
}

// RandHost is a Host with a random stream, as those of runs, schedules and tests are. A protocol that
// needs randomness calls h.(RandHost).Rand(). Adding the method to Host would break hosts
// implemented elsewhere.
type RandHost interface {
	Host
	// Rand is the controller's own random stream, derived from the seed of the run.
	Rand() *rng.Stream
}
