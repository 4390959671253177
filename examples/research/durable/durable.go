// Package durable is an example of an executor. It is Calvin, except that a shard keeps a transaction's locks,
// and withholds its reply, until that shard's writes are durable. Comparing it with calvin shows what
// deterministic execution gains by logging them in the background.
package durable

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"

	_ "interleave/txnproto/commit/calvin" // the default executor
	_ "interleave/txnproto/protocols"     // the controller calvin
)

func init() {
	p := *txnproto.BuiltinProtocol("calvin")
	p.Name, p.Help = "calvin-durable", "Calvin that holds its locks until the writes are durable"
	txnproto.Register(&p)
	commit.RegisterExecutor(p.Name, func(env commit.ExecutorEnv) commit.Executor {
		e := &executor{logging: map[txnproto.TxnID]*execution{}}
		e.Executor = commit.NewExecutor("", interceptingEnv{env, e})
		return e
	})
}

// executor leaves sequencing, the exchange of rows and recovery to the default executor.
type executor struct {
	commit.Executor
	logging map[txnproto.TxnID]*execution // whose writes are not durable yet
}

// interceptingEnv gives the default executor an execution in place of the engine's.
type interceptingEnv struct {
	commit.ExecutorEnv
	e *executor
}

func (env interceptingEnv) Execute(in *commit.Input, t commit.Task) {
	env.ExecutorEnv.Execute(in, &execution{Task: t, e: env.e, txn: in.Tx.ID})
}

// execution stands between a task and the engine, for one transaction at one shard.
type execution struct {
	commit.Task
	commit.Execution
	e   *executor
	txn txnproto.TxnID
	end func() // the postponed End or Reply
}

func (x *execution) Started(engine commit.Execution) {
	x.Execution = engine
	x.Task.Started(x)
}

func (x *execution) Write(puts []txnproto.Put, n commit.Note) {
	x.e.logging[x.txn] = x
	x.Execution.Write(puts, n)
}

func (x *execution) End(r commit.Result)   { x.whenDurable(func() { x.Execution.End(r) }) }
func (x *execution) Reply(r commit.Result) { x.whenDurable(func() { x.Execution.Reply(r) }) }

func (x *execution) whenDurable(end func()) {
	if x.end = end; x.e.logging[x.txn] == nil {
		end()
	}
}

// Written ends the execution that waits for txn's writes. There is none if an earlier leader made them.
func (e *executor) Written(txn txnproto.TxnID) {
	e.Executor.Written(txn)
	if x := e.logging[txn]; x != nil {
		delete(e.logging, txn)
		x.end()
	}
}
