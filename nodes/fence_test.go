package nodes

import (
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// TestInputFenceSurvivesLeaderChange: a sequencer rejects a delayed input that it has reported
// as aborted, even after it has lost that memory and leads again.
func TestInputFenceSurvivesLeaderChange(t *testing.T) {
	w := newWorld(t, setup{seed: 1, shards: 1, scripted: true, protocol: txnproto.MustProtocol("calvin"), clients: client.Config{AtNodes: true}})
	c := w.cluster
	wait := func() { w.loop.RunUntil(w.loop.Now().Add(time.Second)) }
	wait()
	first := c.serving[0]
	message := func(kind wire.MsgKind, txn txnproto.TxnID, term uint64) *wire.Message {
		m := c.pool.New(kind)
		m.Tx.ID, m.LeaderTerm = txn, uint32(term)
		return m
	}
	delayed := message(wire.MsgOp, 7, first.term)
	admits := first.host.Executor().Admit
	if !admits(&message(wire.MsgOp, 6, first.term).Tx) {
		t.Fatal("fenced before any status query")
	}
	first.host.Handle(message(wire.MsgStatus, 7, 0))
	first.host.Handle(message(wire.MsgStatus, 3, 0)) // a stale query must not lower the fence
	if admits(&delayed.Tx) || !admits(&message(wire.MsgOp, 8, first.term).Tx) {
		t.Error("want T7 fenced and its retry T8 accepted")
	}
	w.script.groups[0].prefer = int(first.node.hw.ID)
	w.script.depose(0)
	wait()
	next := c.serving[0]
	if next == first || next.node.hostFor(delayed) != nil || next.node.hostFor(message(wire.MsgOp, 8, next.term)) != next.host {
		t.Error("in the next term: want T7 fenced and its retry T8 accepted")
	}
}
