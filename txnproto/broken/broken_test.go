package broken

import (
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
)

// Every broken protocol breaks its promise within a few random runs, and in the same
// runs the sound one keeps it.
func TestEachIsCaught(t *testing.T) {
	for _, v := range variants {
		t.Run(v.name, func(t *testing.T) {
			seed, err := firstBadSeed(t, v.name)
			if err == nil {
				t.Fatalf("not caught in %d runs", seed)
			}
			t.Logf("seed %d: %v", seed, err)
			if err := run(v.of, seed); err != nil {
				t.Fatalf("%s, seed %d: %v", v.of, seed, err)
			}
		})
	}
}

func firstBadSeed(t *testing.T, name string) (rng.Seed, error) {
	const runs = 200
	for seed := range rng.Seed(runs) {
		if err := run(name, seed); err != nil {
			if !strings.Contains(err.Error(), "isolation check FAILED") {
				t.Fatalf("seed %d: %v", seed, err)
			}
			return seed, err
		}
	}
	return runs, nil
}

func run(name string, seed rng.Seed) error {
	p := txnproto.MustProtocol(name)
	_, err := conformance.RunLoad(conformance.Load{
		Config: controltest.Config{
			Protocol: p, Shards: 3, Keys: 12, Present: []txnproto.Key{0, 2, 3, 5, 8, 11}, Seed: seed,
		},
		Clients: 6, Requests: 15, Ops: 4,
	})
	return err
}
