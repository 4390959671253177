//go:build long

package conformance_test

import "testing"

func TestEveryInterleavingOfThreeIsSerializable(t *testing.T) { exploreAll(t, 3) }
