package client

import (
	"interleave/internal/engine/execmode"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/wire"
)

// execution performs the steps of an attempt's program. The default is interactive. Every other
// implementation embeds an execution and overrides the steps that differ; see newExecution.
//
// No method blocks. Each method either aborts the attempt, or continues it as the method's comment describes. It
// may continue during the call or in a later event.
type execution interface {
	// reset discards the state of the previous attempt.
	reset()
	// begin does whatever must precede the program, and continues with attempt.advance. It is called once the
	// attempt has its timestamp.
	begin()
	// run performs one operation and passes its result to the handler then. op points to attempt.op, which the
	// implementation may rewrite.
	run(op *txnproto.Op, then resultHandler)
	// runBatch performs independent single-row operations and passes their rows to the handler then. It stops at
	// the first operation that is refused.
	runBatch(ops []txnproto.Op, then resultHandler)
	// rollBackTo undoes the operations since a savepoint, and continues with attempt.advance.
	rollBackTo(target savepointID)
	// commit starts a commitStrategy. The program has finished.
	commit()
}

// resultHandler receives the result of an operation or a batch, which is valid during the call.
type resultHandler interface {
	onResult(r *txnproto.Result)
}

// messageHook lets an execution that wraps another execution modify the messages that the inner one sends, and see
// the replies. The interactive type needs no hook.
type messageHook interface {
	// beforeSend is called with each operation, and with the request to a commit's coordinator.
	beforeSend(m *wire.Message)
	// afterReceive is called with the replies to those messages, except a reply to an operation that aborts the
	// attempt.
	afterReceive(m *wire.Message)
}

// messageHooks are a session's hooks, ordered from the outermost execution to the innermost.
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

// newExecution chooses a session's execution for the whole run. Each type in this table that applies wraps the
// types above it:
//
//	Type              Used when                               Effect
//	interactive       always                                  sends each operation to its shard
//	driven            there is a commit.Driver                the client coordinates the commit
//	at most one of:
//	  intercepted     the driver is a commit.Interceptor      the driver also takes part in the operations
//	  predeclared     execmode.Predeclared                    locks the read and write set first
//	  sequenced       execmode.Sequenced, no Config.AtNodes   obtains a position in the global order first
//	  deterministic   execmode.Sequenced and Config.AtNodes   the shards run the program in the global order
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
	case mode == execmode.Sequenced && cfg.AtNodes:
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
