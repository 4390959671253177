package client

import (
	"fmt"

	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// intercepts reports whether a commit.Interceptor sees the current attempt.
func (s *session) intercepts() bool {
	return s.commit.driven != nil && s.commit.driven.interceptor != nil && !s.readsStale()
}

// begin lets the interceptor prepare an attempt.
func (d *driverSession) begin() {
	s := d.s
	s.state, d.beginning, d.began = stateTimestamp, true, s.now()
	s.router.nextCall() // a duplicate of the oracle's reply is stale
	d.interceptor.Begin(s.commit.driven)
}

func (d *driverSession) Proceed() {
	s := d.s
	if !d.beginning {
		panic(fmt.Sprintf("client: %v: the commit driver calls Proceed out of turn: want one call after Begin", s.tx.ID))
	}
	d.beginning = false
	s.attempt.charge(wire.PartTimestamp, s.now().Sub(d.began))
	s.attempt.advance(nil)
}

// onRequest lets the interceptor annotate the operations in m.
func (d *driverSession) onRequest(m *wire.Message) {
	ops := d.opsOf(m)
	m.SetPayload(d.interceptor.Request(d.s.commit.driven, m.Shard, ops))
	m.Op, m.Tx = ops[0], d.s.tx
}

// onResponse reports the successful reply m to the interceptor.
func (d *driverSession) onResponse(m *wire.Message) {
	d.heardFrom(m.Shard)
	d.interceptor.Response(d.s.commit.driven, m.Shard, d.opsOf(m), m.Payload)
}

func (d *driverSession) opsOf(m *wire.Message) []txnproto.Op {
	if m.Several {
		return m.Ops
	}
	d.ops[0] = m.Op
	return d.ops[:]
}
