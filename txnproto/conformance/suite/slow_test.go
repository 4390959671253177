//go:build slow

package suite

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

// TestEveryProtocolConformsSlow runs the suite as external modules do.
func TestEveryProtocolConformsSlow(t *testing.T) {
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) { Hold(t, p, property.DefaultSearch) })
}
