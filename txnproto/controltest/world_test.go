package controltest_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/controltest"
)

// A deadlock that nobody looks for is reported as one that waits for ever: the
// liveness tests can fail.
func TestUndetectedDeadlockIsSeen(t *testing.T) {
	p, _ := txnproto.ProtocolNamed("2pl")
	_, err := controltest.RunWorld(controltest.WorldConfig{
		Config: controltest.Config{
			Protocol: p, Params: map[string]string{"detect": "off"}, Shards: 2, Keys: 6, Seed: 3,
			Present: []txnproto.Key{0, 1, 2, 3},
		},
		Clients: 8, Requests: 20, Ops: 4,
	})
	if err == nil || !strings.HasPrefix(err.Error(), "stuck: ") {
		t.Fatalf("error %v", err)
	}
	for _, call := range []string{") = waiting\n", "Host.Blocked(key ", ") = granted\n"} {
		if !strings.Contains(err.Error(), call) {
			t.Errorf("want the call %q in:\n%v", call, err)
		}
	}
}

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

// Equal seeds give equal runs, to the order of commits and every version read.
func TestRunsRepeat(t *testing.T) {
	for _, name := range []string{"2pl", "to", "occ"} {
		p, _ := txnproto.ProtocolNamed(name)
		var before string
		for range 3 {
			r, err := controltest.RunWorld(controltest.WorldConfig{
				Config:  controltest.Config{Protocol: p, Shards: 3, Keys: 9, Seed: 5, Present: []txnproto.Key{0, 4}},
				Clients: 8, Requests: 20, Ops: 4, LeaderChanges: 2,
			})
			if err != nil {
				t.Fatal(err)
			}
			var b strings.Builder
			for _, a := range r.History {
				fmt.Fprintln(&b, a.ID, a.Reads, a.Writes)
			}
			if before != "" && before != b.String() {
				t.Fatalf("%s: two runs of one seed differ", name)
			}
			before = b.String()
		}
	}
}
