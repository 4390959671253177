package timeline

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
)

// Ending is the outcome of an attempt.
type Ending uint8

// The endings.
const (
	Unfinished Ending = iota // the recording ended first
	Committed
	Aborted    // by the protocol, or because a node did not reply
	RolledBack // by the program itself
)

// Who identifies an attempt.
type Who struct {
	Txn     txnproto.TxnID
	Request txnproto.RequestID // 0 if only Txn is known
	Client  txnproto.ClientID
	Number  int // the number of the attempt within its request, from 1
}

// Attempt is the record of one attempt.
type Attempt struct {
	Who
	Class      txnproto.ClassID
	TS         txnproto.Timestamp // assigned when it began
	Begin, End event.Time
	Ending     Ending
	Reason     txnproto.AbortReason // set if Ending is Aborted
	// Key is the key whose conflict caused the abort, if KeyKnown.
	Key      txnproto.Key
	KeyKnown bool
	Steps    []Step // in the order in which they were sent
	Waits    []Wait // in the order in which they began

	// buffered lists the requests in the client's retry buffer. It is set only during Keeper.Keep.
	buffered []txnproto.RequestID
}

// Lost reports whether the attempt was aborted, so that its work was wasted.
func (a *Attempt) Lost() bool { return a.Ending == Aborted }

// awaitedRetry returns a request that the client has yet to retry after the attempt, or 0. It is valid only during
// Keeper.Keep.
func (a *Attempt) awaitedRetry() txnproto.RequestID {
	if a.Lost() && a.Reason != clienthook.DeadlineAbort {
		return a.Request
	}
	for _, request := range a.buffered {
		if request != a.Request {
			return request
		}
	}
	return 0
}

// Step is one request from an attempt to a shard: an operation, or its commit. A message with several
// operations has a step for each, with the same times.
type Step struct {
	Commit   bool
	Op       txnproto.OpKind // valid only if Commit is false
	Key, End txnproto.Key    // End is the end of a key range
	Shard    txnproto.ShardID
	Refused  txnproto.AbortReason // why the shard aborted the step; NoReason if it was granted or had no reply
	// Sent is when the client sent the request, and Reached is when it arrived at the shard's node. Left is when
	// the reply left the node, and Answered is when it arrived at the client. Left and Answered are 0 if there was
	// no reply.
	Sent, Reached, Left, Answered event.Time
}

// Wait is a period during which an attempt was blocked by one set of other attempts.
type Wait struct {
	Shard      txnproto.ShardID
	Begin, End event.Time
	Key        txnproto.Key
	// For lists the blocking attempts, if the protocol has named any.
	For []Who
	// Epoch says that the attempt waited for the end of an epoch, at which its position in the global order is decided.
	// For is then empty.
	Epoch bool
	// Refused says that the attempt was aborted instead of being blocked.
	Refused bool
	open    bool
}

// Lasted returns the duration of the wait.
func (w *Wait) Lasted() time.Duration { return w.End.Sub(w.Begin) }

// copyOf returns a copy of a that shares no memory with it.
func copyOf(a *Attempt) *Attempt {
	c := *a
	c.buffered = nil
	c.Steps = append([]Step(nil), a.Steps...)
	c.Waits = append([]Wait(nil), a.Waits...)
	for i := range c.Waits {
		c.Waits[i].For = append([]Who(nil), a.Waits[i].For...)
	}
	return &c
}
