//go:build slow

package suite

import (
	"testing"

	"interleave/txnproto"
)

// TestThePreventedNeverOccurs: a few thousand random transactions for each protocol.
func TestThePreventedNeverOccurs(t *testing.T) {
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) { random(t, p, 3000, 1) })
}
