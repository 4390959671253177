//go:build slow

package nodes

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

func TestEveryProtocolRarelyAllocates(t *testing.T) {
	for _, p := range txnproto.Protocols() {
		checkAllocations(t, p, 10)
	}
}

func TestBufferedWritesRarelyAllocate(t *testing.T) {
	checkAllocationsIn(t, setup{protocol: txnproto.MustProtocol("occ"), clients: client.Config{BufferWrites: true}}, 10)
}
