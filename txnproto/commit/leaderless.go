package commit

import (
	"time"

	"interleave/txnproto"
)

// ReplicaEnv is the Env of a role under txnproto.Protocol.Leaderless. Each replica of a shard is then a shard of its
// own, with a controller and a role but no log; Setting.Geography numbers them. Only the engine implements it, so
// methods may be added.
//
// The client's [Driver] coordinates. It sends out-of-band messages to replicas, and gets their answers at any time,
// also after the attempt has ended. Package quorum counts them. The engine guarantees this:
//
//   - A message arrives once, unless its sender or receiver has stopped. Those of a client reach a replica in order.
//   - A replica that stops never returns, and clients do not die.
//   - The operations of an attempt go to the nearest replica that answers.
//
// The engine calls only the role's Receive and TakeOver. The packages tapir and janus in
// txnproto/internal/builtin/leaderless are examples of an interactive and of a sequenced protocol.
type ReplicaEnv interface {
	Env
	// ShardOf and RowBytes are as in [ExecutorEnv].
	ShardOf(k txnproto.Key) txnproto.ShardID
	RowBytes() int
	// RoundTrip returns the mean round trip between two replicas, which is 0 within a node.
	RoundTrip(a, b txnproto.ShardID) time.Duration

	// Defer holds back the answer to the client's request that is being received. The result sends it, and must be called once.
	// The wait counts as queueing for the CPU.
	Defer(answer Message) (send func())

	// Scan returns this replica's rows in [lo, hi), including the deleted ones. They are valid until the next call.
	Scan(lo, hi txnproto.Key) []txnproto.Row
	// Finish ends an interactive attempt at this replica. If it has committed, its writes are installed, with
	// tx.TS as their version under txnproto.VersionByAge. Every replica of the attempt's shards must call it once.
	Finish(tx *txnproto.Info, o txnproto.Outcome, puts []txnproto.Put)

	// Execute is as in [ExecutorEnv], for the result of Round.Input. Every replica of the procedure's shards must call
	// it once, and they must execute conflicting procedures in the same order. A task answers its client with
	// Execution.Send, and not with Reply. An execution takes a CPU ahead of the messages that wait for one.
	Execute(in *Input, t Task)
}

// Procedure describes a stored procedure that a leaderless protocol orders and executes.
type Procedure struct {
	Claims []txnproto.Claim // sorted by shard and key
	Shards int              // that have claims
	// Ops is set if the program is txnproto.Separable. Execution.Run then needs only its own shard's rows, and
	// its result has only that shard's writes.
	Ops []txnproto.Op
	// Rounds is set if the client must collect the inputs of the pieces before they can be ordered. It has the shards
	// that each round asks, in order. A round needs the answers to the one before.
	Rounds [][]txnproto.ShardID
}

// Footprint is what an interactive attempt has read and written at one shard.
type Footprint struct {
	Reads []ReadVersion
	Scans []ScannedRange
	Puts  []txnproto.Put // sorted by key
}

// ReadVersion is a version of a row that was read.
type ReadVersion struct {
	Key     txnproto.Key
	Version txnproto.Version
}

// ScannedRange is a scan of [Lo, Hi). Seen is sorted by key. All other keys of the range had version 0.
type ScannedRange struct {
	Lo, Hi txnproto.Key
	Seen   []ReadVersion
}
