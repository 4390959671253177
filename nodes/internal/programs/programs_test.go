package programs

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

type counter struct{ runs int }

func (c *counter) Run(*txnproto.Info, []txnproto.Row, bool) wire.Ran {
	c.runs++
	return wire.Ran{Outcome: txnproto.Committed}
}

func TestProgramRunsOnceOnTheSameRows(t *testing.T) {
	set := func(k txnproto.Key, v txnproto.Value) *commit.ReadSet {
		return &commit.ReadSet{Rows: []txnproto.Row{{Key: k, Value: v, Exists: true}}}
	}
	var r Results
	var c counter
	run := func(sets ...*commit.ReadSet) txnproto.Outcome { return r.Run(&c, &txnproto.Info{ID: 1}, sets).Outcome }
	if a, b := run(set(1, 10), set(2, 20)), run(set(2, 20), set(1, 10)); a != txnproto.Committed || b != a {
		t.Errorf("outcomes %v and %v, want committed", a, b)
	}
	func() {
		defer func() {
			if recover() == nil {
				t.Error("other rows were accepted")
			}
		}()
		run(set(1, 20), set(2, 10))
	}()
	r.Discard(1)
	if o := run(set(1, 10), set(2, 20)); o != txnproto.Undecided || c.runs != 1 || r.Len() != 0 {
		t.Errorf("after Discard: outcome %v, %d runs, %d results; want undecided, 1 and 0", o, c.runs, r.Len())
	}
}
