package ssi_test

import (
	"reflect"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
	"interleave/txnproto/internal/builtin/snapshot/ssi"

	_ "interleave/txnproto/internal/builtin/snapshot"
)

// After random transactions and leader changes, pruning frees everything.
func TestNothingLeaks(t *testing.T) {
	for seed := range suite.Choose[rng.Seed](t, 24, 240) {
		r, err := conformance.RunLoad(conformance.Load{
			Config: controltest.Config{
				Protocol: txnproto.MustProtocol("ssi"), Shards: 1 + int(seed%3), Keys: 9, Present: []txnproto.Key{0, 2, 3, 5, 8}, Seed: seed,
				Params: map[string]string{"conflict": []string{"first-updater", "first-committer"}[seed/12%2]},
			},
			Clients: 8, Requests: 12, Ops: 4, LeaderChanges: int(seed % 4),
		})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		for _, s := range r.Shards {
			tracker := reflect.ValueOf(s.Controller()).Elem().FieldByName("SSI").Interface().(*ssi.Tracker)
			if left := tracker.Leftover(); left != "" {
				t.Fatalf("seed %d: %s", seed, left)
			}
		}
	}
}
