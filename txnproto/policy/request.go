package policy

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Request is a request as a retry or admission policy sees it. A policy must not change it, or keep the pointer after a
// call; ID identifies it between calls.
type Request struct {
	ID       txnproto.RequestID
	Class    txnproto.ClassID
	Priority txnproto.Priority // higher is more urgent
	// Attempt is the number of the attempt that waits, runs or has just ended. The first is 1.
	Attempt int
	// Arrival is when the request arrived, and Queued when it last joined a queue.
	Arrival, Queued event.Time
	// Hints are the operations that the request expects to run, if Policy.Hints is set and its program is a
	// [Hinter]. They change nothing about how it executes. A retry under --fresh-keys has none.
	Hints []txnproto.Op
}

// Hinter is implemented by programs that know some of their keys in advance. Those of ycsb, bank and smallbank know all
// of them, and those of tpcc the ones up to the first read on which other keys depend.
type Hinter interface {
	// Hint appends the expected operations, of which only Kind, Key and End count. It can be called before Start, and must
	// not change the program.
	Hint(ops []txnproto.Op) []txnproto.Op
}

// Ended describes an attempt that has just ended.
type Ended struct {
	Request
	Client  txnproto.ClientID
	Age     time.Duration // since the request's arrival
	Outcome txnproto.Outcome
	Reason  txnproto.AbortReason // NoReason after a commit, or a rollback by the program
	// Key is the key of the conflict, if KeyKnown is set.
	Key      txnproto.Key
	KeyKnown bool
	// MeanLatency is that of the requests that have committed so far, or an estimate until one has.
	MeanLatency time.Duration
	// Random has 64 random bits that depend only on the seed, the request and the attempt. Unlike draws from Env.Rand, they
	// are the same under every protocol of a comparison.
	Random uint64
}

// Observer is implemented by a retry or admission policy that learns from outcomes, such as which keys are hot.
type Observer interface {
	// Observe is called at the end of every attempt, before any decision that follows from it.
	Observe(a *Ended)
}
