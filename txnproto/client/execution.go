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
// No method blocks. Each either continues as stated, during the call or in a later event, or
// aborts the attempt.
type execution interface {
	// reset discards the state of the previous attempt.
	reset()
	// begin does whatever must precede the program, and continues with attempt.advance. The
	// attempt has its timestamp.
	begin()
	// run performs one operation and passes its result to then. op points to attempt.op, which
	// the execution may rewrite.
	run(op *txnproto.Op, then resultHandler)
	// runBatch performs independent single-row operations and passes their rows to then. It stops
	// at the first one that is refused.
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

// messageHook lets an execution add to the messages that the executions below it send, and see
// their replies. Interactive execution needs none.
type messageHook interface {
	// beforeSend is called with each operation, and with the request to a commit's coordinator.
	beforeSend(m *wire.Message)
	// afterReceive is called with their replies, except those that abort an operation.
	afterReceive(m *wire.Message)
}

// messageHooks are a session's hooks, those of the outermost execution first.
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

// newExecution chooses a session's execution for the whole run. Each line of this table wraps
// those above it:
//
//	interactive       always                   sends each operation to its shard
//	driven            a commit.Driver          the client coordinates the commit
//	at most one of:
//	  intercepted     a commit.Interceptor     the driver also takes part in the operations
//	  predeclared     execmode.Predeclared     locks the read and write set first
//	  sequenced       execmode.Sequenced       obtains a position in the global order first
//	  deterministic   the same, at the nodes   the shards execute the program in that order
//	earlyRelease      execmode.ReleasesEarly   announces the lock point
//	buffered          Config.BufferWrites      keeps the writes until the commit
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
