package wire

import (
	"encoding/json"
	"testing"

	"interleave/txnproto"
)

func TestCloneSurvivesReuseOfTheOriginal(t *testing.T) {
	var p Pool
	fill := func(m *Message, k txnproto.Key) {
		m.Tx.ID, m.LeaderTerm, m.Link = txnproto.TxnID(k), uint32(k), Link{Seq: uint64(k)}
		m.Carry([]txnproto.Op{{Key: k}, {Key: k + 1}})
		m.Result.Rows = append(m.Result.Rows, txnproto.Row{Key: k})
		m.Turn()
		m.Result.Rows = append(m.Result.Rows, txnproto.Row{Key: k + 1})
		m.Ahead, m.Puts = append(m.Ahead, txnproto.Op{Key: k}), append(m.Puts, txnproto.Put{Key: k})
		m.Participants = append(m.Participants, Participant{Slot: int32(k)})
		m.Control.Txns = append(m.Control.Txns, txnproto.TxnID(k))
		m.Control.Batch = m.OwnBatch()
		m.Batch.Add(txnproto.BatchTxn{ID: txnproto.TxnID(k)}, []txnproto.Claim{{Key: k}})
	}
	text := func(m *Message) string {
		b, err := json.Marshal(m)
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}
	m := p.New(MsgControl)
	fill(m, 1)
	want, c := text(m), p.Clone(m)
	p.Free(m)
	fill(p.New(MsgControl), 7)
	if got := text(c); got != want || c.Index() == m.Index() {
		t.Errorf("clone is\n%s\nwant\n%s", got, want)
	}
}
