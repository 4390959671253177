package client

import (
	"time"

	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// Ending is how a request ended.
type Ending uint8

// The endings.
const (
	EndCommitted  Ending = iota
	EndRolledBack        // by the program's own logic: a completion
	EndGivenUp           // its retry bound was reached
	NumEndings
)

// String returns the ending's name in reports.
func (e Ending) String() string {
	switch e {
	case EndCommitted:
		return "committed"
	case EndRolledBack:
		return "rolled back"
	case EndGivenUp:
		return "given up"
	default:
		panic("client: unknown ending")
	}
}

// AttemptRecord describes an attempt that has ended at its client.
type AttemptRecord struct {
	Txn        txnproto.TxnID
	Request    txnproto.RequestID
	Client     txnproto.ClientID
	Class      txnproto.ClassID
	Attempt    int
	Begin, End event.Time
	Outcome    txnproto.Outcome
	Reason     txnproto.AbortReason // Aborted; NoReason there means the program rolled back
	GoesOn     bool                 // it has committed or rolled back, and another transaction of its request follows
	// Key is the key of the operation that was aborted, where one was (KeyKnown).
	Key      txnproto.Key
	KeyKnown bool
	Ops      int // operations completed
}

// RequestRecord describes a request that has ended.
type RequestRecord struct {
	Request  txnproto.RequestID
	Txn      txnproto.TxnID // its last attempt
	Client   txnproto.ClientID
	Class    txnproto.ClassID
	Ending   Ending
	Attempts int
	Ops      int        // operations of the last attempt
	Arrival  event.Time // when it was meant to begin
	Begin    event.Time // when its first attempt began
	LastTry  event.Time // when its last attempt began
	End      event.Time
	Parts    wire.Parts           // of End - Arrival
	Reason   txnproto.AbortReason // of the last abort, if any attempt aborted
	// Blocked is its lock waits, those of aborted attempts included. Restarting is the rest of
	// its aborted attempts, and its backoff.
	Blocked, Restarting time.Duration
}

// Watcher hears of every question to a shard as it is sent and as it is answered, for
// those who want to know what happened when. Messages are valid during the call.
type Watcher interface {
	// Sent takes an operation, a commit, or the question how a commit ended. It reaches its
	// node at the time given, or never. It also takes, without a time, a message to an oracle or a
	// service that can fail.
	Sent(m *wire.Message, now, reaches event.Time)
	// Answered takes the answer that the client has waited for.
	Answered(m *wire.Message, now event.Time)
}

// Observer hears of everything the clients finish. Records are valid during the call.
type Observer interface {
	// AttemptEnded takes an attempt when its client knows how it ended; what the
	// end of the run cuts off does not end.
	AttemptEnded(a *AttemptRecord)
	// RequestEnded takes a request, after its last attempt.
	RequestEnded(r *RequestRecord)
}

// ReadVersion is a row as a committed attempt read it.
type ReadVersion struct {
	Key     txnproto.Key
	Version txnproto.Version
}

// ScanRecord is one shard's part of a scan: of the shard's keys in [Lo, Hi),
// those Seen had the given versions and every other one version 0.
type ScanRecord struct {
	Lo, Hi txnproto.Key
	Shard  txnproto.ShardID
	Seen   []ReadVersion
}

// CommitRecord is what a committed attempt read. What it wrote is known where
// the versions are installed.
type CommitRecord struct {
	Txn        txnproto.TxnID
	Request    txnproto.RequestID
	Client     txnproto.ClientID
	Class      txnproto.ClassID
	Begin, End event.Time
	Wrote      int // rows written on all shards; -1: not known
	Reads      []ReadVersion
	Scans      []ScanRecord
	Level      txnproto.Level // that it has asked for
	Earlier    int            // transactions of the request that have ended before it
	// LeftSnapshot says that it saw a change made after its snapshot; see txnproto.LeftSnapshot.
	LeftSnapshot bool
	// DirtyReads says that it read uncommitted writes. They have no version, and are not in Reads.
	DirtyReads bool
}

// Recorder keeps the history that isolation is judged by. The record is valid during the call.
type Recorder interface {
	Committed(c *CommitRecord)
}
