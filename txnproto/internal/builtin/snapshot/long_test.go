//go:build long

package snapshot

import (
	"testing"

	"interleave/internal/kernel/rng"
)

// Many more random runs.
func TestRandomRunsSlow(t *testing.T) {
	for seed := range rng.Seed(6000) {
		runLoad(t, names[seed/4%rng.Seed(len(names))], 1+int(seed%4), 1000+seed)
	}
	for seed := range rng.Seed(1600) {
		runManyLeaders(t, names[seed%rng.Seed(len(names))], 1000+seed)
	}
}
