package client

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// intercepted implements the execution interface for a commit.Interceptor, a commit driver that takes part in the
// whole attempt, as the client libraries of Percolator and FoundationDB do. The interceptor decides when the program
// starts, adds a payload to each operation, and sees each reply. Follower reads bypass the interceptor.
type intercepted struct {
	execution
	s           *session
	interceptor commit.Interceptor
	single      [1]txnproto.Op // backs the slice that opsOf returns for a message with one operation
}

func newIntercepted(s *session, inner execution, interceptor commit.Interceptor) *intercepted {
	e := &intercepted{execution: inner, s: s, interceptor: interceptor}
	s.hooks.prepend(e)
	return e
}

func (e *intercepted) begin() {
	s := e.s
	// When a batch is sent to several shards in parallel, start with the shard of the first operation that writes or
	// locks. The commit.Interceptor then knows the shard of the attempt's first lock, and can name that shard in the
	// messages to the other shards.
	s.interactive.batch.locksFirst = !s.readsStale()
	if s.readsStale() {
		e.execution.begin()
		return
	}
	s.driver.awaitProceed()
	e.interceptor.Begin(s.driver)
}

func (e *intercepted) beforeSend(m *wire.Message) {
	if s := e.s; m.Kind == wire.MsgOp && !s.readsStale() {
		ops := e.opsOf(m)
		m.SetPayload(e.interceptor.Request(s.driver, m.Shard, ops))
		m.Op, m.Tx = ops[0], s.tx
	}
}

func (e *intercepted) afterReceive(m *wire.Message) {
	if s := e.s; m.Kind == wire.MsgReply && !s.readsStale() {
		s.driver.heardFrom(m.Shard)
		e.interceptor.Response(s.driver, m.Shard, e.opsOf(m), m.Payload)
	}
}

func (e *intercepted) opsOf(m *wire.Message) []txnproto.Op {
	if m.Several {
		return m.Ops
	}
	e.single[0] = m.Op
	return e.single[:]
}
