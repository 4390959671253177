package conformance

import (
	"cmp"
	"fmt"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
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
	x, err := customExplorer(c.Config)
	if err != nil {
		return err
	}
	x.visit = func(e *mockhost.Execution, isolation *history.Result) { visit(Result{e.Driver, isolation}) }
	s := scheduleOf(c.Config.Shards, c.Programs...)
	for txn := 1; txn <= len(c.Programs) && !c.LateBegin; txn++ {
		s.Steps = append(s.Steps, mockhost.Step{Kind: mockhost.StepBegin, Txn: txn})
	}
	return x.withoutLeaderChanges().exhaust(s, interleavings, false)
}

// RunLoad runs the clients in one random order of steps, with late messages and timers. It checks the run as RunCase
// does, and that no timer or [Leaker] state remains.
func RunLoad(l Load) (Result, error) {
	x, err := customExplorer(l.Config)
	if err != nil {
		return Result{}, err
	}
	clients := mockhost.Clients{
		Count: l.Clients, Requests: l.Requests, Program: l.Programs, LeaderChanges: l.LeaderChanges, MaxAttempts: cmp.Or(l.MaxAttempts, 2000),
	}
	if l.Programs == nil {
		if l.Ops < 1 {
			return Result{}, fmt.Errorf("Load.Ops is %d: want at least 1, or Load.Programs", l.Ops)
		}
		r := l.Config.Seed.Stream("programs")
		clients.Program = func(int, int) (program ops) {
			for range 1 + r.Uint64n(uint64(l.Ops)) {
				program = append(program, mockhost.RandomOp(r, l.Config.Keys))
			}
			return program
		}
	}
	r := l.Config.Seed.Stream("steps")
	e := x.newExecution(mockhost.Schedule{Shards: l.Config.Shards, Pipelined: x.freedoms.Pipelining && r.Uint64n(2) == 0})
	var result Result
	x.visit = func(_ *mockhost.Execution, isolation *history.Result) { result = Result{e.Driver, isolation} }
	err = x.judge(e, func() error {
		if err := e.RunClients(clients, r); err != nil {
			return err
		}
		return leftover(e.Driver)
	})
	return result, err
}

// customExplorer returns an explorer that runs on the caller's shards and rows.
func customExplorer(c mockhost.Config) (explorer, error) {
	if c.Shards < 1 || c.Keys < 1 {
		return explorer{}, fmt.Errorf("Config.Shards is %d and Config.Keys is %d: want at least 1 of each", c.Shards, c.Keys)
	}
	p := c.Protocol
	params, err := txnproto.NewParams(p.Name, p.Params, c.Params)
	if err != nil {
		return explorer{}, err
	}
	level, err := history.ParseLevel(p.Promised(params))
	x := explorer{params: params, level: level, searched: &property.Coverage{}, setup: &c}.of(p)
	x.freedoms.Buffering, x.freedoms.ReadOnly = false, false
	return x, err
}
