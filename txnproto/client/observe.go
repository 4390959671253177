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
