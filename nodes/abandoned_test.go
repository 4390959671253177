package nodes

import (
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// TestValidationBlocksAfterDeferral covers the order that the scenario readonly_abandoned_validation does not: the
// writes of T8 already wait for the read-only T7 of the same client when T7's validation arrives and blocks.
func TestValidationBlocksAfterDeferral(t *testing.T) {
	for _, c := range []struct {
		name    string
		firstTS txnproto.Timestamp // of T8; that of T7 is 7
		aborted bool
	}{
		{"a later request", 8, true},
		{"a retry", 7, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(t, setup{seed: 1, shards: 2, scripted: true, clients: client.Config{BufferWrites: true}, protocol: &txnproto.Protocol{
				Name: "blocker", New: func(txnproto.Host, txnproto.Params) txnproto.Controller { return prepareBlocker{} },
			}})
			wait := func(d time.Duration) { w.loop.RunUntil(w.loop.Now().Add(d)) }
			wait(10 * time.Millisecond)
			h := w.cluster.serving[0]
			deliver := func(kind wire.MsgKind, txn txnproto.TxnID, firstTS txnproto.Timestamp, fill func(*wire.Message)) {
				m := w.cluster.pool.New(kind)
				m.Tx.ID, m.Tx.FirstTS, m.Node, m.From, m.Slot = txn, firstTS, h.node.hw.ID, 1, -1
				fill(m)
				h.node.receive(m)
				wait(time.Millisecond)
			}
			deliver(wire.MsgOp, 7, 7, func(m *wire.Message) { m.Op.Kind = txnproto.Read })
			deliver(wire.MsgPrepare, 8, c.firstTS, func(m *wire.Message) {
				m.OpenTerm, m.Ops = uint32(h.term), append(m.Ops, txnproto.Op{Kind: txnproto.Write, Value: 100})
			})
			deliver(wire.MsgCommit, 7, 7, func(m *wire.Message) { m.Participants = append(m.Participants, wire.Participant{}) })

			if aborted := !h.host.HasBranch(7); aborted != c.aborted {
				t.Errorf("T7 is aborted: %v, want %v", aborted, c.aborted)
			}
		})
	}
}

// prepareBlocker is a controller that grants every operation and blocks every validation.
type prepareBlocker struct{}

func (prepareBlocker) Access(*txnproto.Txn, *txnproto.Op) txnproto.Answer { return txnproto.Granted }

func (prepareBlocker) Prepare(*txnproto.Txn) txnproto.Answer  { return txnproto.Waiting }
func (prepareBlocker) Finish(*txnproto.Txn, txnproto.Outcome) {}
