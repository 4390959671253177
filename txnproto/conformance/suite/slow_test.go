//go:build slow

package suite

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

// TestEveryProtocolConformsSlow runs every exhaustive search, and other random schedules than the default tests.
func TestEveryProtocolConformsSlow(t *testing.T) {
	search := property.Search{Schedules: 500, Seed: 0}
	eachVariant(t, func(t *testing.T, p *txnproto.Protocol) { Hold(t, p, search) })
}
