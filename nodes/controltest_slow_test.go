//go:build slow

package nodes_test

import (
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	_ "interleave/txnproto/protocols"
)

// Tests of controllers run them in package controltest, on a host of its own. This holds
// that one and the host here together: of random transactions, taken step by step in one
// order, the same are granted, wait, abort and commit on both, and they leave the same rows.
func TestControltestAgrees(t *testing.T) {
	for _, p := range txnproto.Protocols() {
		t.Run(p.Name, func(t *testing.T) {
			for seed := range rng.Seed(150) {
				shards := 1 + int(seed%2)
				if p.Declares {
					// One's end can let several go on to their next locks, on several shards: the
					// messages race there, and controltest has none.
					shards = 1
				}
				if err := agree(t, p, shards, randomCommands(seed.Stream("commands"), p)); err != nil {
					t.Fatalf("seed %d, %d shards: %v", seed, shards, err)
				}
			}
		})
	}
}
