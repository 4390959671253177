package conformance

import (
	"cmp"

	"interleave/txnproto"
	"interleave/txnproto/conformance/suite"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// A Case is a few small programs for [RunCase].
type Case struct {
	// Config is a controltest.Config. Its field After can check a controller's invariants after each call.
	Config mockhost.Config
	// Programs may end with controltest.RollBack.
	Programs [][]txnproto.Op
	// LateBegin begins each program with its first operation. Otherwise all begin first, in their order.
	LateBegin bool
}

// A Load is a closed loop of clients for [RunLoad]. Each client retries a request until it commits, rolls back or violates
// a constraint.
type Load struct {
	// Config is as in a Case. Its Seed determines the run.
	Config   mockhost.Config
	Clients  int
	Requests int // per client
	// Ops is the most operations in a random program.
	Ops int
	// Programs, unless nil, returns the n-th request of a client instead of a random program. It may end with
	// controltest.RollBack. An operation of the kind RollbackTo undoes the last Op.Value operations.
	Programs      func(client, n int) []txnproto.Op
	LeaderChanges int // at most
	MaxAttempts   int // per request; 0 means 2000
}

// A Result is a run that has passed the checks.
type Result struct {
	// Driver is a controltest.Driver, with the controllers and the committed attempts.
	*mockhost.Driver
	// Isolation has the anomalies that the guaranteed level allows.
	Isolation *history.Result
}

// RunCase runs the programs in every order of their operations, prepares and commits, without retries or leader changes.
// It checks the isolation, values, progress and deadlocks of each run as [Run] does, and then calls visit. Orders that no
// controller can tell apart count as one. The first failure ends the search.
func RunCase(c Case, visit func(Result)) error {
	return suite.RunCase(c.Config, c.Programs, c.LateBegin, func(d *mockhost.Driver, isolation *history.Result) { visit(Result{d, isolation}) })
}

// RunLoad runs the clients in one random order of steps, with late messages and timers. It checks the run as RunCase
// does, and that no timer or [Leaker] state remains.
func RunLoad(l Load) (Result, error) {
	clients := mockhost.Clients{
		Count: l.Clients, Requests: l.Requests, Program: l.Programs, LeaderChanges: l.LeaderChanges, MaxAttempts: cmp.Or(l.MaxAttempts, 2000),
	}
	d, isolation, err := suite.RunLoad(l.Config, clients, l.Ops)
	return Result{d, isolation}, err
}
