package suite

import (
	"fmt"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// RunCase implements conformance.RunCase.
func RunCase(c mockhost.Config, programs []ops, lateBegin bool, visit func(*mockhost.Driver, *history.Result)) error {
	x, err := customExplorer(c)
	if err != nil {
		return err
	}
	x.visit = func(e *mockhost.Execution, isolation *history.Result) { visit(e.Driver, isolation) }
	s := scheduleOf(c.Shards, programs...)
	for txn := 1; txn <= len(programs) && !lateBegin; txn++ {
		s.Steps = append(s.Steps, mockhost.Step{Kind: mockhost.StepBegin, Txn: txn})
	}
	return x.withoutLeaderChanges().exhaust(s, interleavings, false)
}

// RunLoad implements conformance.RunLoad. maxOps limits the random programs of clients that have no Program.
func RunLoad(c mockhost.Config, clients mockhost.Clients, maxOps int) (d *mockhost.Driver, isolation *history.Result, err error) {
	x, err := customExplorer(c)
	if err != nil {
		return nil, nil, err
	}
	if clients.Program == nil {
		if maxOps < 1 {
			return nil, nil, fmt.Errorf("Load.Ops is %d: want at least 1, or Load.Programs", maxOps)
		}
		r := c.Seed.Stream("programs")
		clients.Program = func(int, int) (program ops) {
			for range 1 + r.Uint64n(uint64(maxOps)) {
				program = append(program, mockhost.RandomOp(r, c.Keys))
			}
			return program
		}
	}
	r := c.Seed.Stream("steps")
	e := x.newExecution(mockhost.Schedule{Shards: c.Shards, Pipelined: x.freedoms.Pipelining && r.Uint64n(2) == 0})
	x.visit = func(_ *mockhost.Execution, checked *history.Result) { d, isolation = e.Driver, checked }
	err = x.judge(e, func() error {
		if err := e.RunClients(clients, r); err != nil {
			return err
		}
		return leftover(e.Driver)
	})
	return d, isolation, err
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
