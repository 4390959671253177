package client

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// Ending is how a request ended.
type Ending uint8

// The endings.
const (
	EndCommitted  Ending = iota
	EndRolledBack        // the program chose to roll back, which completes the request
	EndGivenUp           // the last attempt was aborted and is not retried, or the request was abandoned at its deadline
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
	Reason     txnproto.AbortReason // the cause of an abort; NoReason if the program rolled back
	// GoesOn says that the attempt has committed or rolled back, and that its request continues with another
	// transaction; see txnproto.Conductor.
	GoesOn bool
	// Key is the key of the operation during which the attempt was aborted. It is valid if KeyKnown is set.
	Key      txnproto.Key
	KeyKnown bool
	Ops      int        // the number of operations that the attempt completed
	Arrival  event.Time // when its request arrived
}

// RequestRecord describes a request that has ended.
type RequestRecord struct {
	Request  txnproto.RequestID
	Txn      txnproto.TxnID    // the ID of the request's last attempt, or 0 if it had none
	Client   txnproto.ClientID // -1 if the request was abandoned while it was queued for a session
	Class    txnproto.ClassID
	Ending   Ending
	Attempts int
	Ops      int        // the number of operations that the last attempt completed
	Arrival  event.Time // when the request arrived, before any wait for a session or for admission
	Begin    event.Time // when the first attempt began
	LastTry  event.Time // when the last attempt began
	End      event.Time
	Parts    wire.Parts           // the components of the request's latency, which is End - Arrival
	Reason   txnproto.AbortReason // the reason for the last abort, if any; "deadline" if the request was abandoned
	// Blocked is the time that the request waited for locks, in all attempts. Restarting is the time spent in
	// backoff and in aborted attempts, excluding their lock waits.
	Blocked, Restarting time.Duration
	// Unaccounted is the time that no step of the request has reported, or that two steps have. Parts includes a
	// correction for it. Unless failures are being detected, any such time is a bug in the accounting.
	Unaccounted time.Duration
	// Error says that the request was rolled back because of an error, and not by its own logic.
	Error bool
}

// Watcher observes each request to a shard and its reply, for timelines and traces. A message is valid only until
// the method that receives it returns.
type Watcher interface {
	// Sent is called when a client sends an operation, a commit request or a status query. The argument reaches is
	// the message's arrival time, or event.Never if the message is lost. If the timestamp oracle or another service
	// can fail, Sent is also called for the messages to that service. Their arrival time is always given as
	// event.Never.
	Sent(m *wire.Message, now, reaches event.Time)
	// Answered is called with each reply that the client accepts.
	Answered(m *wire.Message, now event.Time)
}

// Observer is notified of every attempt and request that ends. A record is valid only until the method that receives
// it returns.
type Observer interface {
	// AttemptEnded is called when the client learns an attempt's outcome. It is not called for an
	// attempt that the end of the run cancels.
	AttemptEnded(a *AttemptRecord)
	// RequestEnded is called after a request's last attempt.
	RequestEnded(r *RequestRecord)
}

// ReadVersion identifies the version of a row that an attempt has read.
type ReadVersion struct {
	Key     txnproto.Key
	Version txnproto.Version
}

// ScanRecord is one shard's part of a scan of [Lo, Hi). Seen holds the versions that the scan read. All other keys
// of the shard in that range had version 0, which means that they had never been written.
type ScanRecord struct {
	Lo, Hi txnproto.Key
	Shard  txnproto.ShardID
	Seen   []ReadVersion
}

// CommitRecord holds the reads of a committed attempt. Its writes are recorded by the shards that
// install them.
type CommitRecord struct {
	Txn        txnproto.TxnID
	Request    txnproto.RequestID
	Client     txnproto.ClientID
	Class      txnproto.ClassID
	Begin, End event.Time
	Wrote      int // the number of rows written on all shards, or -1 if unknown
	Reads      []ReadVersion
	Scans      []ScanRecord
	Level      txnproto.Level // the isolation level that the attempt requested
	// Earlier is the number of transactions that the same request committed or rolled back before this one. It is
	// 0 unless the request runs several transactions, as a SQL script can. Aborted attempts do not count.
	Earlier int
	// LeftSnapshot says that the attempt saw a change made after its snapshot; see txnproto.LeftSnapshot.
	LeftSnapshot bool
	// DirtyReads says that the attempt read uncommitted writes. Such writes have no version, and are not in Reads.
	DirtyReads bool
}

// Recorder records the history for the isolation checker. A CommitRecord is valid only until the method that
// receives it returns.
type Recorder interface {
	Committed(c *CommitRecord)
}
