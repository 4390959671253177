package wire

import (
	"slices"
	"testing"

	"interleave/txnproto"
)

// TestCarry: operations have their turn one after another, and each keeps its result.
func TestCarry(t *testing.T) {
	var p Pool
	for range 2 { // the second time in memory that is used again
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
