package timestamp

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/controltest"
)

func TestSteadyStateAllocatesNothing(t *testing.T) {
	for _, name := range names {
		controltest.NoAllocations(t, txnproto.MustProtocol(name))
	}
}

func BenchmarkUncontended(b *testing.B) {
	for _, name := range names {
		b.Run(name, func(b *testing.B) { controltest.Benchmark(b, txnproto.MustProtocol(name)) })
	}
}
