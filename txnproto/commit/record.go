package commit

import (
	"time"

	"interleave/txnproto"
)

// Effect is what a record does to the shard's replicated state. Writes become visible only through
// these, so the checker sees every one.
//
// Some records are kept in the state, and in its snapshots, until Log.Forget. A transaction has at
// most one kept record per effect: a later one replaces it.
type Effect uint8

// The effects.
const (
	// Stage is kept, with Puts that are not visible. A new leader restores a branch from it.
	Stage Effect = iota + 1
	// Finish removes the Stage record, and installs its writes if Outcome is Committed. Without
	// such a record it has no effect.
	Finish
	// Commit is the decision to commit; see State.Committed. It installs Puts or, if there is a Stage
	// record, finishes that. It is kept if it lists Shards.
	Commit
	// Install installs Puts unless State.Installed. It needs Protocol.UnloggedWrites, or
	// Protocol.Services that deliver each client's commits in order.
	Install
	// Keep is kept and changes no row.
	Keep
)

// Record is an entry of a shard's log. Its lists and its Data add to its size.
type Record struct {
	Effect      Effect
	Outcome     txnproto.Outcome
	Tx          txnproto.Info // the log keeps its ID, Request, Client, Attempt and timestamps
	Coordinator txnproto.ShardID
	Shards      []txnproto.ShardID
	Puts        []txnproto.Put
	// Remote holds the writes of each of Shards, in a Commit under Protocol.UnloggedWrites.
	Remote [][]txnproto.Put
	// Guards make a Commit conditional. Each replica evaluates them when it applies the record. If one
	// fails, the record has no effect, and Role.Logged reports it with the Outcome Aborted.
	Guards []Guard
	// Extends makes a Stage keep the writes of the one that it replaces, so that Puts need only the new ones.
	Extends bool
	// Unforced makes it wait for the shard's next forced record, whose log write it shares, or for
	// MaxDelay. Any other record is forced: it starts a log write unless one is in progress.
	Unforced bool
	// MaxDelay is the longest wait of an unforced record and of those that join it; 0 means 200 ms.
	MaxDelay time.Duration
	// Data is the protocol's own content.
	Data []byte
}

// Guard holds if no key in [Key, End), present or deleted, has a version above Version.
type Guard struct {
	Key, End txnproto.Key
	Version  txnproto.Version
}

// GuardBytes is the size of a Guard in the log.
const GuardBytes = 24
