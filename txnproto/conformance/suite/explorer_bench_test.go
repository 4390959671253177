package suite

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

// BenchmarkExplorer measures all checks of one protocol, most of whose time is that of the explorer.
func BenchmarkExplorer(b *testing.B) {
	for b.Loop() {
		if !explorerOf(txnproto.MustProtocol("to"), property.DefaultSearch).passes() {
			b.Fatal("it fails")
		}
	}
}
