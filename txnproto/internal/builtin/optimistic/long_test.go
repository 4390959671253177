//go:build long

package optimistic

import (
	"testing"

	"interleave/internal/kernel/rng"
)

// Many more random runs.
func TestRandomRunsSlow(t *testing.T) {
	for seed := range rng.Seed(1500) {
		runLoad(t, 1+int(seed%4), 1000+seed)
	}
}

func TestFamilySlow(t *testing.T) { runSerializable(t, 750, 1000) }
