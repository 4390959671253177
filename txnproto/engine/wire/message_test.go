package wire

import (
	"slices"
	"testing"

	"interleave/txnproto"
)

// TestCarry checks that Turn visits the operations of a message in order, and keeps the result of each.
func TestCarry(t *testing.T) {
	var p Pool
	for range 2 { // the second iteration reuses the freed message
		m := p.New(MsgOp)
		if m.Several || len(m.Ops)+len(m.Results)+len(m.Result.Rows) != 0 {
			t.Fatalf("a message used again is not empty: %+v, %+v", m, m.Extra)
		}
		m.Carry([]txnproto.Op{{Key: 5}, {Key: 3}, {Key: 8}})
		var turns []txnproto.Key
		for more := true; more; more = m.Turn() {
			turns = append(turns, m.Op.Key)
			m.Result.Row.Key = m.Op.Key
			m.Result.Rows = append(m.Result.Rows, txnproto.Row{Key: m.Op.Key + 1})
		}
		if !slices.Equal(turns, []txnproto.Key{5, 3, 8}) || len(m.Results) != 3 {
			t.Fatalf("turns of keys %v, %d results", turns, len(m.Results))
		}
		for i, k := range turns {
			if r := &m.Results[i]; r.Row.Key != k || len(r.Rows) != 1 || r.Rows[0].Key != k+1 {
				t.Errorf("the result of key %d is %+v", k, r)
			}
		}
		p.Free(m)
	}
}
