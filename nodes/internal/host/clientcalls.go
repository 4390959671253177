package host

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// clientCalls is the layer for a commit protocol that the client drives. It matches a role's messages to clients
// with the calls of their drivers, so that a client can tell a slow call from a lost one, and attribute its latency.
type clientCalls struct {
	mode
	h      *Host
	latest []clientCall // by client
}

type clientCall struct {
	txn    txnproto.TxnID
	opSeq  int32
	since  event.Time // when the role received it
	parts  wire.Parts // until then
	flight time.Duration
}

// IsDriverCall reports whether m comes from a commit driver that waits for the answer.
func IsDriverCall(m *wire.Message) bool { return m.From == commit.Client && m.OpSeq > 0 }

func (c *clientCalls) handle(m *wire.Message) {
	if IsDriverCall(m) {
		c.onCall(m)
	}
	c.mode.handle(m)
}

func (c *clientCalls) onKeepalive(m *wire.Message) (busy bool) {
	return c.mode.onKeepalive(m) && !c.isAbandoned(m)
}

// onCall is called when the role receives m.
func (c *clientCalls) onCall(m *wire.Message) {
	if call := freelist.At(&c.latest, int(m.Tx.Client)); m.Tx.ID > call.txn || m.Tx.ID == call.txn && m.OpSeq > call.opSeq {
		*call = clientCall{m.Tx.ID, m.OpSeq, c.h.Now(), m.Parts, m.Flight}
	}
}

// isAbandoned reports whether the role has received the call of keepalive m, and its branch has ended.
// The call must then be left to time out, in case the role never answers.
func (c *clientCalls) isAbandoned(m *wire.Message) bool {
	if int(m.Tx.Client) >= len(c.latest) {
		return false
	}
	call := &c.latest[m.Tx.Client]
	return call.txn == m.Tx.ID && call.opSeq == m.OpSeq && !c.h.branches.of(&m.Tx).alive()
}

// send sends m to the client of its attempt, but not before the end of turn.
func (c *clientCalls) send(m *wire.Message, turn txnproto.Turn) {
	h := c.h
	ready := h.Now().Add(h.node.SendDelay())
	at := max(ready, turn.Done)
	if call := freelist.At(&c.latest, int(m.Tx.Client)); call.txn == m.Tx.ID && m.Kind != wire.MsgWound && !m.OutOfBand {
		m.OpSeq, m.Parts = call.opSeq, call.parts
		m.Flight = call.flight
		h.c.flushTimes.bookCommit(&m.Parts, m.Tx.Client, call.since, ready)
		bookTurn(&m.Parts, ready, turn)
		if h.c.Detecting {
			h.sessions.onReply(m, at)
		}
	}
	h.router.toClientAt(at, m)
}
