//go:build slow

package conformance

import "testing"

// TestEveryProtocolConformsSlow runs the suite as external modules do.
func TestEveryProtocolConformsSlow(t *testing.T) { eachSound(t, Hold) }
