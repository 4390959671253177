//go:build long

package suite

import (
	"errors"
	"flag"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

// Each seed takes about 40 CPU seconds, so a search for rare false alarms needs a longer timeout, as in -seeds 20 -timeout 1h.
var seeds = flag.Uint64("seeds", 1, "the number of further seeds on which each protocol must pass the random searches")

// TestEveryProtocolConforms has the default seed, and the searches that do not depend on it.
func TestExplorerHasNoFalseAlarms(t *testing.T) {
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) {
		for i := range *seeds {
			seed := property.DefaultSearch.Seed + 1 + i
			search := property.Search{Schedules: property.DefaultSearch.Schedules, Seed: seed, OnlyRandom: true}
			for _, c := range explorerOf(p, search).checks() {
				if err := c.runGuarded(); err != nil && !errors.As(err, new(notExercised)) {
					f := describeFailure(c, err)
					t.Fatalf("seed %d: %s\n%s", seed, f.Schedule, f.Text)
				}
			}
		}
	})
}
