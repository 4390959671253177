package fuzzer

import (
	"testing"

	"interleave/sim"
	"interleave/sim/pool"
)

// BenchmarkCase draws and executes cases of the common protocols.
func BenchmarkCase(b *testing.B) {
	_, err := Search{
		Space: Space{Seed: 1, Protocols: []string{"2pl", "to", "occ", "si", "calvin"}},
		First: 1, Step: 1, Last: b.N, KeepGoing: true,
		Parallel: 1, NewExecutor: func() pool.Executor { return pool.Engine(sim.Run) },
	}.Run(b.Context())
	if err != nil {
		b.Fatal(err)
	}
}
