//go:build slow

package sim_test

import (
	"runtime"
	"runtime/debug"
	"testing"

	"interleave/sim"
)

// The reported heap size includes the cluster, although the cluster's memory is released before the isolation check.
func TestWallReportsTheHeapOfTheSimulation(t *testing.T) {
	s := specOf(t, "protocol=2pl", "distribution=uniform", "keys=100000000", "clients=8000", "cpus=0",
		"replication=quorum", "duration=20ms", "warmup=1ms")[0]
	var most uint64
	debug.FreeOSMemory()
	res, err := sim.Run(t.Context(), s, sim.Options{Wall: true, Progress: func(int64, int64) {
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		most = max(most, m.HeapAlloc)
	}})
	if err != nil {
		t.Fatal(err)
	}
	const ballast = 64 << 20 // the unused heap allocation that sim.TuneProcess adds
	if used := most - ballast; res.Wall.HeapBytes < used*3/4 {
		t.Errorf("HeapBytes = %d, but the simulation used %d", res.Wall.HeapBytes, used)
	}
}
