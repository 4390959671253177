package optimistic

import (
	"fmt"
	"testing"

	"interleave/internal/kernel/rng"
	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
)

// Random clients on one and on several shards, with leader changes: every history is serializable,
// every transaction finishes, and occ's history ends up empty.
func TestRandomRunsAreSerializableAndEnd(t *testing.T) {
	for _, shards := range []int{1, 3} {
		t.Run(fmt.Sprint(shards), func(t *testing.T) {
			for seed := range suite.Choose[rng.Seed](t, 8, 300) {
				runLoad(t, shards, seed)
			}
		})
	}
}

// The history keeps a transaction only while another may be validated against it.
func TestRecordsArePruned(t *testing.T) {
	h := controltest.NewBare(txnproto.MustProtocol("occ"), 1000)
	txns := controltest.NewBareTxns(h, 2, 2, 0)
	c := h.Controller().(*occ)
	for range 1000 {
		txns.Run()
	}
	if len(c.history.ring) != 16 || c.history.first != c.history.tnc+1 {
		t.Fatalf("a ring of %d for records %d to %d", len(c.history.ring), c.history.first, c.history.tnc)
	}
	long := txnproto.Txn{Info: txnproto.Info{ID: 1 << 40}, Slot: 1}
	c.Access(&long, &txnproto.Op{Kind: txnproto.Read, Key: 1001})
	for range 100 {
		txns.Run()
	}
	if kept := c.history.tnc + 1 - c.history.first; kept != 100 {
		t.Fatalf("%d records are kept for a branch that began 100 ago", kept)
	}
	if !c.Prepare(&long).IsGranted() {
		t.Fatal("the long transaction is not valid")
	}
	c.Finish(&long, txnproto.Committed)
	if c.history.first != c.history.tnc+1 || c.history.writers.heads.Len() != 0 {
		t.Fatalf("records %d to %d are kept for nobody", c.history.first, c.history.tnc)
	}
}

func runLoad(t *testing.T, shards int, seed rng.Seed) {
	r, err := conformance.RunLoad(conformance.Load{
		Config: controltest.Config{
			Protocol: txnproto.MustProtocol("occ"), Shards: shards, Keys: 9,
			Present: []txnproto.Key{0, 2, 3, 5, 8}, Seed: seed,
		},
		Clients: 8, Requests: 12, Ops: 4, LeaderChanges: int(seed % 4),
	})
	if err != nil {
		t.Fatalf("seed %d: %v", seed, err)
	}
	for _, s := range r.Shards {
		c := s.Controller().(*occ)
		if c.history.first != c.history.tnc+1 || c.history.writers.heads.Len() != 0 || c.history.readers.heads.Len() != 0 ||
			!c.readPhase.empty() || c.history.scanners != 0 || !c.reservations.empty() {
			t.Fatalf("seed %d: something is kept:\n%v", seed, c)
		}
	}
}
