package controltest_test

import (
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/controltest"
	_ "interleave/txnproto/internal/builtin/locking"
)

func TestCallsAreFilteredAndBounded(t *testing.T) {
	d := controltest.NewDriver(controltest.Config{Protocol: txnproto.MustProtocol("2pl"), Shards: 2, Keys: 100})
	var long []txnproto.Op
	for k := range d.Keys {
		long = append(long, txnproto.Op{Kind: txnproto.Write, Key: k})
	}
	for i, program := range [][]txnproto.Op{long, {{Kind: txnproto.Modify, Key: 1}}, {{Kind: txnproto.Read, Key: 2}}} {
		d.Shards[0].ChangeLeader()
		if _, err := d.Alone(txnproto.RequestID(i+1), program); err != nil {
			t.Fatal(err)
		}
	}
	d.Shards[1].ChangeLeader()
	const want = `calls of T2 (Attempt=1 TS=2 FirstTS=2), T3 (Attempt=1 TS=3 FirstTS=3):
  s2 T2 Access(rmw 1) = granted
  s2 T2 Prepare = granted
  s2 T2 Finish(committed)
  s1 a new leader creates a new controller
  s1 T3 Access(read 2) = granted
  s1 T3 Finish(committed)`
	if got := d.Calls(3, 2); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	got := d.Calls(1)
	if strings.Count(got, "\n") != 61 || !strings.Contains(got, "(44 lines omitted)") || !strings.HasSuffix(got, "Finish(committed)") {
		t.Errorf("want the first and last 30 of 104 lines, got\n%s", got)
	}
}
