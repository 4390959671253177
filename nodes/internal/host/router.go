package host

import (
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto/engine/wire"
)

// router sends a host's replies to clients.
type router struct{ h *Host }

// toClient sends m to the client of its attempt.
func (r router) toClient(m *wire.Message) {
	r.toClientAt(r.h.node.BookSendDelay(&m.Parts, r.h.Now()), m)
}

// toClientAt is toClient with an explicit departure time.
func (r router) toClientAt(at event.Time, m *wire.Message) {
	if r.h.c.Detecting && (m.Kind == wire.MsgReply || m.Kind == wire.MsgOutcome) {
		r.h.sessions.onReply(m, at)
	}
	r.h.lead.ToClientAt(at, m)
}

// replyOutcome reuses m, whose Outcome is set, as the reply to its client. The caller books the send delay, which
// may overlap with time that it has already booked.
func (r router) replyOutcome(m *wire.Message) {
	m.Kind = wire.MsgOutcome
	m.Key = rng.Hash(m.Key, uint64(wire.MsgOutcome))
	r.toClientAt(r.h.Now().Add(r.h.node.SendDelay()), m)
}
