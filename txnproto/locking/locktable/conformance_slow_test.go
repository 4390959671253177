//go:build slow

package locktable_test

import (
	"testing"

	"interleave/txnproto/conformance/property"
)

// TestConformanceSlow has the exhaustive searches, which the sample of TestConformance leaves out.
func TestConformanceSlow(t *testing.T) { conform(t, property.Search{Schedules: 300, Seed: 2}) }
