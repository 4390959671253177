//go:build slow

package suite

import (
	"strings"
	"testing"

	"interleave/txnproto"
)

// undeclared returns a built-in protocol as one of a user, who has declared nothing on reads and writes.
func undeclared(name string) *txnproto.Protocol {
	p := declaration{}.applyReads(txnproto.MustProtocol(name))
	p.Writes = txnproto.WritesImmediate
	return p
}

// The answers are the declarations of the built-in protocols.
func TestLackingDeclarations(t *testing.T) {
	for name, want := range map[string]string{ // order: the cases are independent
		"2pl-waitdie": "Reads: ReadsLocked, DropReadOnly: true; Writes: WritesDeferrable",
		"mvto":        "Reads: ReadsFinal, DropReadOnly: true; Writes: WritesDeferrable",
		"occ":         "Reads: ReadsValidated; Writes: WritesAtPrepare",
	} {
		if got := strings.Join(explorerOf(undeclared(name), quickEffort).declarations(), "; "); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
		if got := explorerOf(txnproto.MustProtocol(name), quickEffort).declarations(); got != nil {
			t.Errorf("%s: got %q for a built-in protocol", name, got)
		}
	}
}
