//go:build slow

package aria_test

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance"
)

// TestConformance has the fallback, which includes the other phases. Package conformance tests the defaults.
func TestConformance(t *testing.T) {
	conformance.Hold(t, conformance.With(txnproto.MustProtocol("aria"), "fallback", "true"))
}
