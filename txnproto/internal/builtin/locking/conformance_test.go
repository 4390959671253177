package locking

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance"
)

func TestConformanceOfTestbedVariants(t *testing.T) {
	for _, v := range []struct{ protocol, param, value string }{
		{"2pl-waitdie", "queue", "youngest"},
		{"2pl-waitdie", "queue", "youngest-guarded"},
		{"2pl-woundwait", "timestamp", "attempt"},
	} {
		t.Run(v.value, func(t *testing.T) {
			conformance.Hold(t, conformance.With(txnproto.MustProtocol(v.protocol), v.param, v.value))
		})
	}
}
