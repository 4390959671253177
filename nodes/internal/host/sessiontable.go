package host

import (
	"math"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// sessionTable is a leader's record of its clients under failure detection. It discards
// duplicated and overtaken requests, tells a waiting client that its request is in progress, and
// aborts what a silent client holds. A prepared branch never expires: only its coordinator can
// end it.
type sessionTable struct {
	h      *Host
	latest []lastRequest // by client
}

// lastRequest is a client's newest request at this leader. A client numbers its attempts, and
// the calls of each attempt, in increasing order.
type lastRequest struct {
	txn     txnproto.TxnID
	opSeq   int32
	replyAt event.Time // when the reply leaves; event.Never until that is known
}

// attemptOver is the opSeq of an attempt that takes no more requests.
const attemptOver = math.MaxInt32

// admit reports whether a client's message is to be processed.
func (t *sessionTable) admit(m *wire.Message) bool {
	last := freelist.At(&t.latest, int(m.Tx.Client))
	switch m.Kind {
	case wire.MsgOp, wire.MsgCommit:
		if m.Tx.ID < last.txn || m.Tx.ID == last.txn && m.OpSeq <= last.opSeq {
			return false
		}
		*last = lastRequest{m.Tx.ID, m.OpSeq, event.Never}
		t.heardFrom(m)
	case wire.MsgStatus:
		// The log keeps only a client's newest commit, so the answer to a stale query could be wrong.
		return m.Tx.ID >= last.txn
	case wire.MsgAbort, wire.MsgEnd:
		t.endAttempt(&m.Tx)
	default:
		if IsDriverCall(m) && (m.Tx.ID > last.txn || m.Tx.ID == last.txn && m.OpSeq > last.opSeq) {
			*last = lastRequest{m.Tx.ID, m.OpSeq, event.Never}
		}
	}
	return true
}

func (t *sessionTable) endAttempt(tx *txnproto.Info) {
	if last := freelist.At(&t.latest, int(tx.Client)); tx.ID >= last.txn {
		*last = lastRequest{txn: tx.ID, opSeq: attemptOver}
	}
}

// onReply records when the reply to a request leaves.
func (t *sessionTable) onReply(m *wire.Message, at event.Time) {
	if t.isLatest(m) {
		t.latest[m.Tx.Client].replyAt = at
	}
}

// onKeepalive renews the attempt of m, and reports whether its request is in progress.
func (t *sessionTable) onKeepalive(m *wire.Message) (busy bool) {
	t.heardFrom(m)
	return t.isLatest(m) && t.h.Now() < t.latest[m.Tx.Client].replyAt
}

// isLatest reports whether m belongs to its client's newest request.
func (t *sessionTable) isLatest(m *wire.Message) bool {
	last := freelist.At(&t.latest, int(m.Tx.Client))
	return last.txn == m.Tx.ID && last.opSeq == m.OpSeq
}

func (t *sessionTable) heardFrom(m *wire.Message) {
	if b := t.h.branches.findForClient(m); b != nil && b.expires() {
		b.ticks = 0
	}
}

// expireSilent aborts the branches of silent clients.
func (t *sessionTable) expireSilent() {
	h := t.h
	if !h.c.Keepalives {
		return
	}
	for _, b := range h.branches.slots {
		switch {
		case !b.expires() || b.ticks <= expiryTicks:
		case b.retained && b.alive():
			h.role.InDoubt(&b.handle)
		default:
			t.endAttempt(&b.tx.Info)
			h.branches.abort(b)
		}
	}
}
