package client

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/wire"
)

// execution is the interface that performs the steps of an attempt's program. The default implementation is the
// interactive type. Every other implementation embeds an execution and overrides the steps that differ; see
// newExecution.
//
// No method blocks. Each method either aborts the attempt, or continues the attempt as the method's comment
// describes. The attempt may continue before the method returns or in a later event.
type execution interface {
	// reset discards the state of the previous attempt.
	reset()
	// begin does whatever must precede the program, and continues with attempt.advance. It is called once the
	// attempt has its timestamp.
	begin()
	// run performs one operation and passes its result to the given handler. The argument op points to attempt.op,
	// which the implementation may rewrite.
	run(op *txnproto.Op, then resultHandler)
	// runBatch performs independent single-row operations and passes their rows to the given handler. It stops at
	// the first operation that is refused.
	runBatch(ops []txnproto.Op, then resultHandler)
	// rollBackTo undoes the operations since a savepoint, and continues with attempt.advance.
	rollBackTo(target savepointID)
	// commit is called when the program has finished. It starts a commitStrategy.
	commit()
}

// resultHandler receives the result of an operation or a batch. The result is valid only until onResult returns.
type resultHandler interface {
	onResult(r *txnproto.Result)
}

// messageHook is implemented by a type that wraps another implementation of the execution interface. It lets the
// wrapper modify the messages that the wrapped implementation sends, and see the replies. The interactive type wraps
// nothing, and so needs no hook.
type messageHook interface {
	// beforeSend is called before each operation is sent, and before the commit request is sent to a coordinator.
	beforeSend(m *wire.Message)
	// afterReceive is called with the reply to each message that was passed to beforeSend. It is not called if the
	// reply to an operation aborts the attempt.
	afterReceive(m *wire.Message)
}

// messageHooks are a session's hooks, ordered from the outermost wrapper to the innermost; see newExecution.
type messageHooks []messageHook

func (hs *messageHooks) prepend(h messageHook) { *hs = append(messageHooks{h}, *hs...) }

func (hs messageHooks) beforeSend(m *wire.Message) {
	for _, h := range hs {
		h.beforeSend(m)
	}
}

func (hs messageHooks) afterReceive(m *wire.Message) {
	for _, h := range hs {
		h.afterReceive(m)
	}
}

// newExecution builds a session's implementation of the execution interface, once for the whole run. It goes
// through this table from top to bottom. Each type whose condition holds wraps the implementation built so far:
//
//	Type              Used when                               Effect
//	interactive       always                                  sends each operation to its shard
//	driven            there is a commit.Driver                the client coordinates the commit
//	at most one of:
//	  intercepted     the driver is a commit.Interceptor      the driver also takes part in the operations
//	  predeclared     execmode.Predeclared                    locks the read and write set first
//	  sequenced       execmode.Sequenced, no Config.AtNodes   obtains a position in the global order first
//	  deterministic   the same, with AtNodes or Leaderless    the shards run the program in the global order
//	earlyRelease      execmode.ReleasesEarly                  announces the lock point
//	buffered          Config.BufferWrites                     keeps the writes until the commit
func newExecution(s *session) execution {
	cfg := &s.c.cfg
	var e execution = &s.interactive
	var driver commit.Driver
	var buffer *writeBuffer
	if cfg.BufferWrites {
		buffer = newWriteBuffer(s)
	}
	if cfg.hasDriver() {
		driver = cfg.Commit.NewDriver()
		e = newDriven(s, e, driver, buffer)
	}
	interceptor, intercepts := driver.(commit.Interceptor)
	switch mode := execmode.Of(cfg.Protocol); {
	case intercepts:
		e = newIntercepted(s, e, interceptor)
	case mode == execmode.Predeclared:
		e = newPredeclared(s, e)
	case mode == execmode.Sequenced && (cfg.AtNodes || cfg.Protocol.Leaderless):
		e = newDeterministic(s, e)
	case mode == execmode.Sequenced:
		e = newSequenced(s, e)
	}
	if execmode.ReleasesEarly(cfg.Protocol) {
		e = newEarlyRelease(s, e)
	}
	if buffer != nil {
		e = newBuffered(s, e, buffer, driver)
	}
	return e
}
