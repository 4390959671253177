//go:build slow

package sim_test

import "testing"

// The Polaris paper reports a far lower p99.9 latency than Silo's under high contention. If all priorities are equal
// and are never raised, Polaris must behave exactly like Silo.
func TestPolarisCutsTheTail(t *testing.T) {
	const skewed = "distribution=zipfian theta=0.99 keys=10000 ops=8 clients=32 retry=immediate warmup=5ms duration=35ms protocol="
	silo, polaris := inMemory(t, skewed+"silo"), inMemory(t, skewed+"polaris")
	if 2*polaris.Latency.P999NS > silo.Latency.P999NS {
		t.Errorf("p99.9 is %d ns under polaris and %d ns under silo, want at most half", polaris.Latency.P999NS, silo.Latency.P999NS)
	}
	if fixed := inMemory(t, skewed+"polaris param=polaris.raise-every=0"); fixed.Digest != silo.Digest {
		t.Errorf("with fixed priorities, polaris commits %d requests and silo %d, want the same run", fixed.Committed, silo.Committed)
	}
}
