//go:build slow

package conformance_test

import "testing"

func TestEveryInterleavingOfTwoIsSerializable(t *testing.T) { exploreAll(t, 2) }
