package conformance

import (
	"testing"

	"interleave/internal/check/property"
	"interleave/txnproto"
)

// BenchmarkExplorer measures all checks of one protocol, most of whose time is that of the explorer.
func BenchmarkExplorer(b *testing.B) {
	for b.Loop() {
		if !explorerOf(txnproto.MustProtocol("to"), property.DefaultSearch).passes() {
			b.Fatal("it fails")
		}
	}
}
