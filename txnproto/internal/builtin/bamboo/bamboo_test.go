package bamboo

import (
	"testing"

	"github.com/cockroachdb/datadriven"

	_ "interleave/internal/testutil/ballast"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
)

func TestRules(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) { controltest.Script(t, path) })
}

// TestParameters runs random transactions with mixed priorities under the other parameter values.
func TestParameters(t *testing.T) {
	for _, c := range []struct {
		params map[string]string
		shards int
	}{
		{map[string]string{"reads-wound": "true"}, 3},
		{map[string]string{"retire-ops": "2"}, 3},
		{map[string]string{"timestamp": "attempt"}, 3},
		{map[string]string{"timestamp": "conflict"}, 1},
		{map[string]string{"timestamp": "conflict", "reads-wound": "true", "retire-ops": "2"}, 1},
	} {
		params := c.params
		r, err := conformance.RunLoad(conformance.Load{
			Config: controltest.Config{
				Protocol: txnproto.MustProtocol("bamboo"), Params: params, Shards: c.shards, Keys: 12, Seed: 1,
				Priorities: []txnproto.Priority{0, 1, 2},
			},
			Clients: 8, Requests: 40, Ops: 5, LeaderChanges: 2, MaxAttempts: 500,
		})
		if err != nil {
			t.Fatalf("%v: %v", params, err)
		}
		if r.Aborts()[txnproto.Cascade] == 0 {
			t.Errorf("%v: aborts %v, want some cascades", params, r.Aborts())
		}
	}
}
