package conformance_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
	"interleave/txnproto/history"
)

// A deadlock that nobody looks for is reported as one that waits for ever: the
// liveness tests can fail.
func TestUndetectedDeadlockIsSeen(t *testing.T) {
	p, _ := txnproto.ProtocolNamed("2pl")
	_, err := conformance.RunLoad(conformance.Load{
		Config: controltest.Config{
			Protocol: p, Params: map[string]string{"detect": "off"}, Shards: 2, Keys: 6, Seed: 3,
			Present: []txnproto.Key{0, 1, 2, 3},
		},
		Clients: 8, Requests: 20, Ops: 4,
	})
	if err == nil || !strings.HasPrefix(err.Error(), "blocked indefinitely: ") {
		t.Fatalf("error %v", err)
	}
	for _, call := range []string{") = waiting\n", "Host.Blocked(key ", ") = granted\n"} {
		if !strings.Contains(err.Error(), call) {
			t.Errorf("want the call %q in:\n%v", call, err)
		}
	}
}

// Each request commits once, unless its program rolls back or violates a constraint.
func TestEveryRequestEnds(t *testing.T) {
	for name, serializable := range map[string]bool{"2pl": true, "rc": false} { // order: independent
		r, err := conformance.RunLoad(conformance.Load{
			Config:  controltest.Config{Protocol: txnproto.MustProtocol(name), Shards: 2, Keys: 6, Present: []txnproto.Key{0, 1, 2}, Seed: 1},
			Clients: 4, Requests: 30, Ops: 4,
		})
		if err != nil {
			t.Fatal(err)
		}
		if violations := r.Aborts()[txnproto.Constraint]; violations == 0 || len(r.History)+violations != 120 {
			t.Errorf("%s: %d commits and %d violations of 120 requests", name, len(r.History), violations)
		}
		if r.Isolation.Keeps(history.Serializable) != serializable {
			t.Errorf("%s: %v", name, r.Isolation)
		}
	}
}

// increments has eight clients add to one row, of which the odd ones roll back.
func increments(protocol string) conformance.Load {
	return conformance.Load{
		Config:  controltest.Config{Protocol: txnproto.MustProtocol(protocol), Shards: 1, Keys: 1, Present: []txnproto.Key{0}},
		Clients: 8, Requests: 10,
		Programs: func(client, _ int) []txnproto.Op { return []txnproto.Op{op(rmw, 0), controltest.RollBack}[:1+client%2] },
	}
}

func TestRetriesKeepTheRollBack(t *testing.T) {
	r, err := conformance.RunLoad(increments("2pl-nowait"))
	if err != nil {
		t.Fatal(err)
	}
	if len(r.History) != 40 || r.Aborts()[txnproto.NoWait] == 0 {
		t.Errorf("%d commits and the aborts %v, want 40 and some", len(r.History), r.Aborts())
	}
	for _, a := range r.History {
		if a.Client%2 == 1 {
			t.Errorf("%v of client %d has committed", a.ID, a.Client)
		}
	}
}

func TestLoadFailures(t *testing.T) {
	for want, change := range map[string]func(*conformance.Load){ // order: independent
		"starved: request":   func(l *conformance.Load) { l.MaxAttempts = 2 },
		"Config.Shards is 0": func(l *conformance.Load) { l.Config.Shards = 0 },
		"Load.Ops is 0":      func(l *conformance.Load) { l.Programs = nil },
		"has no operation":   func(l *conformance.Load) { l.Programs = func(int, int) []txnproto.Op { return nil } },
	} {
		l := increments("2pl-nowait")
		change(&l)
		if _, err := conformance.RunLoad(l); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// Equal seeds give equal runs, to the order of commits and every version read.
func TestRunsRepeat(t *testing.T) {
	for _, name := range []string{"2pl", "to", "occ"} {
		p, _ := txnproto.ProtocolNamed(name)
		var before string
		for range 3 {
			r, err := conformance.RunLoad(conformance.Load{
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
