//go:build long

package suite

import (
	"errors"
	"os"
	"strconv"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

// TestThePreventedNeverOccursSlow: a hundred thousand random transactions for each
// protocol, or as many as RANDOM_TRANSACTIONS says.
func TestThePreventedNeverOccursSlow(t *testing.T) {
	transactions := 100_000
	if s := os.Getenv("RANDOM_TRANSACTIONS"); s != "" {
		n, err := strconv.Atoi(s)
		if err != nil {
			t.Fatalf("RANDOM_TRANSACTIONS: %v", err)
		}
		transactions = n
	}
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) { random(t, p, transactions, 1000) })
}

func TestExplorerHasNoFalseAlarms(t *testing.T) {
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) {
		for seed := range uint64(20) {
			search := property.Search{Schedules: property.DefaultSearch.Schedules, Seed: seed, OnlyRandom: seed > 0}
			for _, c := range explorerOf(p, search).checks() {
				if err := c.runGuarded(); err != nil && !errors.As(err, new(notExercised)) {
					f := describeFailure(c, err)
					t.Fatalf("seed %d: %s\n%s", seed, f.Schedule, f.Text)
				}
			}
		}
	})
}
