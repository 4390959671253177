package nodes

import (
	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/nodes/internal/hardware"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// queuedCalls records which calls of clients wait for a machine's CPU. Keepalives bypass that queue, and the machine
// answers them from this record. Otherwise a client would take a queued call for a lost one, and its retry would
// lengthen the queue.
//
// It is indexed by site and then by client, and is nil without failure detection.
type queuedCalls [][]queuedCall

type queuedCall struct {
	txn   txnproto.TxnID
	opSeq int32
	epoch uint32 // of the machine, whose queue is lost in a crash
	until event.Time
}

// add records that m, a call or its reply, waits at hw until the given time.
func (q queuedCalls) add(hw *hardware.Server, m *wire.Message, until event.Time) {
	if q != nil {
		q.record(hw, m, until) // a separate function, so that add can be inlined
	}
}

func (q queuedCalls) record(hw *hardware.Server, m *wire.Message, until event.Time) {
	// Calls are numbered from 1. Nobody waits for the other messages.
	if m.OpSeq > 0 && !m.OutOfBand && m.Kind != wire.MsgAbort && m.Kind != wire.MsgEnd && m.Kind != wire.MsgRelease {
		*freelist.At(&q[hw.ID], int(m.Tx.Client)) = queuedCall{m.Tx.ID, m.OpSeq, hw.Epoch, until}
	}
}

// has reports whether the call that m belongs to waits at hw.
func (q queuedCalls) has(hw *hardware.Server, m *wire.Message, now event.Time) bool {
	if q == nil || int(m.Tx.Client) >= len(q[hw.ID]) {
		return false
	}
	call := &q[hw.ID][m.Tx.Client]
	return call.txn == m.Tx.ID && call.opSeq == m.OpSeq && call.epoch == hw.Epoch && now < call.until
}

// hasNewer reports whether a later operation of the client of m has been recorded at hw.
func (q queuedCalls) hasNewer(hw *hardware.Server, m *wire.Message) bool {
	call := freelist.At(&q[hw.ID], int(m.Tx.Client))
	return call.txn > m.Tx.ID || call.txn == m.Tx.ID && call.opSeq > m.OpSeq
}
