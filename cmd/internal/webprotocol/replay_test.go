package webprotocol

import (
	"fmt"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/engine/calltrace"
)

func TestStepsOfAReplay(t *testing.T) {
	access := func(txn txnproto.TxnID, shard txnproto.ShardID, answer txnproto.Answer, state ...string) *calltrace.Call {
		return &calltrace.Call{Shard: shard, Method: "access", Txn: txn, TxnName: txn.String(), Answer: &answer, State: state, File: "a.py", Line: 3}
	}
	steps := []calltrace.Step{
		{Step: "b1", Txn: 1},
		{Step: "w1(k0)", Trace: []*calltrace.Call{{Method: "new", State: []string{"a = 0", "b = 0"}}, access(1, 0, txnproto.Granted, "a = 1", "b = 0")}},
		{Step: "w2(k0)", Trace: []*calltrace.Call{access(2, 0, txnproto.Waiting)}},
		{Step: "w2(k1)", Trace: []*calltrace.Call{access(2, 1, txnproto.Granted)}},
		{Step: "tick", IsEvent: true, Trace: []*calltrace.Call{{Method: "timer", File: "module.py", Line: 9}}},
	}
	build := func() *Replay {
		b := &builder{listing: "a.py", hasShards: true, states: map[txnproto.ShardID][]string{}}
		for _, step := range steps {
			b.add(step)
		}
		return b.finish()
	}
	r := build()
	var got []string
	for i, s := range r.Run.Steps {
		got = append(got, fmt.Sprint(r.Run.Lanes[s.Lane].Name, s.Waiting, r.Calls[i].Line))
	}
	// T2 still waits on one shard after its grant on the other. The line of a module is not in the listing.
	if want := "[T1[] 0 T1[] 3 T2[] 3 T2[] 3 Shards[1] 0 Shards[1] 0]"; fmt.Sprint(got) != want || r.Start != "3" {
		t.Errorf("got %v from step %s, want %s from the wait", got, r.Start, want)
	}
	if state := fmt.Sprint(r.Calls[1].State); state != "[{a = 1 true} {b = 0 false}]" {
		t.Errorf("got the state %s, want only a changed", state)
	}
	if steps[1].Trace[1].Wrong = "it is"; build().Start != "2" {
		t.Error("the replay does not open at the wrong decision")
	}
}
