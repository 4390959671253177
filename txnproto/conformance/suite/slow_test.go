//go:build slow

package suite

import (
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

// TestEveryProtocolConformsSlow runs the suite as external modules do.
func TestEveryProtocolConformsSlow(t *testing.T) {
	search := property.DefaultSearch
	search.Schedules /= suite.Choose(t, 4, 1)
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) { Hold(t, p, search) })
}
