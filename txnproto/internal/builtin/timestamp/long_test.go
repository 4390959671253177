//go:build long

package timestamp

import (
	"testing"

	"interleave/internal/kernel/rng"
)

// Many more random runs.
func TestRandomRunsSlow(t *testing.T) {
	for seed := range rng.Seed(6000) {
		runLoad(t, names[seed/4%4], 1+int(seed%4), 1000+seed)
	}
}
