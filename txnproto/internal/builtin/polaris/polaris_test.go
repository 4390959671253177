package polaris

import (
	"testing"

	"github.com/cockroachdb/datadriven"

	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
)

func TestRules(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) { controltest.Script(t, path) })
}

// TestPriorityPolicy follows system/thread.cpp of the authors' implementation, with the defaults of its
// config-std.h: a threshold of 8 aborts, one level per 3 more, and 4 bits of priority.
func TestPriorityPolicy(t *testing.T) {
	for _, c := range []struct {
		policy      policy
		aborts      int
		class, want txnproto.Priority
	}{
		{policy{8, 3, 15}, 0, 0, 0},
		{policy{8, 3, 15}, 10, 0, 0},
		{policy{8, 3, 15}, 11, 0, 1},
		{policy{8, 3, 15}, 14, 1, 3},
		{policy{8, 3, 15}, 5000, 0, 15},
		{policy{8, 3, 15}, 14, 200, 200}, // the limit never lowers a class's priority
		{policy{8, 0, 15}, 5000, 1, 1},
	} {
		tx := &txnproto.Txn{Info: txnproto.Info{Attempt: c.aborts + 1, Priority: c.class}}
		if got := c.policy.priority(tx); got != c.want {
			t.Errorf("%+v: priority %d", c, got)
		}
	}
}

// TestMixedPriorities runs random transactions in which most hold reservations.
func TestMixedPriorities(t *testing.T) {
	for _, shards := range []int{1, 3} {
		r, err := conformance.RunLoad(conformance.Load{
			Config: controltest.Config{
				Protocol: txnproto.MustProtocol("polaris"), Params: map[string]string{"raise-after": "0", "raise-every": "1"},
				Shards: shards, Keys: 12, Seed: 1, Priorities: []txnproto.Priority{0, 1, 2},
			},
			Clients: 8, Requests: 40, Ops: 5, LeaderChanges: 2, MaxAttempts: 500,
		})
		if err != nil {
			t.Fatal(err)
		}
		if r.Aborts()[reserved] == 0 {
			t.Errorf("%d shards: aborts %v, want some for reservations", shards, r.Aborts())
		}
		for _, s := range r.Shards {
			if left := s.Controller().(*controller).Leftover(); left != "" {
				t.Errorf("%d shards: leaked %s", shards, left)
			}
		}
	}
}
