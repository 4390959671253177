//go:build slow

package fuzzer

import (
	"slices"
	"testing"

	"interleave/internal/kernel/fault"
)

func TestFollowerReadsMeetSlowDisks(t *testing.T) {
	space := Space{Seed: 1, Protocols: []string{"si", "mv2pl"}, Parts: map[string]string{"read-path": "follower"}}
	const cases = 45
	slowSyncs, slowDiskFaults := 0, 0
	for n := 1; n <= cases; n++ {
		c, err := space.Case(n)
		if err != nil {
			t.Fatal(err)
		}
		r, err := c.Run()
		if err != nil {
			t.Fatal(err)
		}
		if r.Fsync.Mean() >= slowSync {
			slowSyncs++
		}
		if slices.ContainsFunc(c.plan, func(f fault.Fault) bool { return f.Kind.Name == "slow-disk" }) {
			slowDiskFaults++
		}
	}
	if slowSyncs < cases/15 || slowDiskFaults < cases/6 {
		t.Errorf("of %d cases, %d have a slow disk throughout, and %d as a fault", cases, slowSyncs, slowDiskFaults)
	}
}
