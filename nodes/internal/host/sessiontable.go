package host

import (
	"math"
	"slices"

	"interleave/internal/base/freelist"
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// sessionTable is a leader's record of its clients under failure detection. It discards
// duplicated and overtaken requests, tells a waiting client that its request is in progress, and
// aborts what a silent client holds. A prepared branch never expires: only its coordinator can
// end it.
type sessionTable struct {
	h      *Host
	latest []lastRequest // by client
	claims []claim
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

// claim is a sequenced attempt whose locks the controller holds, possibly without a branch.
type claim struct {
	txn     txnproto.TxnID
	silence int // ticks since its client's last keepalive
}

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
	if last := freelist.At(&t.latest, int(m.Tx.Client)); last.txn == m.Tx.ID && last.opSeq == m.OpSeq {
		last.replyAt = at
	}
}

// onKeepalive renews the attempt of m, and reports whether its request is in progress.
func (t *sessionTable) onKeepalive(m *wire.Message) (busy bool) {
	if m.Tx.ID == 0 {
		return false // only a search for the leader
	}
	t.heardFrom(m)
	for i := range t.claims {
		if t.claims[i].txn == m.Tx.ID {
			t.claims[i].silence = 0
		}
	}
	last := freelist.At(&t.latest, int(m.Tx.Client))
	return last.txn == m.Tx.ID && last.opSeq == m.OpSeq && t.h.Now() < last.replyAt && !t.h.clientCalls.isAbandoned(m)
}

func (t *sessionTable) heardFrom(m *wire.Message) {
	if b := t.h.branches.findForClient(m); b != nil && b.expires() {
		b.ticks = 0
	}
}

// onClaims records the attempts of a batch that the controller receives. Their clients release
// the claims, unless the shards execute the transactions themselves.
func (t *sessionTable) onClaims(batch *txnproto.Batch) {
	if !t.h.c.Keepalives || t.h.c.cfg.InOrder {
		return
	}
	for i := range batch.Txns {
		t.claims = append(t.claims, claim{txn: batch.Txns[i].ID})
	}
	t.h.lead.Wake()
}

// onFinished is called when the controller has released everything of txn.
func (t *sessionTable) onFinished(txn txnproto.TxnID) {
	t.claims = slices.DeleteFunc(t.claims, func(c claim) bool { return c.txn == txn })
}

func (t *sessionTable) idle() bool { return len(t.claims) == 0 }

// tick aborts the branches and claims of silent clients.
func (t *sessionTable) tick() {
	h := t.h
	if !h.c.Keepalives || h.c.cfg.InOrder {
		return
	}
	for _, b := range h.branches.slots {
		switch {
		case !b.expires() || b.ticks <= expiryTicks:
		case b.retained && b.alive():
			h.role.InDoubt(&b.handle)
		default:
			t.endAttempt(&b.tx.Info)
			h.executor.abort(b)
		}
	}
	var expired []txnproto.TxnID
	for i := range t.claims {
		c := &t.claims[i]
		if c.silence++; c.silence > expiryTicks && h.branches.find(c.txn, -1) == nil {
			expired = append(expired, c.txn)
		}
	}
	for _, txn := range expired {
		h.executor.abort(h.branches.open(&txnproto.Info{ID: txn}))
	}
}
