// Package clienthook declares the optional callbacks of client.Config that only the simulator implements, and what
// else the simulator must know about its clients.
package clienthook

import "interleave/txnproto"

// ProgramObserver sees each program at its interface: the steps that it takes and the results that
// it gets, however they were obtained. Dry runs are left out. Arguments are valid during the call.
type ProgramObserver interface {
	// Started is called when the program starts from its beginning, at least once in each attempt.
	Started(tx *txnproto.Info)
	// Stepped is called with each step but StepOp and StepOps.
	Stepped(tx *txnproto.Info, step txnproto.Step, act *txnproto.Action)
	// Returned is called with the result of one of these two, before the program gets it.
	Returned(tx *txnproto.Info, step txnproto.Step, act *txnproto.Action, res *txnproto.Result)
	// Ended is called with the attempt's outcome. more says that its request continues with another
	// transaction.
	Ended(tx *txnproto.Info, o txnproto.Outcome, more bool)
}

// Homed is implemented by programs whose requests can have a home shard. Its leader runs them as stored procedures.
type Homed interface {
	// HomeRows returns a row of the request's home shard, or nothing if it has none. Further rows stand for the shards of
	// its other accesses. It may be called before Start, and the result is valid until the next call.
	HomeRows() []txnproto.Key
}

// A Stamper replaces the timestamps that attempts draw, as an exercise that declares them requires.
type Stamper interface {
	// Stamp may change tx.TS and tx.FirstTS of an attempt that has just drawn its timestamp.
	Stamp(tx *txnproto.Info)
	// Oldest returns what Clients.OldestTS reports, given its value without the Stamper.
	Oldest(drawn txnproto.Timestamp) txnproto.Timestamp
}
