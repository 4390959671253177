package locking

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance"
)

func TestConformanceOfTestbedVariants(t *testing.T) {
	youngest := conformance.With(txnproto.MustProtocol("2pl-waitdie"), "queue", "youngest")
	t.Run("youngest", func(t *testing.T) { conformance.Hold(t, youngest) })
	t.Run("if-oldest", func(t *testing.T) { conformance.Hold(t, conformance.With(youngest, "overtake", "if-oldest")) })
	t.Run("attempt", func(t *testing.T) {
		conformance.Hold(t, conformance.With(txnproto.MustProtocol("2pl-woundwait"), "timestamp", "attempt"))
	})
}
