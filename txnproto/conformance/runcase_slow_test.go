//go:build slow

package conformance_test

import "testing"

// The same for the rest of the optimistic family.
func TestEveryInterleavingOfMoreIsSerializable(t *testing.T) {
	exploreAll(t, "occ-parallel", "occ-forward", "silo", "tictoc")
}

// Every interleaving of small programs is serializable, and no program waits for ever.
func TestEveryInterleavingIsSerializable(t *testing.T) {
	exploreAll(t, "2pl", "to", "occ")
}
