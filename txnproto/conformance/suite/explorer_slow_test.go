//go:build slow

package suite

import (
	"cmp"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/internal/mockhost"
)

// A replay makes all demands of any schedule, whereas each search makes only its own.
func TestNoDemandFailsACorrectProtocol(t *testing.T) {
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) {
		x := explorerOf(p, property.Search{Seed: 77}).demanding(mockhost.Demands{Alone: true, Disjoint: true, Wakeups: true})
		for _, x := range []explorer{x.withoutLeaderChanges(), x} {
			if err := cmp.Or(x.random(mockhost.Small, 700), x.random(mockhost.Ordered, 300)); err != nil {
				f := describeFailure(check{}, err)
				t.Fatalf("%s\n%s", f.Schedule, f.Text)
			}
		}
	})
}
